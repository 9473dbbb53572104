import Compression
import Glibc

/// The bytes of a file.
///
/// Reads are synchronous and short: at most 256 KB at a time, from a regular file.
final class FileSource: ByteSource {
    let size: Int

    private let path: String
    private let descriptor: Int32

    init(path: String) throws(FileProblem) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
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

    deinit { close(descriptor) }

    func read(at offset: Int, count: Int) throws -> [UInt8] {
        var bytes: [UInt8] = []
        while bytes.count < count {
            var result = 0
            let piece = [UInt8](unsafeUninitializedCapacity: count - bytes.count) { buffer, initialized in
                repeat {
                    result = pread(descriptor, buffer.baseAddress, buffer.count, off_t(offset + bytes.count))
                } while result < 0 && errno == EINTR
                initialized = max(result, 0)
            }
            guard result >= 0 else { throw FileProblem.system(path) }
            guard result > 0 else { break }
            if bytes.isEmpty { bytes = piece } else { bytes += piece }
        }
        return bytes
    }
}
