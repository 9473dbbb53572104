import Numbering
import Paxos
import Replication
import Wire

/// Searches this node's replica for the numbers that match a list query, using index rows to find candidates.
struct HoldingsSearch: Sendable {
    /// A number that may match the query.
    struct Candidate: Sendable {
        let cursor: HoldingsCursor
        /// The number's current record, or `nil` if it is missing or unreadable. A total has thousands without one.
        @Boxed var record: Versioned<NumberRecord>?
        /// The letter of the stored state, if the index row has it.
        var state: UInt8?
        /// Whether the index row has the line type.
        var hasType = false
    }

    struct Batch: Sendable {
        var candidates: [Candidate] = []
        /// The cost of finding the candidates, measured in index rows read.
        var rows = 0
        /// The cursor for the next batch, or `nil` at the end of the list.
        var end: HoldingsCursor?
    }

    let query: HoldingsQuery
    let source: HoldingsSource

    var isBackward: Bool { query.isDescending && query.asOf == nil }

    /// Returns up to `limit` candidates after a cursor, with their records. Stops early once the cost reaches `rows`.
    func next(in view: any LocalView, after cursor: HoldingsCursor?, limit: Int, rows: Int) -> Batch {
        var batch: Batch
        if let parts = parts(in: view, limit: query.usesWords ? .max : Self.mostMergedCarriers) {
            batch = merged(parts, in: view, after: cursor, limit: limit, rows: rows)
        } else {
            batch = candidates(in: view, after: cursor, limit: limit, rows: rows)
            // This scan has read the records.
            if case .registers = source, !isBackward { return batch }
        }
        let found = view.registers(batch.candidates.map { RegisterKeys.key($0.cursor.number) })
        for (place, accepted) in found.enumerated() {
            batch.candidates[place].record = accepted.flatMap { Self.record($0) }
        }
        return batch
    }

    private static func record(_ accepted: Accepted) -> Versioned<NumberRecord>? {
        NumberRecord(content: accepted.version.content).map { Versioned($0, version: accepted.version.number) }
    }

    // MARK: - Sources

    func candidates(in view: any LocalView, after cursor: HoldingsCursor?, limit: Int, rows: Int) -> Batch {
        switch source {
        case _ where isBackward: backward(view, before: cursor, limit: limit)
        case .registers(let digits): registers(view, digits, after: cursor, limit: limit, rows: rows)
        case .everHeld(let ocn, let digits): everHeld(view, ocn, digits, after: cursor, limit: limit)
        case .holdings, .state, .words, .wordsWithoutCarrier, .reference, .customer:
            indexed(view, after: cursor, limit: limit, rows: rows)
        }
    }

    /// Walks down from the highest number. Unlike `indexed`, this walk can't skip numbers that lack a search word.
    private func backward(_ view: any LocalView, before cursor: HoldingsCursor?, limit: Int) -> Batch {
        var batch = Batch()
        let last: TelephoneNumber?
        if case .registers(let digits) = source {
            let prefix = Array(RegisterKeys.numberPrefix(digits).utf8)
            let end = cursor.map { Array(RegisterKeys.key($0.number).text.utf8) } ?? prefix + [0xFF]
            let keys = view.registerKeys(prefix: prefix, before: end, limit: limit)
            batch.rows = keys.count
            batch.candidates = keys.compactMap(RegisterKeys.number).map {
                Candidate(cursor: HoldingsCursor(number: $0))
            }
            last = batch.candidates.last?.cursor.number
        } else {
            let end = cursor.map { source.row(at: $0.number.digits, []) } ?? source.prefix + [0xFF]
            let found = view.indexRows(prefix: source.prefix, before: end, limit: limit)
            let rows = found.compactMap(RegistryIndex.read)
            batch.rows = found.count
            batch.candidates = rows.filter(query.admits).map(Candidate.init)
            last = rows.last?.number
        }
        if batch.rows == limit { batch.end = last.map { HoldingsCursor(number: $0) } }
        return batch
    }

    func indexed(_ view: any LocalView, after cursor: HoldingsCursor?, limit: Int, rows: Int) -> Batch {
        var batch = Batch()
        let start = cursor.map { source.row(behind: $0) } ?? source.prefix
        let walk = view.index(prefix: source.prefix, from: start)
        var filters = HoldingsFilters(query, source, word: [], in: view, cost: &batch.rows)
        var last: RegistryIndex.NumberRow?
        while let row = walk.row {
            // Always examine one row regardless of cost, so that every batch makes progress.
            guard last == nil || batch.rows < rows, batch.candidates.count < limit else {
                batch.end = last.map(HoldingsCursor.init) ?? cursor
                return batch
            }
            batch.rows += 1
            guard let here = RegistryIndex.read(row) else {
                walk.next()
                continue
            }
            last = here
            if !here.word.elementsEqual(filters.word) {
                // The rows of each new search word start again at the lowest number, so the filters must restart too.
                filters = HoldingsFilters(query, source, word: Array(here.word), in: view, cost: &batch.rows)
            }
            guard let next = filters.first(from: here.digits, &batch.rows) else {
                // "~" sorts after all digits, so this skips to the next word.
                batch.rows += walk.advance(to: source.row(at: "~", filters.word))
                continue
            }
            guard next == here.digits else {
                batch.rows += walk.advance(to: source.row(at: String(decoding: next, as: UTF8.self), filters.word))
                continue
            }
            if query.admits(here) { batch.candidates.append(Candidate(here)) }
            walk.next()
        }
        return batch
    }

    private func registers(
        _ view: any LocalView,
        _ digits: String,
        after cursor: HoldingsCursor?,
        limit: Int,
        rows: Int
    ) -> Batch {
        let last = cursor.map { RegisterKeys.key($0.number) }
        // A search for digits matches only a small share of the records, so examine more records per batch.
        let limit = query.text?.digits.isEmpty == false && query.asOf == nil ? max(1, min(rows, 2_500)) : limit
        let found = view.scan(prefix: RegisterKeys.numberPrefix(digits), after: last, limit: limit)
        var batch = Batch(rows: found.count)
        for entry in found {
            guard let number = RegisterKeys.number(entry.key) else { continue }
            let cursor = HoldingsCursor(number: number)
            batch.end = cursor
            guard query.text?.admits(number) ?? true, let record = Self.record(entry.accepted) else { continue }
            var candidate: Candidate = Candidate(cursor: cursor)
            candidate.record = record
            batch.candidates.append(candidate)
        }
        if found.count < limit { batch.end = nil }
        return batch
    }

    /// Merges a carrier's current numbers with the numbers that it held in the past.
    private func everHeld(
        _ view: any LocalView,
        _ ocn: OCN,
        _ digits: String,
        after cursor: HoldingsCursor?,
        limit: Int
    ) -> Batch {
        var batch = Batch()
        var all: Set<String> = []
        // If either the current or the past numbers reached the limit, that list may be incomplete. The merged list is
        // then complete only up to the last number read from the incomplete list.
        var bound: String?
        let present = { (ocn: OCN, digits: String) -> [UInt8] in
            query.release?.findsFreed == true
                ? RegistryIndex.holdings(of: ocn, in: .aging, digits: digits)
                : RegistryIndex.holdings(of: ocn, digits: digits)
        }
        for rows in [present, RegistryIndex.pastHoldings] {
            let prefix = rows(ocn, digits)
            let walk = view.index(prefix: prefix, from: cursor.map { rows(ocn, $0.number.digits + "/") } ?? prefix)
            var count = 0
            while let row = walk.row, count < limit {
                count += 1
                if let number = RegistryIndex.read(row)?.number {
                    if query.text?.admits(number) ?? true { all.insert(number.digits) }
                    if count == limit { bound = min(bound ?? number.digits, number.digits) }
                }
                walk.next()
            }
            batch.rows += count
        }
        for digits in all.sorted() where bound.map({ digits <= $0 }) ?? true {
            guard let number = TelephoneNumber(digits: digits) else { continue }
            batch.candidates.append(Candidate(cursor: HoldingsCursor(number: number)))
        }
        batch.end = bound.flatMap { TelephoneNumber(digits: $0) }.map { HoldingsCursor(number: $0) }
        return batch
    }
}

extension HoldingsSearch.Candidate {
    init(_ row: RegistryIndex.NumberRow) {
        self.init(cursor: HoldingsCursor(row), state: row.state, hasType: row.type != nil)
    }
}
