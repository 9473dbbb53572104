import Glibc

/// A file descriptor, which is closed when it is released.
final class OpenFile {
    private let path: String
    private let descriptor: Int32

    /// Opens a file. One that `flags` create is accessible only to the owner.
    init(_ path: String, _ flags: Int32) throws(StoreError) {
        let descriptor = open(path, flags | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw .system(path, flags & O_CREAT == 0 ? "open the file" : "create the file", errno: errno)
        }
        self.path = path
        self.descriptor = descriptor
    }

    deinit { _ = close(descriptor) }

    /// Returns the next `limit` bytes, or fewer at the end of the file.
    func read(_ limit: Int) throws(StoreError) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: limit)
        var filled = 0
        while filled < limit {
            let count = bytes.withUnsafeMutableBytes { buffer in
                Glibc.read(descriptor, buffer.baseAddress?.advanced(by: filled), limit - filled)
            }
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw .system(path, "read the file", errno: errno) }
            if count == 0 { break }
            filled += count
        }
        bytes.removeLast(limit - filled)
        return bytes
    }

    func write(_ bytes: UnsafeRawBufferPointer) throws(StoreError) {
        var start = 0
        while start < bytes.count {
            let count = Glibc.write(descriptor, bytes.baseAddress?.advanced(by: start), bytes.count - start)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .system(path, "write the file", errno: errno) }
            start += count
        }
    }

    func sync() throws(StoreError) {
        guard fsync(descriptor) == 0 else { throw .system(path, "sync the file", errno: errno) }
    }
}
