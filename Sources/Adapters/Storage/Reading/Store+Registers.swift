import Paxos
public import Replication

extension Store {
    public func register(_ key: RegisterKey) -> StoredRegister? {
        reading { database in
            try database.get(.register, key.bytes) { row in try row.map { try RegisterRow($0).stored } }
        }
    }

    /// Reads only a few rows, which takes about as long as finding the first.
    public func touched(in range: RegisterRange) -> RangeMap? { touched(in: range, reading: 32) }

    /// Returns the registers in `range` that have a row, or `nil` if that takes more than `limit` rows.
    package func touched(in range: RegisterRange, reading limit: Int) -> RangeMap? {
        reading { database in
            var (touched, left) = (RangeMap(), limit)
            let keys = KeyRange(prefix: range.prefix.text)
            let rows = RowIterator(database, .register, from: keys.first, to: keys.end)
            while rows.isValid {
                guard left > 0 else { return nil }
                left -= 1
                // Numbers of a different length can begin with the same digits.
                if let key = RegisterKey(checking: rows.key), let place = key.place,
                    place.range == range
                {
                    touched.insert(place.index)
                }
                rows.next()
            }
            try rows.check()
            return touched
        }
    }

    /// Returns this node's view of a register, or `nil` if this store has no row for the register. See `ChosenVersion`
    /// for its limitations.
    public func chosenVersion(_ key: RegisterKey) -> ChosenVersion? {
        hot.view(of: key) { reading { database in try chosenVersion(key, database) } }
    }

    /// Returns this node's view of each register, in the order of the keys.
    public func chosenVersions(_ keys: [RegisterKey]) -> [ChosenVersion?] {
        guard keys.count > 1 else { return keys.map(chosenVersion) }
        return reading { database in
            let settledThrough = applied.settledThrough
            var found = [ChosenVersion?](repeating: nil, count: keys.count)
            try rows(of: keys, isPassing: false, database) { index, row in
                switch try view(row, of: keys[index], settledThrough: settledThrough, database) {
                case .version(let version): found[index] = version
                case .movedOn: found[index] = try chosenVersion(keys[index], database)
                }
            }
            return found
        }
    }

    func chosenVersion(_ key: RegisterKey, _ database: OpenDatabase) throws -> ChosenVersion? {
        // A batch may update the register between the read of its register row and the read of its replication log row.
        // If the register was updated, read it again. The loop terminates because a retry happens only when a new value
        // has been accepted.
        var missing: UInt64?
        while true {
            let settledThrough = applied.settledThrough
            let found: LocalView? = try database.get(.register, key.bytes) { bytes in
                guard let bytes else { return nil }
                let row = try RegisterRow(bytes)
                return try view(row, of: key, settledThrough: settledThrough, database)
            }
            switch found {
            case nil: return nil
            case .version(let version): return version
            case .movedOn(let position):
                // A register row and its replication log row are written together, so if the log row is missing twice
                // for the same position, the store is corrupt. A row that was settled in the meantime does not trigger
                // this check, because each attempt rereads the settled position.
                if position == missing { throw MalformedRow(what: "feed") }
                missing = position
            }
        }
    }

    /// The result of interpreting a register row that was just read.
    enum LocalView {
        case version(ChosenVersion)
        /// The register may have a newer row by now, so it must be read again.
        case movedOn(UInt64)
    }

    /// Whether an accepted value is chosen, still pending, or superseded by a newer value.
    enum Standing {
        case chosen
        case pending
        /// A newer value was accepted for the register, so the replication log row for this value has been deleted.
        case movedOn
        /// After the caller read the settled position, either the value was chosen or another acceptance was recorded
        /// for the register.
        case settledMeanwhile
    }

    /// Returns the state of the value accepted at a replication log position. The caller must read `settledThrough`
    /// before it reads the register's row.
    func standing(at position: UInt64, settledThrough: UInt64, _ database: OpenDatabase) throws -> Standing {
        // Usually the value is already known to be chosen. Only the most recently accepted values need a lookup in the
        // replication log.
        if position <= settledThrough || overlay.contains(position) { return .chosen }
        if position <= applied.settledThrough { return .settledMeanwhile }
        return try database.get(.feed, [UInt8](ordered: position)) { bytes in
            guard let bytes else { return .movedOn }
            return try FeedRow(bytes).isChosen ? .chosen : .pending
        }
    }

    func view(
        _ row: RegisterRow,
        of key: RegisterKey,
        settledThrough: UInt64,
        _ database: OpenDatabase
    ) throws -> LocalView {
        switch try standing(at: row.feedSequence, settledThrough: settledThrough, database) {
        case .chosen:
            .version(ChosenVersion(key: key, version: row.version, ballot: row.ballot, isPending: false))
        case .pending:
            .version(try pendingView(row, of: key, database))
        case .movedOn, .settledMeanwhile:
            .movedOn(row.feedSequence)
        }
    }

    /// Returns the latest chosen version of a register whose newest accepted version is still pending. The result is
    /// the pending version's base, or an earlier version if this node missed the base, so a register never appears to
    /// become empty again.
    ///
    /// If the history contains the accepted version itself, that version was already chosen under a lower ballot.
    private func pendingView(
        _ row: RegisterRow,
        of key: RegisterKey,
        _ database: OpenDatabase
    ) throws -> ChosenVersion {
        let same = try historic(key, row.number, database)
        if let same, same.hash == row.hash {
            return ChosenVersion(key: key, version: same, ballot: row.ballot, isPending: false)
        }
        // Another first version is one that a fork is about to displace.
        let before = row.number == 1 ? same : try historic(key, upTo: row.number - 1, database)
        return ChosenVersion(key: key, version: before, ballot: nil, isPending: true)
    }

    /// Returns the latest version in the history whose number is at most `number`.
    private func historic(_ key: RegisterKey, upTo number: UInt64, _ database: OpenDatabase) throws -> Version? {
        let rows = RowIterator(database, .history, atOrBefore: HistoryRow.key(key, number))
        guard rows.isValid else {
            try rows.check()
            return nil
        }
        guard rows.key.dropLast(8).elementsEqual(HistoryRow.key(key, number).dropLast(8)) else { return nil }
        return try HistoryRow.decode(rows.value, number: try HistoryRow.number(rows.key))
    }

    private func historic(_ key: RegisterKey, _ number: UInt64, _ database: OpenDatabase) throws -> Version? {
        try database.get(.history, HistoryRow.key(key, number)) { bytes in
            try bytes.map { try HistoryRow.decode($0, number: number) }
        }
    }
}
