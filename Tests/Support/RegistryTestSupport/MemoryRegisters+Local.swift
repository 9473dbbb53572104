import Paxos
import Registry
import Replication

/// Searches of what one node knows.
extension MemoryRegisters {
    public func scanIndex(prefix: [UInt8], after: [UInt8]?, limit: Int) async -> [[UInt8]] {
        let rows = localStore.index(of: node).rows(prefix: prefix, after: after, limit: limit)
        state.withLock { $0.indexRows += rows.count }
        return rows
    }

    /// How many index rows `scanIndex` has returned.
    package var indexRowCount: Int { state.withLock { $0.indexRows } }

    public func canReadHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> Bool { true }

    public func addIndex(_ rows: [[UInt8]]) async {
        state.withLock { state in
            for row in rows {
                state.store.updateIndexes { $0.rows.insert(row) }
                state.behind[node]?.updateIndexes { $0.rows.insert(row) }
            }
        }
    }

    public func searchIndex(
        prefix: [UInt8],
        after: [UInt8]?,
        limit: Int,
        containing text: [UInt8]
    ) async -> IndexPage {
        let rows = await scanIndex(prefix: prefix, after: after, limit: limit)
        let found = rows.filter { String(decoding: $0, as: UTF8.self).contains(String(decoding: text, as: UTF8.self)) }
        return IndexPage(rows: found, examined: rows.count, last: rows.count == limit ? rows.last : nil)
    }

    public func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        search(MemoryView(node: self))
    }

    func lastRows(ofIndex: Bool, prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        let rows = (ofIndex ? localStore.index(of: node) : localStore.keys).rows(prefix: prefix, from: prefix)
        return rows.prefix { $0.lexicographicallyPrecedes(end) }.suffix(limit).reversed()
    }

    var hasErasures: Bool {
        localStore.registers.contains { key, versions in
            versions.last.flatMap { RegistryIndex.erasureRow(of: key, $0) } != nil
        }
    }

    func index(prefix: [UInt8], from first: [UInt8]) -> MemoryRows {
        MemoryRows(localStore.index(of: node).rows(prefix: prefix, from: first))
    }

    public func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        guard state.withLock({ $0.answersHistory })(key) else { return FetchedHistory([], isFinal: false) }
        return FetchedHistory((localStore.registers[key] ?? []).filter { numbers.contains($0.number) })
    }

    public func keys(withContent isWanted: @escaping @Sendable (UnsafeRawBufferPointer) -> Bool) async -> [RegisterKey]
    {
        localStore.registers.filter { $0.value.contains { $0.content.withUnsafeBytes(isWanted) } }.keys.sorted()
    }
}
