import Compression
import Glibc
import RegistryContract
import Synchronization
import SystemPackage

/// A file without a name. No other process finds it, and it is gone when it is released or the node dies.
package final class ScratchFile: ByteSource, Sendable {
    /// The size of all scratch files.
    private static let total: Atomic<Int> = Atomic(0)

    private let descriptor: FileDescriptor
    private let length: Atomic<Int> = Atomic(0)

    private static var noRoom: Problem {
        Problem(.diskFull, "This node's disk has no room for the file, so nothing was imported. Use another node.")
    }

    init(in folder: String) throws(Problem) {
        var template: [CChar] = Array((folder + "/import-XXXXXX").utf8CString)
        let created: Int32 = mkstemp(&template)
        guard created >= 0 else { throw Self.noRoom }
        unlink(template)
        descriptor = FileDescriptor(rawValue: created)
    }

    deinit {
        Self.total.subtract(size, ordering: .relaxed)
        try? descriptor.close()
    }

    package var size: Int { length.load(ordering: .relaxed) }

    /// Scratch files leave the store as much room as they take.
    func append(_ bytes: some Collection<UInt8>) throws(Problem) {
        length.add(bytes.count, ordering: .relaxed)
        let total: Int = Self.total.add(bytes.count, ordering: .relaxed).newValue
        var disk = statvfs()
        guard fstatvfs(descriptor.rawValue, &disk) == 0, total < disk.f_bavail * disk.f_frsize,
            (try? descriptor.writeAll(bytes)) != nil
        else { throw Self.noRoom }
    }

    package func read(at offset: Int, count: Int) throws -> [UInt8] { try descriptor.bytes(at: offset, count: count) }
}
