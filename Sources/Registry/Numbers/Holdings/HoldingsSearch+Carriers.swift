import Numbering

/// Searches the numbers of several carriers in their own index rows, so that other companies' numbers cost nothing,
/// and each carrier's words can be looked up.
extension HoldingsSearch {
    /// With more carriers, finding each one's next number costs more than reading all records.
    static let mostMergedCarriers: Int = 128
    /// The cost of starting a scan, as a number of rows.
    static let startingCost: Int = 20

    /// Returns a search for each carrier and for the registry's own numbers, or `nil` if the query doesn't need that
    /// or has more than `limit` carriers.
    func parts(in view: any LocalView, limit: Int) -> [HoldingsSearch]? {
        guard query.ocn == nil, query.release == nil, query.carriers != nil || !query.hidden.isEmpty || query.usesWords,
            let digits = query.digits
        else { return nil }
        let kinds: [IndexPrefix] = query.asOf == nil ? [.holding] : [.holding, .pastHolding]
        let carriers =
            query.carriers?.subtracting(query.hidden)
            ?? Set(kinds.flatMap { view.carriers(with: $0, besides: query.hidden, stoppingAbove: limit) })
        guard carriers.count <= limit else { return nil }
        let held = carriers.sorted().map { ocn -> HoldingsSearch in
            var part = query
            (part.ocn, part.isByNumber) = (ocn, true)
            return HoldingsSearch(query: part, source: HoldingsSource(part, digits: digits))
        }
        guard query.carriers == nil else { return held }
        if query.usesWords {
            return held + [HoldingsSearch(query: query, source: .wordsWithoutCarrier(digits: digits))]
        }
        return held
            + [NumberState.administrative, .quarantined].filter { query.state == nil || query.state == $0 }.map {
                HoldingsSearch(query: query, source: .state($0, nil, digits: digits))
            }
    }

    /// Returns the next candidates of all parts, in the list's order.
    func merged(_ parts: [HoldingsSearch], in view: any LocalView, after cursor: HoldingsCursor?, limit: Int, rows: Int)
        -> Batch
    {
        let starts = parts.compactMap { part -> (part: HoldingsSearch, first: HoldingsCursor)? in
            let probe = part.candidates(in: view, after: cursor, limit: 1, rows: 1)
            return (probe.candidates.first?.cursor ?? probe.end).map { (part, $0) }
        }
        var batch = Batch(rows: parts.count * Self.startingCost)
        for (part, first) in starts.sorted(by: { precedes($0.first, $1.first) }) {
            // Numbers come in blocks, so one carrier often fills the batch.
            if let end = batch.end, precedes(end, first) { break }
            let more = part.share(in: view, after: cursor, limit: limit, rows: rows)
            let known = Set(batch.candidates.map(\.cursor))
            batch.candidates += more.candidates.filter { !known.contains($0.cursor) }
            batch.candidates.sort { precedes($0.cursor, $1.cursor) }
            batch.rows += more.rows
            let full: HoldingsCursor? = batch.candidates.count > limit ? batch.candidates[limit - 1].cursor : nil
            // The batch is complete only as far as every part has been read.
            batch.end = [batch.end, more.end, full].compactMap(\.self).min(by: precedes)
            if let end = batch.end { batch.candidates.removeAll { precedes(end, $0.cursor) } }
        }
        return batch
    }

    /// Returns a part's candidates. The registry's own numbers share their rows with every carrier's.
    func share(in view: any LocalView, after cursor: HoldingsCursor?, limit: Int, rows: Int) -> Batch {
        var batch = candidates(in: view, after: cursor, limit: limit, rows: rows)
        guard case .state(let state, nil, _) = source else { return batch }
        let digits = batch.candidates.map(\.cursor.number.digits)
        guard let first = digits.min(), let last = digits.max() else { return batch }
        var hidden: Set<TelephoneNumber> = []
        for ocn in query.hidden {
            let walk = view.index(
                prefix: RegistryIndex.holdings(of: ocn, in: state, digits: ""),
                from: RegistryIndex.holdings(of: ocn, in: state, digits: first)
            )
            while let number = walk.row.flatMap(RegistryIndex.read)?.number, number.digits <= last {
                hidden.insert(number)
                walk.next()
            }
        }
        batch.rows += query.hidden.count * Self.startingCost
        batch.candidates.removeAll { hidden.contains($0.cursor.number) }
        return batch
    }

    private func precedes(_ one: HoldingsCursor, _ other: HoldingsCursor) -> Bool {
        isBackward ? other.number.digits < one.number.digits : one.number.digits < other.number.digits
    }
}

extension LocalView {
    /// Returns the carriers that have rows of a kind, in the index's order. It reads one row of each.
    func carriers(with kind: IndexPrefix, besides hidden: Set<OCN>, stoppingAbove limit: Int = .max) -> [OCN] {
        var found: [OCN] = []
        let walk = index(prefix: kind.bytes, from: kind.bytes)
        while found.count <= limit, let head = walk.row?.prefix(kind.bytes.count + 4) {
            if let ocn = OCN(String(decoding: head.suffix(4), as: UTF8.self)), !hidden.contains(ocn) {
                found.append(ocn)
            }
            _ = walk.advance(to: Array(head) + [0xFF])
        }
        return found
    }
}
