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
            cursors: try cursors(),
            witnesses: try witnesses(),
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

    private func unsettled(after settledThrough: UInt64) throws -> [RecoveredState.Unsettled] {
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

    private func witnesses() throws -> [StoreID: StoreWitness] {
        var witnesses: [StoreID: StoreWitness] = [:]
        let rows = RowIterator(self, .meta, from: MetaKey.witnesses, to: MetaKey.witnessesEnd)
        while rows.isValid {
            witnesses[try MetaKey.store(rows.key)] = try MetaKey.witness(rows.value)
            rows.next()
        }
        try rows.check()
        return witnesses
    }

    private func cursors() throws -> [StoreID: UInt64] {
        var cursors: [StoreID: UInt64] = [:]
        let rows = RowIterator(self, .meta, from: MetaKey.cursors, to: MetaKey.cursorsEnd)
        while rows.isValid {
            cursors[try MetaKey.store(rows.key)] = try MetaKey.number(rows.value)
            rows.next()
        }
        try rows.check()
        return cursors
    }
}
