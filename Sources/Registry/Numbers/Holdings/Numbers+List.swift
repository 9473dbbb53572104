import Numbering
import Paxos
import Replication
import Wire

extension Numbers {
    /// Lists held numbers from the local replica, sorted by digits. Searches for an indexed word sort by word first.
    ///
    /// Filters that match few numbers produce short pages rather than slow responses, because each request examines a
    /// bounded number of rows and records and then returns a cursor.
    package func list(
        _ query: HoldingsQuery,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Versioned<NumberRecord>, HoldingsCursor> {
        var query = query
        try refuse(await refusalOfSearch(&query, caller: caller))
        let now = records.now
        let instant = query.asOf ?? now
        var page = Page<Versioned<NumberRecord>, HoldingsCursor>(items: [], next: nil, asOf: instant)
        guard let digits = query.digits else { return page }
        let search = HoldingsSearch(query: query, source: HoldingsSource(query, digits: digits))
        let limit = max(1, min(query.limit, records.limits.pageSize))
        var budget = HoldingsBudget(records.limits, for: query)
        var last = query.after
        var isFirstBatch = true
        while true {
            // Fetch one extra result to find out whether the list ends here. If an earlier batch had records filtered
            // out, fetch a larger batch, because more will probably be filtered out.
            let wanted = max(limit - page.items.count + 1, isFirstBatch ? 0 : 64)
            isFirstBatch = false
            if query.lacksRoute { last = await skipRouted(after: last, query, budget: &budget.records) }
            let batch = await records.registers.reading { [last, rows = budget.rows] view in
                search.next(in: view, after: last, limit: wanted, rows: rows)
            }
            for candidate in batch.candidates {
                guard page.items.count < limit, budget.hasRecords else {
                    page.next = last
                    return page
                }
                last = candidate.cursor
                var stood: Versioned<NumberRecord>? = candidate.record
                if let time = query.asOf, stood?.record.updatedAt ?? .latest > time {
                    stood = try? await standing(at: time, of: RegisterKeys.key(candidate.cursor.number))
                }
                guard let found = stood, query.admits(found.record, at: instant),
                    digits.isEmpty || found.record.number.digits.hasPrefix(digits),
                    isFirst(candidate, found.record, search.source),
                    !query.lacksRoute || routes.lacksRoute(found.record)
                else {
                    budget.records -= 1
                    continue
                }
                page.items.append(found)
            }
            guard let end = batch.end else { return page }
            last = end
            budget.rows -= batch.rows
            guard budget.hasRows else {
                page.next = last
                return page
            }
        }
    }

    /// How many numbers an export should list at a time.
    ///
    /// A step should be short, because a thread with a lookup to answer may wait for a processor until it ends. But a
    /// search of several carriers has much to do at the start of each step.
    package func exportStep(for query: HoldingsQuery, caller: Caller) -> Int {
        let isPlain = caller.enforcedBoundary == nil && query.carriers == nil && query.text == nil && query.tag == nil
        return (query.ocn ?? caller.ocn) != nil || isPlain ? 128 : records.limits.pageSize
    }

    /// Checks a query as `refusalOfListing` does, and replaces a customer's reference with the customer's ID.
    func refusalOfSearch(_ query: inout HoldingsQuery, caller: Caller) async -> Refusal? {
        if let refusal = refusalOfListing(&query, caller: caller) { return refusal }
        if query.release != nil {
            let requesters = await releasers(for: caller, at: query.ocn)
            query.release?.requesters = requesters
            query.state = query.state ?? .aging
        }
        do throws(FieldError) {
            if query.custom != nil {
                let fields = await records.customFields.latest(for: caller)
                try query.custom?.resolve(among: fields, for: caller)
            }
            if let refusal = refusalOfSealedFilter(query, caller) { return refusal }
            guard case .reference? = query.customer, let name = query.customer else { return nil }
            query.customer = .id(try await customers.id(of: name, at: query.ocn))
            return nil
        } catch {
            return .field(error)
        }
    }

    /// Refuses a filter on values that this node can't read. A search of all carriers must cover the caller's own.
    private func refusalOfSealedFilter(_ query: HoldingsQuery, _ caller: Caller) -> Refusal? {
        guard query.tag != nil || query.reference != nil || query.custom?.isSealable == true else {
            return records.refusal(ofFinding: query.customer, at: query.ocn)
        }
        var covered = query
        if covered.carriers == nil { covered.limit(toCompanyOf: caller) }
        let carriers: [OCN] = query.ocn.map { [$0] } ?? covered.carriers?.sorted() ?? []
        return carriers.compactMap(records.refusalOfPrivateData).first
    }

    /// Returns whose releases a caller can name: its own, the carrier's, and those of the carriers that it has bought.
    private func releasers(for caller: Caller, at ocn: OCN?) async -> Set<Requester> {
        guard let ocn else { return [Requester(caller)] }
        let mergers = await CarrierMergers(records: records).known()
        let sellers = Set(mergers.map(\.scope.source)).filter { mergers.buyers(of: [$0]).contains(ocn) }
        return Set(sellers.union([ocn]).map { Requester(value: UInt64($0.packed)) } + [Requester(caller)])
    }

    /// Returns the reason the caller cannot list these numbers, or `nil` if the caller can. A query without a carrier
    /// defaults to the caller's carrier.
    func refusalOfListing(_ query: inout HoldingsQuery, caller: Caller) -> Refusal? {
        query.ocn = query.ocn ?? caller.ocn
        query.hidden = caller.enforcedBoundary?.otherCarriers ?? []
        if let tag = query.tag, !TagEdit.isTag(tag) {
            let rule = "must be one tag of 1 to 40 letters, digits, '.', '_', ':' or '-'"
            return .field(FieldError(field: "tag", value: tag, rule: rule))
        }
        if query.lacksRoute, query.asOf != nil {
            return .field(FieldError(field: "route", value: "", rule: "can't be used for a time in the past"))
        }
        if caller.role == .customer { return refusalOfOwnListing(&query, caller) }
        if let denial = records.denial(of: .listHoldings, caller: caller, resource: .init(ocn: query.ocn)) {
            return denial
        }
        guard query.customer == nil || caller.isCarrier(query.ocn) else {
            return Self.carriersFilter(NumberField.customer.name)
        }
        guard query.reference == nil || caller.isCarrier(query.ocn) else {
            return Self.carriersFilter(NumberField.reference.name)
        }
        return nil
    }

    private static func carriersFilter(_ name: String) -> Refusal {
        let rule = "can be used as a filter only by the carrier that holds the numbers"
        return .field(FieldError(field: name, value: "", rule: rule))
    }

    /// Returns the reason a customer cannot list these numbers. Customers see only their own numbers, without
    /// carrier-only fields.
    private func refusalOfOwnListing(_ query: inout HoldingsQuery, _ caller: Caller) -> Refusal? {
        if let denial = records.denial(of: .listOwnNumbers, caller: caller, resource: .init(customer: caller.customer))
        {
            return denial
        }
        let own = caller.customer.map { CustomerName.id($0) }
        guard query.ocn == caller.ocn, query.customer == nil || query.customer == own else { return .notHolder }
        guard query.reference == nil else { return Self.carriersFilter(NumberField.reference.name) }
        guard query.tag == nil else { return Self.carriersFilter("tag") }
        query.customer = own
        query.findsTags = false
        return nil
    }

    /// Whether the given word is the first of the number's words that match the search. A number appears in the index
    /// once for each matching word, and only the first appearance is listed.
    private func isFirst(
        _ candidate: HoldingsSearch.Candidate,
        _ record: NumberRecord,
        _ source: HoldingsSource
    ) -> Bool {
        guard case .words(_, let key) = source else { return true }
        return SearchWords.words(of: NumberListing(record)).first { $0.starts(with: key) } == candidate.cursor.word
    }
}

/// The amount of work that one page may still do.
private struct HoldingsBudget {
    var rows: Int
    /// The number of records that the filters may still reject before the page ends.
    var records: Int

    init(_ limits: RegistryLimits, for query: HoldingsQuery) {
        rows = limits.examinedRows
        // Past versions are more expensive to examine than current versions because they are read from the history.
        records = query.asOf == nil ? query.examinedRecords(limits) : limits.examinedHistories
    }

    var hasRows: Bool { rows > 0 }
    var hasRecords: Bool { records > 0 }
}
