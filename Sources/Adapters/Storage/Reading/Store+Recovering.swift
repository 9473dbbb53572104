import Paxos
public import Replication

extension Store {
    /// Recovers the node's state. Call this method before the first write.
    ///
    /// Only the part of the replication log after the settled position is read, so recovery is fast regardless of the
    /// number of records.
    public func recover() -> RecoveredState {
        reading {
            try $0.recover(settledThrough: applied.settledThrough, last: applied.lastPosition, hasLost: lost != nil)
        }
    }
}

extension OpenDatabase {
    func recover(settledThrough: UInt64, last: UInt64, hasLost: Bool) throws -> RecoveredState {
        RecoveredState(
            roundBound: try number(MetaKey.roundBound),
            feedSequence: max(last, settledThrough),
            unsettled: try unsettled(after: settledThrough),
            cursors: try byStore(MetaKey.cursors, MetaKey.cursorsEnd) { try MetaKey.number($0) },
            witnesses: try byStore(MetaKey.witnesses, MetaKey.witnessesEnd) { try MetaKey.witness($0) },
            marks: try byStore(MetaKey.marks, MetaKey.marksEnd) { try MetaKey.marks(in: $0).first },
            past: StorePast(beginnings: try get(.meta, MetaKey.past) { try $0.map(MetaKey.marks(in:)) ?? [] }),
            isQuarantined: try hasLost || number(MetaKey.quarantine) != 0,
            membership: try membership(MetaKey.membership),
            sealed: try membership(MetaKey.sealed)
        )
    }

    private func membership(_ key: [UInt8]) throws -> Membership? {
        try get(.meta, key) { bytes in
            guard let bytes else { return nil }
            guard let membership = Membership(content: [UInt8](bytes)) else { throw MalformedRow(what: "membership") }
            return membership
        }
    }

    func unsettled(after settledThrough: UInt64) throws -> [RecoveredState.Unsettled] {
        var unsettled: [RecoveredState.Unsettled] = []
        guard settledThrough < .max else { return [] }
        let rows = RowIterator(self, .feed, from: [UInt8](ordered: settledThrough + 1), to: nil)
        while rows.isValid {
            let row = try FeedRow(rows.value)
            if !row.isChosen {
                let position = try FeedRow.position(rows.key)
                unsettled.append(RecoveredState.Unsettled(key: row.key, ballot: row.ballot, feedSequence: position))
            }
            rows.next()
        }
        try rows.check()
        return unsettled
    }

    /// Reads the rows in a key range that has one row for each store.
    private func byStore<Value>(
        _ first: [UInt8],
        _ end: [UInt8],
        _ decode: (UnsafeRawBufferPointer) throws -> Value?
    ) throws -> [StoreID: Value] {
        var values: [StoreID: Value] = [:]
        let rows = RowIterator(self, .meta, from: first, to: end)
        while rows.isValid {
            values[try MetaKey.store(rows.key)] = try decode(rows.value)
            rows.next()
        }
        try rows.check()
        return values
    }
}
