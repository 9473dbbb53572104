import Paxos
public import Replication

extension Store {
    /// What an entry counts besides its content, in bytes, roughly its size in a message.
    private static let entryBytes = 64
    /// The number of versions per read. More than that may not fit in the page.
    private static let versionsAtOnce = 256

    /// The last position on disk, 0 if there is none.
    public var lastFeedPosition: UInt64 { applied.lastPosition }

    /// A page of this store's feed, in order.
    ///
    /// It ends before a row that is not known to be chosen on disk, and before what is not on disk yet, so that a
    /// cursor never passes over a change: then `next` is below `range.through`, perhaps with no entries, and the rest
    /// is there a moment later. Registers that have moved on are left out: they are further on in the feed.
    ///
    /// - Parameters:
    ///   - range: The positions asked for.
    ///   - limit: Entries in the page, at most.
    ///   - limitBytes: Size of the page, roughly; one entry always fits.
    /// - Returns: The entries, and the position up to which nothing is missing.
    public func feed(
        _ range: FeedRange,
        limit: Int,
        limitBytes: Int
    ) -> (entries: [FeedEntry], next: UInt64) {
        // Read both positions before the rows, so that the rows are at least as new.
        let through = min(range.through, applied.lastPosition)
        let settledThrough = applied.settledThrough
        guard range.after < through else { return ([], range.after) }
        return reading { database in
            let rows = try feedRows(at: range.after + 1...through, limit: limit, database)
            var found: [FeedEntry] = []
            found.reserveCapacity(rows.count)
            var next = range.after
            walk: for (position, row) in rows {
                switch row.isChosen ? .chosen : try standing(at: position, settledThrough: settledThrough, database) {
                case .chosen:
                    found.append(FeedEntry(sequence: position, key: row.key, ballot: row.ballot, version: nil))
                case .movedOn: break
                case .pending, .settledMeanwhile: break walk
                }
                next = position
            }
            if rows.count < limit, next == rows.last?.position ?? next { next = through }
            guard range.withVersions else { return (found, next) }
            let page = try versions(at: found, limitBytes: limitBytes, database) { place, register in
                // Otherwise the register has moved on.
                guard register.feedSequence == place.sequence else { return nil }
                return FeedEntry(
                    sequence: place.sequence,
                    key: place.key,
                    ballot: place.ballot,
                    version: register.accepted.version
                )
            }
            return (page.entries, page.end ?? next)
        }
    }

    /// The first rows at positions that have all been written.
    private func feedRows(
        at positions: ClosedRange<UInt64>,
        limit: Int,
        _ database: OpenDatabase
    ) throws -> [(position: UInt64, row: FeedRow)] {
        try tail.rows(at: positions, limit: limit) ?? storedFeedRows(at: positions, limit: limit, database).found
    }

    /// The first stored rows at these positions, and whether no more rows follow.
    private func storedFeedRows(
        at positions: ClosedRange<UInt64>,
        limit: Int,
        _ database: OpenDatabase
    ) throws -> (found: [(position: UInt64, row: FeedRow)], isEnd: Bool) {
        var found: [(position: UInt64, row: FeedRow)] = []
        let rows = RowIterator(database, .feed, from: [UInt8](ordered: positions.lowerBound), to: nil, isPassing: true)
        while rows.isValid, found.count < limit {
            let position = try FeedRow.position(rows.key)
            guard position <= positions.upperBound else { break }
            found.append((position, try FeedRow(rows.value)))
            rows.next()
        }
        try rows.check()
        return (found, !rows.isValid)
    }

    /// Applies `make` to the registers at these positions until the page is full.
    ///
    /// `end` is the last position examined, if the page filled up early.
    private func versions(
        at places: [FeedEntry],
        limitBytes: Int,
        _ database: OpenDatabase,
        _ make: (FeedEntry, StoredRegister) -> FeedEntry?
    ) throws -> (entries: [FeedEntry], end: UInt64?) {
        var entries: [FeedEntry] = []
        var bytes = 0
        for start in stride(from: 0, to: places.count, by: Store.versionsAtOnce) {
            let part = places[start..<min(start + Store.versionsAtOnce, places.count)]
            var end: UInt64?
            for (place, row) in zip(part, try registers(part.map(\.key), database)) where bytes < limitBytes {
                guard let row else { throw MalformedRow(what: "feed") }
                end = place.sequence
                guard let entry = make(place, row) else { continue }
                entries.append(entry)
                bytes += Store.entryBytes + (entry.version?.content.count ?? 0)
            }
            if let end, end < places[places.count - 1].sequence, bytes >= limitBytes { return (entries, end) }
        }
        return (entries, nil)
    }

    /// Everything accepted after a position, chosen or not, for a node that enters an epoch.
    ///
    /// - Returns: The registers' present rows, the position up to which nothing is missing, and whether there was
    ///   nothing after it when this was read. A register that moved on meanwhile has its newer row.
    public func mergePage(
        after position: UInt64,
        limit: Int,
        limitBytes: Int
    ) -> (entries: [FeedEntry], next: UInt64, isComplete: Bool) {
        reading { database in
            guard position < .max else { return ([], position, true) }
            let rows = try storedFeedRows(at: position + 1...UInt64.max, limit: limit, database)
            let found = rows.found.map { FeedEntry(sequence: $0, key: $1.key, ballot: $1.ballot, version: nil) }
            let page = try versions(at: found, limitBytes: limitBytes, database) { place, register in
                let held = register.accepted
                return FeedEntry(sequence: place.sequence, key: place.key, ballot: held.ballot, version: held.version)
            }
            return (page.entries, page.end ?? found.last?.sequence ?? position, rows.isEnd && page.end == nil)
        }
    }
}
