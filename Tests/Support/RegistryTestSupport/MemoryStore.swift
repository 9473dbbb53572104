import Paxos
import Registry
import Replication

/// One node's registers, with their history, index and feed. A copy is a snapshot.
public struct MemoryStore: Sendable {
    public internal(set) var registers: [RegisterKey: [Version]] = [:]
    var index = SortedRows()
    var keys = SortedRows()
    /// The keys of all nodes that share this store, and so its index.
    var keyring = Keyring.empty
    /// Each register's place in the feed.
    var positions: [RegisterKey: UInt64] = [:]
    /// Grows with every write.
    public private(set) var lastPosition: UInt64 = 0

    /// Replaces a register's history with one that ends in a newer version.
    mutating func put(_ key: RegisterKey, _ history: [Version]) {
        let base = registers.updateValue(history, forKey: key)?.last
        lastPosition += 1
        positions[key] = lastPosition
        if base == nil { keys.insert(Array(key.text.utf8)) }
        let (old, rows) = (self.rows(of: key, base), self.rows(of: key, history.last))
        let obsolete = old.filter { !rows.contains($0) }
        for row in obsolete { index.remove(row) }
        for row in rows + RegistryIndex.lastingRows(of: obsolete) { index.insert(row) }
    }

    private func rows(of key: RegisterKey, _ version: Version?) -> [[UInt8]] {
        guard let version else { return [] }
        var rows = keyring.indexRows(of: key, version)
        keyring.forEachWordRow(of: key, version) { rows.append($0) }
        return rows
    }
}

extension MemoryRegisters {
    /// Indexes the values that a node's keys open, from now on.
    package func index(with keyring: Keyring) {
        state.withLock { $0.store.keyring = Keyring($0.store.keyring.keys + keyring.keys) }
    }
}

/// Decides when each node's proposals and quorum reads happen, and sees every write.
public protocol RegisterSupervisor: Sendable {
    /// Returns when the node may start a round on the register, or `false` if the round fails.
    func admits(_ node: NodeID, to key: RegisterKey) async -> Bool

    /// Called for each chosen version, in order. `history` ends with that version and has its erasures applied.
    func node(_ node: NodeID, wrote key: RegisterKey, history: [Version])
}
