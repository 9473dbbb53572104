import Dispatch
import Glibc
import Synchronization

/// A consistent copy of a store's database, read as a stream of bytes for a new node.
///
///     total "\n"                  the size of all files
///     name " " size "\n" bytes    repeated for each file
///
/// The table files are hard links, so a checkpoint needs space only for those that the store replaces in the meantime.
/// Releasing the checkpoint deletes it.
public final class Checkpoint {
    private static let pieceBytes = 256 << 10

    private let store: Store
    private var files: [(name: String, size: UInt64)]
    private var header: String
    private var file: OpenFile?

    fileprivate init(of store: Store) throws(StoreError) {
        let path = store.layout.checkpoint
        files = try Directory.names(in: path).map { ($0, Directory.size(of: path + "/" + $0)) }
        header = "\(files.reduce(0) { $0 + $1.size })\n"
        self.store = store
    }

    deinit {
        store.copying.withLock { copying in
            // If the files remain, so does the state that keeps a purge from counting as complete.
            if copying == .sending, (try? Directory.remove(store.layout.checkpoint)) != nil { copying = .idle }
        }
    }

    /// Returns the next bytes, or none at the end. Blocks on disk I/O.
    public func read() throws(StoreError) -> [UInt8] {
        guard !store.isDiskNearlyFull else { throw .uncopyable("its disk is nearly full") }
        if let bytes = try file?.read(Self.pieceBytes), !bytes.isEmpty { return bytes }
        guard let (name, size) = files.popLast() else { return [] }
        file = try OpenFile(store.layout.checkpoint + "/" + name, O_RDONLY)
        defer { header = "" }
        return Array("\(header)\(name) \(size)\n".utf8)
    }
}

extension Store {
    enum Copying {
        case idle
        case sending
        case closed
    }

    /// Whether a checkpoint exists. It keeps files from before a purge, so purges must wait.
    public var hasCheckpoint: Bool { copying.withLock { $0 == .sending } }

    /// Creates a checkpoint. Only one can exist at a time. Blocks on disk I/O.
    public func checkpoint() throws(StoreError) -> Checkpoint {
        try copying.withLock { copying throws(StoreError) in
            guard copying == .idle else { throw .uncopyable("it is busy with another copy, or closing") }
            guard !isDiskNearlyFull else { throw .uncopyable("its disk is nearly full") }
            do throws(StoreError) {
                try writeCheckpoint(at: layout.checkpoint)
                // The copy may have a batch that is not synced yet, whose log positions a crash would free again.
                queue.waitForWrites()
                let checkpoint = try Checkpoint(of: self)
                copying = .sending
                return checkpoint
            } catch {
                try Directory.remove(layout.checkpoint)
                throw error
            }
        }
    }

    /// Copies this store into another node's new store, and closes that one. On a single file system the copy is
    /// instant, because the two stores share their table files. Benchmarks use this before either node has run.
    package func copy(into twin: Store) throws(StoreError) {
        try writeCheckpoint(at: twin.layout.incoming)
        try twin.replaceWithCopy()
    }

    private func writeCheckpoint(at path: String) throws(StoreError) {
        // RocksDB lists its table files before it copies its log. A run of the index that was stored in between would be
        // missing from the copy, although the log has it in the list of runs.
        if case .failure(let error) = index.writer.sync(execute: { Result { try database.open.checkpoint(at: path) } })
        {
            throw .uncopyable((error as? DatabaseError)?.text ?? "\(error)")
        }
    }
}
