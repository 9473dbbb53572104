import Numbering
import Paxos
import Replication
import Wire

extension Numbers {
    /// Counts the numbers that `list` returns for a query about the present, on all pages together.
    ///
    /// Filters by carrier, digits and state use the kept counts. Otherwise, index rows name the records to
    /// read, up to about `ListTotal.limit`.
    package func count(_ query: HoldingsQuery, caller: Caller) async throws(RequestFailure) -> ListTotal {
        var query = query
        try refuse(await refusalOfSearch(&query, caller: caller))
        guard let digits = query.digits else { return ListTotal(count: 0) }
        if query.lacksRoute {
            (query.after, query.limit) = (nil, records.limits.pageSize)
            let page = try await list(query, caller: caller)
            return ListTotal(count: page.items.count, isExact: page.next == nil)
        }
        if let total = await keptTotal(query, digits: digits) { return total }
        query.isDescending = false
        let search = HoldingsSearch(query: query, source: HoldingsSource(query, digits: digits))
        let most = query.examinedRecords(records.limits)
        return await records.registers.reading { [now = records.now] view in
            search.total(of: search.firstBatch(in: view, reading: most), in: view, at: now, reading: most)
        }
    }

    /// Adds up the kept counts. Returns `nil` if they don't know a filter, or the node has much left to count.
    private func keptTotal(_ query: HoldingsQuery, digits: String) async -> ListTotal? {
        guard query.type == nil, query.text == nil, query.reference == nil, query.customer == nil, query.asOf == nil,
            !query.readsEveryRecord
        else { return nil }
        var ranges = Census.ranges(startingWith: digits)
        for case let bounds? in [query.block?.numbers.values, query.range?.values] {
            ranges = ranges.filter { $0.overlaps(bounds) }.map { $0.clamped(to: bounds) }
        }
        let (state, isBounded) = (query.state, query.carriers != nil || !query.hidden.isEmpty)
        let total = try? await counts.total(in: ranges, carrier: query.ocn, budget: 5 * ListTotal.limit) { ocn, found in
            state ?? found == found
                && (!isBounded || query.covers(ocn))
        }
        return total.map { ListTotal(count: $0) }
    }
}

extension HoldingsQuery {
    fileprivate func covers(_ ocn: OCN?) -> Bool {
        guard let ocn else { return carriers == nil }
        return !hidden.contains(ocn) && carriers?.contains(ocn) != false
    }
}

extension HoldingsSearch {
    /// Rows of aging and reserved numbers may go uncounted, so a few more rows than `ListTotal.limit` are examined.
    private static let countedRows = ListTotal.limit * 5 / 4

    /// As many candidates as one page view may count, reading at most `most` records.
    fileprivate func firstBatch(in view: any LocalView, reading most: Int) -> Batch {
        if let parts = parts(in: view, limit: .max) {
            var batch = Batch()
            for part in parts where batch.end == nil {
                let rest = max(1, Self.countedRows - batch.rows)
                let more = part.share(in: view, after: nil, limit: rest, rows: rest)
                batch.candidates += more.candidates
                (batch.rows, batch.end) = (batch.rows + more.rows, more.end)
            }
            return batch
        }
        guard case .registers(let digits) = source else {
            return indexed(view, after: nil, limit: Self.countedRows, rows: Self.countedRows)
        }
        return digits.isEmpty && query.text == nil
            ? everyCarrier(view) : next(in: view, after: nil, limit: most, rows: most)
    }

    /// Counts a batch's matching numbers, reading at most `most` records whose rows don't show a match.
    fileprivate func total(of batch: Batch, in view: any LocalView, at now: Timestamp, reading most: Int) -> ListTotal {
        var seen = Set<TelephoneNumber>(minimumCapacity: batch.candidates.count)
        var likely: [Candidate] = []
        var doubtful: [Candidate] = []
        for candidate in batch.candidates where seen.insert(candidate.cursor.number).inserted {
            if isLikely(candidate) { likely.append(candidate) } else { doubtful.append(candidate) }
        }
        // A row doesn't show every filter, so rows alone can only tell that there are very many.
        let checked: [RegisterKey] = batch.end == nil ? likely.map { RegisterKeys.key($0.cursor.number) } : []
        var total = ListTotal(count: likely.count - checked.count, isExact: batch.end == nil)
        let unread = doubtful.filter { $0.record == nil }.map { RegisterKeys.key($0.cursor.number) }
        let wanted = total.count > ListTotal.limit && !total.isExact ? 0 : most
        if unread.count > wanted { total.isExact = false }
        let read = view.registers(checked + unread.prefix(wanted)).compactMap {
            $0.flatMap { NumberRecord(content: $0.version.content) }
        }
        let digits = query.digits ?? ""
        total.count += (read + doubtful.compactMap(\.record?.record)).count {
            query.admits($0, at: now) && $0.number.digits.hasPrefix(digits)
        }
        return total
    }

    /// Whether the candidate's index row shows that the number passes every filter.
    private func isLikely(_ candidate: Candidate) -> Bool {
        guard !query.readsEveryRecord, query.text?.words.isEmpty ?? true, query.type == nil || candidate.hasType else {
            return false
        }
        // A number loses its customer when it is released.
        if case .customer = source { return query.state == nil }
        guard let state = candidate.state else { return false }
        return state != RegistryIndex.letter(.aging) && state != RegistryIndex.letter(.reserved)
    }

    /// Returns the numbers of all carriers, in no particular order. Only numbers that are not assigned can be without a
    /// carrier, and those come from the rows by state.
    private func everyCarrier(_ view: any LocalView) -> Batch {
        var batch = Batch()
        let assigned = RegistryIndex.letter(.assigned)
        for prefix in [RegistryIndex.allHoldings, RegistryIndex.allUnassigned] {
            let walk = view.index(prefix: prefix, from: prefix)
            while let row = walk.row {
                batch.rows += 1
                defer { walk.next() }
                guard let here = RegistryIndex.read(row) else { continue }
                guard batch.rows <= Self.countedRows else {
                    batch.end = HoldingsCursor(here)
                    return batch
                }
                let isWanted = prefix == RegistryIndex.allUnassigned || here.state == assigned
                if isWanted, query.admits(here) { batch.candidates.append(Candidate(here)) }
            }
        }
        return batch
    }
}
