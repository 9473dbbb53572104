import Glibc

/// Receives the bytes of a peer's `Checkpoint` for a new store. Releasing it deletes whatever was not installed.
public final class IncomingCopy {
    private static let longestLine = 128

    private let store: Store
    private var line: [UInt8] = []
    private var file: (file: OpenFile, left: UInt64)?
    /// The size of all files, or 0 until it is known.
    public private(set) var totalBytes: UInt64 = 0
    public private(set) var receivedBytes: UInt64 = 0

    /// Prepares to replace a store that is open but not started. Keeping it open locks out a second process.
    public init(for store: Store) throws(StoreError) {
        try Directory.create(store.layout.incoming)
        self.store = store
    }

    deinit { try? Directory.remove(store.layout.incoming) }

    /// Stores the next bytes. Blocks on disk I/O.
    public func write(_ bytes: UnsafeRawBufferPointer) throws(StoreError) {
        var rest = bytes[...]
        while !rest.isEmpty {
            if let (open, left) = file {
                let part = rest.prefix(Int(clamping: left))
                try open.write(UnsafeRawBufferPointer(rebasing: part))
                rest = rest.dropFirst(part.count)
                receivedBytes += UInt64(part.count)
                file = (open, left - UInt64(part.count))
            } else if let byte = rest.popFirst(), byte != UInt8(ascii: "\n") {
                guard line.count < Self.longestLine else { throw Self.malformed }
                line.append(byte)
            } else {
                try begin(String(decoding: line, as: UTF8.self).split(separator: " "))
                line = []
            }
            if let (open, left) = file, left == 0 {
                try open.sync()
                file = nil
            }
        }
    }

    /// Replaces the store's database with the complete copy, and closes the store. Blocks on disk I/O.
    ///
    /// If this method throws, the store has either its old database or the new one, and may be closed.
    public func install() throws(StoreError) {
        guard totalBytes > 0, receivedBytes == totalBytes else { throw .uncopyable("the copy is incomplete") }
        // C5: opening the database verifies its other files.
        for name in try Directory.names(in: store.layout.incoming) where name.hasSuffix(".sst") {
            do throws(DatabaseError) {
                try Store.verify(tableFile: store.layout.incoming + "/" + name)
            } catch {
                throw .uncopyable("the copy is damaged, so run `e164 cluster verify` (\(error.text))")
            }
        }
        try store.replaceWithCopy()
    }

    private static var malformed: StoreError { .uncopyable("the copy is malformed") }

    private func begin(_ words: [Substring]) throws(StoreError) {
        guard words.count == (totalBytes == 0 ? 1 : 2), let size = words.last.flatMap({ UInt64($0) }) else {
            throw Self.malformed
        }
        guard words.count == 2 else {
            let room = (DiskSpace.freeBytes(at: store.path) ?? 0).subtractingReportingOverflow(size)
            guard !room.overflow, room.partialValue >= store.options.diskReserveBytes else {
                throw .uncopyable("this node's disk has no room for \(size >> 20) MB")
            }
            totalBytes = size
            return
        }
        guard !words[0].utf8.contains(UInt8(ascii: "/")), size <= totalBytes - receivedBytes else {
            throw Self.malformed
        }
        file = (try OpenFile(store.layout.incoming + "/" + words[0], O_WRONLY | O_CREAT | O_EXCL), size)
    }
}
