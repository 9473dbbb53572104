import CRocksDB
import Glibc
public import Paxos
import Replication

/// The store that a new store was copied from.
public struct StoreOrigin: Hashable, Sendable {
    public let node: NodeID
    /// The position through which the two replication logs were the same, and settled.
    public let through: UInt64
}

/// Starts a new store from a copy of a peer's database. `docs/internals/PROTOCOL.md` has the rules, C1 to C5.
extension Store {
    /// Whether this store has never held an acceptance or a promise.
    public var isNew: Bool {
        let held = recover()
        return held.feedSequence == 0 && held.roundBound == 0 && held.sealed == nil && !held.isQuarantined
    }

    /// Makes the database in `layout.incoming` this store's own, and closes the store.
    func replaceWithCopy() throws(StoreError) {
        // C1: nothing that this store has promised or accepted may be lost.
        guard isNew else { throw .notEmpty(path, found: "records") }
        do {
            try adopt(try OpenDatabase(path: layout.incoming, options: options, creating: false))
        } catch {
            throw error as? StoreError ?? .uncopyable((error as? DatabaseError)?.text ?? "\(error)")
        }
        try Directory.sync(layout.incoming)
        close()
        // A crash leaves either the empty database or the copy.
        guard e164_exchange(layout.incoming, layout.database) == 0 else {
            throw .system(layout.database, "exchange the directory")
        }
        try Directory.sync(path)
        try Directory.remove(layout.incoming)
    }

    private func adopt(_ copy: OpenDatabase) throws {
        guard let source = try copy.identity(), source.clusterID == identity.clusterID,
            try copy.number(MetaKey.quarantine) == 0
        else { throw StoreError.uncopyable("it has another cluster or format, or has lost data") }
        // C2: a copy would hide that this store has run before and was reset.
        guard try copy.get(.meta, MetaKey.witness(identity.store), { $0 == nil }) else {
            throw StoreError.uncopyable("this node has run before, and has lost its data")
        }
        let settled = [UInt8](ordered: try copy.number(MetaKey.settledThrough))
        let batch = WriteBatch(copy)
        // C3: the peer's promises and its place in the membership are not this store's.
        for key in [MetaKey.roundBound, MetaKey.membership, MetaKey.sealed, MetaKey.commitSequence] {
            batch.delete(.meta, key)
        }
        if let own = recover().membership { batch.put(.meta, MetaKey.membership, own.content) }
        batch.put(.meta, MetaKey.identity, [UInt8](identity.text.utf8))
        batch.put(.meta, MetaKey.cursor(source.store), settled)
        batch.put(.meta, MetaKey.origin, [UInt8](ordered: UInt64(source.node.rawValue)) + settled)
        try copy.write(batch, synced: true)
    }
}
