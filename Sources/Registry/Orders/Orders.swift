import Numbering
import Paxos
import Replication
import Synchronization

/// Handles bulk orders, which run synchronously or as jobs, and also handles imports of number lists.
public final class Orders: Sendable {
    let records: Records
    let numbers: Numbers
    let freeNumbers: FreeNumbers
    package let scheduler: Scheduler
    let notesInFlight = Atomic(0)

    init(records: Records, numbers: Numbers, freeNumbers: FreeNumbers, scheduler: Scheduler) {
        self.records = records
        self.numbers = numbers
        self.freeNumbers = freeNumbers
        self.scheduler = scheduler
    }

    /// Runs an order synchronously.
    ///
    /// Each number is decided independently, so some can succeed while others fail. A retry with the same request ID
    /// returns the same result, because each number's record stores the request ID.
    public func place(_ order: Order, _ request: RegistryRequest) async throws(OrderError) -> OrderReport {
        if let error = order.flaw { throw .refused(.field(error)) }
        let generation = records.inFlight.enter()
        defer { records.inFlight.leave(generation) }
        switch order.selection {
        case .numbers(let numbers):
            return try await carryOut(order, Self.withoutDuplicates(numbers), request)
        case .range(let first, let count):
            try check(count)
            var numbers: [TelephoneNumber] = []
            for offset in 0..<count {
                guard let number = first.advanced(by: offset) else { break }
                numbers.append(number)
            }
            return try await carryOut(order, numbers, request)
        case .block(let block):
            if !block.isNorthAmerican { try check(block.size) }
            let range = block.numbers
            let numbers = (range.lowerBound.value...range.upperBound.value).compactMap { TelephoneNumber(value: $0) }
            return try await carryOut(order, numbers, request)
        case .holdings:
            throw .refused(
                .field(FieldError(field: "job", value: "", rule: "must be true when selecting numbers by filter"))
            )
        case .matching(let query, let count) where query.isConsecutive:
            return try await orderRun(order, query, count: count, request)
        case .matching(let query, let count):
            try check(count)
            return try await orderMatching(order, query, count: count, request)
        }
    }

    private func check(_ count: Int) throws(OrderError) {
        guard count <= records.limits.orderSize else { throw .tooLarge(count: count, limit: records.limits.orderSize) }
    }

    private static func withoutDuplicates(_ numbers: [TelephoneNumber]) -> [TelephoneNumber] {
        if zip(numbers, numbers.dropFirst()).allSatisfy({ $0 < $1 }) { return numbers }
        var seen = Set<TelephoneNumber>(minimumCapacity: numbers.count)
        return numbers.filter { seen.insert($0).inserted }
    }

    /// Returns the carrier that an allocation is for, if the caller may allocate to it.
    func holder(_ order: Order, _ request: RegistryRequest) throws(OrderError) -> OCN {
        guard let ocn = order.ocn ?? request.caller.ocn else { throw .refused(.field(.missingOCN)) }
        if let denial = records.denial(of: .allocateNumber, caller: request.caller, resource: .init(ocn: ocn)) {
            throw .refused(denial)
        }
        return ocn
    }

    // MARK: - Given numbers

    func carryOut(
        _ order: Order,
        _ numbers: [TelephoneNumber],
        _ request: RegistryRequest
    ) async throws(OrderError) -> OrderReport {
        try check(numbers.count)
        await inform(about: order, numbers, request)
        let items = try await items(order, numbers, request)
        if order.isDryRun || order.isAllOrNothing {
            let trial = await dryRun(of: items)
            let isRefused = order.isAllOrNothing && !trial.allSatisfy(\.outcome.isDone)
            if isRefused { ChangePreview.current?.discard() }
            if order.isDryRun { return OrderReport(state: .notDone, results: trial) }
            if isRefused { return OrderReport(state: .notDone, results: trial.map(\.skipped)) }
        }
        let results = await decide(items)
        guard order.isAllOrNothing, order.operation == .allocate,
            !results.allSatisfy(\.outcome.isDone) || wasGivenUp(numbers, request)
        else {
            return OrderReport(state: .done, results: results)
        }
        return OrderReport(state: .undone, results: await undone(results, request))
    }

    func decide(_ items: [Item]) async -> [OrderReport.Result] {
        let items = await counted(items)
        let open = items.filter { $0.earlyOutcome == nil }
        var decided = await self.numbers.results(
            of: open.map(\.command),
            on: open.map(\.number),
            exit: open.first?.exit
        )
        .makeIterator()
        let results = items.map { item in
            OrderReport.Result(number: item.number, outcome: item.earlyOutcome ?? decided.next()?.outcome ?? .unknown)
        }
        await giveBack(items, results)
        return results
    }

    static func outcome(_ answer: BulkAnswer<NumberRecord>) -> OrderReport.Outcome {
        switch answer {
        case .written(let version): .done(version: version)
        case .other(.done(let entry, _)): .done(version: entry.version)
        case .other(.rejected(let refusal)): .rejected(refusal)
        case .other(.unknown): .unknown
        case .other(.unavailable), .other(.unreadable): .unavailable
        }
    }

    func dryRun(of items: [Item]) async -> [OrderReport.Result] {
        let open = items.filter { $0.refusal == nil }
        var answers = await records.dryRun(open.map(\.command)).makeIterator()
        let results = items.map { item in
            let outcome: OrderReport.Outcome
            if let refusal = item.refusal {
                outcome = .rejected(refusal)
            } else {
                switch answers.next() {
                case .done: outcome = .done(version: 0)
                case .rejected(let refusal): outcome = .rejected(refusal)
                case .unknown, .unavailable, .unreadable, nil: outcome = .unavailable
                }
            }
            return OrderReport.Result(number: item.number, outcome: outcome)
        }
        guard let exit = items.first?.exit else { return results }
        return await exit.dryRun(blockedIn: results)
    }

    /// Releases the numbers that an order allocated. Like any other released numbers, these numbers then enter the
    /// aging period.
    func undone(_ results: [OrderReport.Result], _ request: RegistryRequest) async -> [OrderReport.Result] {
        let context = rollbackContext(request)
        let done = results.filter(\.outcome.isDone)
        let answers = await records.run(done.map { numbers.releaseCommand($0.number, context: context) })
        var released: Set<TelephoneNumber> = []
        for (result, answer) in zip(done, answers) {
            if case .done = answer { released.insert(result.number) }
        }
        return results.map { result in
            guard result.outcome.isDone else { return result }
            return .init(number: result.number, outcome: released.contains(result.number) ? .released : .unknown)
        }
    }

    func rollbackContext(_ request: RegistryRequest) -> CommandContext {
        var request = request
        // A request ID can identify only one change to a record, so the rollback needs its own ID.
        request.id = RequestID(request.id.text.prefix(RequestID.maximumLength - 5) + ".undo") ?? request.id
        request.expectedVersion = nil
        return records.context(request)
    }

    // MARK: - Numbers that the registry picks

    /// The maximum number of rounds for replacing numbers that other callers allocated first.
    static let pickingRounds = 5
    /// The maximum number of search pages that one order reads.
    private static let pickingPages = 1_000

    func orderMatching(
        _ order: Order,
        _ query: AvailableQuery,
        count: Int,
        _ request: RegistryRequest,
        part: Int = 0
    ) async throws(OrderError) -> OrderReport {
        let ocn = try holder(order, request)
        var query = query
        query.ocn = ocn
        if order.isDryRun {
            let picked = await pick(query, count: count, besides: [])
            var list = order
            list.selection = .numbers(picked)
            return try await carryOut(list, picked, request)
        }
        var digest = RequestDigest()
        digest.combine("\(ocn) \(count) \(query.place) \(query.pattern)")
        var results: [TelephoneNumber: OrderReport.Outcome] = [:]
        var plan = OrderPlan(digest: digest.value, numbers: [])
        for round in 0..<Self.pickingRounds {
            // Numbers with an unknown outcome may have been allocated, so they are not replaced.
            let missing = count - results.values.count { !$0.isRejected }
            let isFirst = round == 0
            guard missing > 0 || isFirst else { break }
            let before = plan.numbers.count
            plan = try await extend(plan, isFirst: isFirst, request, part: part) { [query, plan] in
                await pick(query, count: missing, besides: Set(plan.numbers))
            }
            guard plan.numbers.count > before else { break }
            let added = Array(plan.numbers[before...])
            for result in await decide(try await items(order, added, request)) {
                // Reusing a request ID with different fields must not allocate a second set of numbers.
                if case .rejected(.requestIDReused(let operation)) = result.outcome {
                    throw .refused(.requestIDReused(operation))
                }
                results[result.number] = result.outcome
            }
        }
        let all = plan.numbers.compactMap { number in
            results[number].map { OrderReport.Result(number: number, outcome: $0) }
        }
        let hits = all.filter { !$0.outcome.isRejected }
        guard order.isAllOrNothing,
            hits.count < count || !hits.allSatisfy(\.outcome.isDone) || wasGivenUp(plan.numbers, request)
        else {
            // Numbers that other callers allocated first have been replaced, so report the failures for those numbers
            // only if no allocation succeeded.
            return OrderReport(state: .done, results: hits.isEmpty ? all : hits)
        }
        return OrderReport(state: .undone, results: await undone(all, request))
    }

    /// Whether an earlier attempt released any of the numbers. Those allocations still count as done in a retry, and the
    /// number that was lost may be available again.
    func wasGivenUp(_ ordered: [TelephoneNumber], _ request: RegistryRequest) -> Bool {
        let context = rollbackContext(request)
        return ordered.contains { number in
            let release = numbers.releaseCommand(number, context: context)
            let known = records.local(release.key, as: NumberRecord.self)
            if case .repeated = release.decide(known?.record, known?.version ?? 0) { return true }
            return false
        }
    }

    func pick(
        _ query: AvailableQuery,
        count: Int,
        besides excluded: Set<TelephoneNumber>
    ) async -> [TelephoneNumber] {
        var query = query
        var found: [TelephoneNumber] = []
        // A search returns a cursor when its work budget runs out, but an order must keep searching.
        for _ in 0..<Self.pickingPages {
            var search = AvailableSearch(freeNumbers, query: query, now: records.now, limit: count - found.count)
            search.excluded = excluded
            await search.run()
            found += search.found
            query.cursor = search.next
            guard found.count < count, query.cursor != nil else { break }
        }
        return found
    }

    /// Returns the plan of an order or of one of its parts, from the local replica.
    func knownPlan(_ request: RegistryRequest, part: Int) -> OrderPlan? {
        records.registers.local(planKey(request, part: part)).flatMap { OrderPlan(content: $0.version.content) }
    }

    /// Returns the record key of an order's plan. The parts of a job use a record key derived from the caller stored in
    /// the job. Plans written by earlier releases also use a per-caller record key. All other plans use the record key
    /// that all of the carrier's callers share.
    private func planKey(_ request: RegistryRequest, part: Int) -> RegisterKey {
        let own = OrderPlan.key(request, part: part)
        return part > 0 || records.registers.local(own) != nil ? own : OrderPlan.sharedKey(request)
    }

    /// Adds numbers to an order's plan. If an earlier attempt of the request already extended the plan, the numbers
    /// from that attempt are kept.
    func extend(
        _ plan: OrderPlan,
        isFirst: Bool,
        _ request: RegistryRequest,
        part: Int,
        picking: () async -> [TelephoneNumber]
    ) async throws(OrderError) -> OrderPlan {
        let key = planKey(request, part: part)
        var longer = plan
        if knownPlan(request, part: part).map({ $0.numbers.count <= plan.numbers.count }) ?? true {
            longer.numbers += await picking()
        }
        let content = longer.content
        let length = plan.numbers.count
        let change = Change(remembered: nil) { base in
            guard let base else { return isFirst ? content : nil }
            guard let current = OrderPlan(content: base.content), current.numbers.count == length else { return nil }
            return content
        }
        switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)):
            guard let chosen = OrderPlan(content: accepted.version.content) else { throw .unavailable }
            guard chosen.digest == plan.digest else { throw .refused(.requestIDReused(.allocateNumber)) }
            return chosen
        case .unchanged(nil), .unknown: throw .unknown
        case .refused: throw .unavailable
        }
    }
}

extension OrderReport.Outcome {
    var isDone: Bool {
        if case .done = self { true } else { false }
    }

    var isRejected: Bool {
        if case .rejected = self { true } else { false }
    }
}

extension OrderReport.Result {
    /// The result to report for a number when the order could not be filled completely.
    fileprivate var skipped: OrderReport.Result {
        outcome.isDone ? .init(number: number, outcome: .skipped) : self
    }
}
