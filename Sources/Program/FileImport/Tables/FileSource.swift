import Compression
import Glibc
import SystemPackage

/// The bytes of a file.
///
/// Reads are synchronous and short: at most 256 KB at a time, from a regular file. Each read checks for
/// cancellation, which is how a signal stops the parsers that consume the file.
package final class FileSource: ByteSource, Sendable {
    package let size: Int
    /// The sheet that the path names, as in `numbers.xlsx#Boston`.
    package let sheet: String?

    private let path: String
    private let descriptor: Int32

    package init(path: String) throws(FileProblem) {
        let (file, sheet) = Self.parts(of: path)
        self.sheet = sheet
        let descriptor = open(file, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .system(path) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else {
            close(descriptor)
            throw .system(path)
        }
        guard status.st_mode & S_IFMT == S_IFREG else {
            close(descriptor)
            throw FileProblem("\(path): not a file")
        }
        self.path = path
        self.descriptor = descriptor
        size = Int(status.st_size)
    }

    /// Separates the name of a workbook's sheet from a path. A file whose own name contains `#` takes precedence.
    package static func parts(of path: String) -> (file: String, sheet: String?) {
        let marks = access(path, F_OK) == 0 ? [] : path.indices.filter { path[$0] == "#" }
        guard let mark = marks.first(where: { access(String(path[..<$0]), F_OK) == 0 }) else { return (path, nil) }
        return (String(path[..<mark]), String(path[mark...].dropFirst()))
    }

    deinit { close(descriptor) }

    package func read(at offset: Int, count: Int) throws -> [UInt8] {
        try Task.checkCancellation()
        return try FileDescriptor(rawValue: descriptor).bytes(at: offset, count: count)
    }
}
