import ArgumentParser
import Foundation
import NumberCertificates

/// Reads a certificate chain file for a node to validate.
enum CertificateFile {
    /// Returns the chain as PEM with the leaf first, regardless of the file's format.
    static func read(_ path: String) throws -> String {
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw ValidationError("\(path) can't be read")
        }
        defer { try? file.close() }
        let bytes = try file.read(upToCount: ChainFile.maximumByteCount + 1) ?? Data()
        guard bytes.count <= ChainFile.maximumByteCount else {
            throw ValidationError("\(path) is too large to be a certificate chain.")
        }
        do throws(ChainFileError) {
            return try ChainFile.chain(in: Array(bytes))
        } catch {
            throw ValidationError(error.sentence(about: path))
        }
    }
}
