import Paxos
import Registry
import Replication

/// Searches of what one node knows.
extension MemoryRegisters {
    package func scanIndex(prefix: [UInt8], after: [UInt8]?, limit: Int) async -> [[UInt8]] {
        localStore.index(of: node).rows(prefix: prefix, after: after, limit: limit)
    }

    /// How many index rows the registry has read.
    package var indexRowCount: Int { state.withLock { $0.indexRows } }

    /// How many rows of any kind the registry has read: index rows, records, versions and entries of the log.
    package var rowCount: Int { state.withLock { $0.indexRows + $0.lookUps + $0.reads + $0.otherRows } }

    func noteRows(_ count: Int) { state.withLock { $0.otherRows += count } }

    package var indexRebuildPercent: Int? {
        get { state.withLock { $0.indexRebuildPercent } }
        set { state.withLock { $0.indexRebuildPercent = newValue } }
    }

    package func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) async {
        state.withLock { state in
            state.store.replaceNotes(old, with: new)
            state.behind[node]?.replaceNotes(old, with: new)
        }
    }

    package func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        search(MemoryView(node: self))
    }

    func lastRows(ofIndex: Bool, prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        let rows = (ofIndex ? localStore.index(of: node) : localStore.keys).rows(prefix: prefix, from: prefix)
        let last = rows.prefix { $0.lexicographicallyPrecedes(end) }.suffix(limit)
        noteRows(last.count)
        return last.reversed()
    }

    func index(prefix: [UInt8], from first: [UInt8]) -> MemoryRows {
        MemoryRows(localStore.index(of: node).rows(prefix: prefix, from: first)) { [state] count in
            state.withLock { $0.indexRows += count }
        }
    }

    package func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        guard state.withLock({ $0.answersHistory })(key) else { return FetchedHistory([], isFinal: false) }
        let versions = (localStore.registers[key] ?? []).filter { numbers.contains($0.number) }
        noteRows(versions.count)
        return FetchedHistory(versions)
    }

    package func sealHistory(with seal: @escaping Redaction.Seal) { state.withLock { $0.seals[node] = seal } }

    package func redactHistory(of keys: [RegisterKey]) async -> Bool {
        let seal = state.withLock { $0.seals[node] }
        return keys.count { key in
            let versions = store.registers[key, default: []]
            let redacted = Redaction(key, current: versions.last, seal: seal).applied(to: versions)
            state.withLock { $0.store.registers[key]?.replaceSubrange(redacted.indices, with: redacted) }
            return redacted.map(\.content) != versions.map(\.content)
        } > 0
    }

    package func purgeFiles() async -> Bool {
        state.withLock { $0.purges += 1 }
        return true
    }

    /// How often the nodes have purged their files.
    package var purgeCount: Int { state.withLock { $0.purges } }

    package func keys(withContent isWanted: (UnsafeRawBufferPointer) -> Bool) async -> [RegisterKey] {
        localStore.registers.filter { $1.contains { $0.content.withUnsafeBytes(isWanted) } }.keys.sorted()
    }

    func acceptances(after position: UInt64, limit: Int)
        -> (entries: [(position: UInt64, key: RegisterKey)], settledThrough: UInt64)
    {
        let store = localStore
        let later = store.positions.filter { $0.value > position }.sorted { $0.value < $1.value }.prefix(limit)
        noteRows(later.count)
        return (later.map { ($0.value, $0.key) }, min(store.lastPosition, state.withLock { $0.settledThrough }))
    }
}
