import Paxos
import Registry
import Replication

/// One node's registers, with their history, index and feed. A copy is a snapshot.
package struct MemoryStore: Sendable {
    public internal(set) var registers: [RegisterKey: [Version]] = [:]
    /// The index of the nodes without a company key, and those of the others.
    fileprivate var keylessIndex: MemoryIndex = MemoryIndex()
    fileprivate var indexes: [NodeID: MemoryIndex] = [:]
    var keys = SortedRows()
    private(set) var notes: SortedRows = SortedRows()
    /// Each register's place in the feed.
    var positions: [RegisterKey: UInt64] = [:]
    /// Grows with every write.
    package private(set) var lastPosition: UInt64 = 0

    package init() {}

    /// Replaces a register's history with one that ends in a newer version.
    mutating func put(_ key: RegisterKey, _ history: [Version]) {
        let base = registers.updateValue(history, forKey: key)?.last
        lastPosition += 1
        positions[key] = lastPosition
        if base == nil { keys.insert(Array(key.text.utf8)) }
        updateIndexes { $0.replace(base, with: history.last, of: key) }
    }

    mutating func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) {
        for note in old { notes.remove(note) }
        for note in new { notes.insert(note) }
    }

    func index(of node: NodeID) -> SortedRows { (indexes[node] ?? keylessIndex).rows }

    mutating func updateIndexes(_ update: (inout MemoryIndex) -> Void) {
        update(&keylessIndex)
        for node in Array(indexes.keys) { update(&indexes[node, default: MemoryIndex()]) }
    }
}

extension MemoryRegisters {
    /// Gives this node an index of the values that its keys open.
    package func index(with keyring: Keyring) {
        state.withLock { state in
            let store = state.store
            state.store.indexes[node] =
                keyring.keys.isEmpty ? nil : store.keylessIndex.rebuilt(with: keyring, from: store.registers)
        }
    }
}

/// Decides when each node's proposals and quorum reads happen, and sees every write.
public protocol RegisterSupervisor: Sendable {
    /// Returns when the node may start a round on the register, or `false` if the round fails.
    func admits(_ node: NodeID, to key: RegisterKey) async -> Bool

    /// Called for each chosen version, in order. `history` ends with that version and has its erasures applied.
    func node(_ node: NodeID, wrote key: RegisterKey, history: [Version])
}
