import Numbering
import Paxos
import Replication
import Synchronization

/// Jobs whose numbers the registry picks. The job's plan lists them, so that a retry continues with the same ones.
extension Jobs {
    /// The most rounds for replacing refused numbers, unless `mayRaceAgain` allows more.
    private static let pickingRounds = 5
    /// How often a job searches again because another one has just picked the same numbers.
    private static let pickingRaces: Int = 32
    /// The maximum number of search pages that one job reads.
    private static let pickingPages = 1_000

    func allocateMatching(
        _ spec: JobSpec,
        _ query: AvailableQuery,
        count: Int,
        _ request: RegistryRequest,
        part: Int = 0
    )
        async throws(RequestFailure) -> JobReport
    {
        var query = query
        let ocn = try holder(spec, request)
        query.ocn = ocn
        var trial: [JobReport.Result] = []
        var own: [TelephoneNumber] = []
        defer { picks.withLock { $0.subtract(own) } }
        let planned = knownPlan(request, part: part)?.numbers ?? []
        if spec.isDryRun || spec.isAllOrNothing && planned.isEmpty {
            trial = try await checkedPick(spec, query, count: count, noting: &own, request)
        }
        let isRefused = spec.isAllOrNothing && trial.count(where: \.isDone) < count
        let unplaced = JobReport(state: .notDone, results: isRefused ? trial.map(\.skipped) : trial.withoutReplaced)
        guard !spec.isDryRun else { return unplaced }
        // No plan is stored for a job with a problem that affects every number, such as an unknown customer.
        _ = try await changes(of: spec, planned, request)

        var digest = RequestDigest()
        digest.combine("\(ocn) \(count) \(query.place) \(query.pattern)")
        var plan = JobPlan(digest: digest.value, numbers: [])
        var results: [JobReport.Result] = []
        let start = records.now
        for round in 0..<Self.pickingRaces {
            // Numbers with an unknown outcome may have been allocated, so they are not replaced.
            let missing = count - results.count { !$0.outcome.isLost }
            guard missing > 0, !results.contains(where: { isLongAllocated($0, before: start) }) else { break }
            guard round < Self.pickingRounds || mayRaceAgain(for: missing, after: results) else { break }
            plan = try await extend(plan, request, part: part) { [query, plan] in
                guard round == 0, spec.isAllOrNothing else {
                    return await pickApart(query, count: missing, besides: Set(plan.numbers), noting: &own)
                }
                return isRefused ? [] : trial.map(\.number)
            }
            guard plan.numbers.count > results.count else { break }
            results += try await allocate(Array(plan.numbers[results.count...]), for: spec, request)
        }
        if isRefused, plan.numbers.isEmpty { return unplaced }
        // A shorter plan is that of an earlier job with the same key, which was content with fewer numbers.
        guard spec.isAllOrNothing, plan.numbers.count >= count else {
            return JobReport(state: .done, results: results.withoutReplaced)
        }
        return try await concluded(
            results,
            count: count,
            since: start,
            JobVerdict(on: [], request, in: records),
            spec,
            request
        )
    }

    /// Jobs at other nodes pick the same numbers, and can win many times in a row.
    private func mayRaceAgain(for missing: Int, after results: [JobReport.Result]) -> Bool {
        let lost = results.filter(\.outcome.isLost).suffix(missing)
        return lost.contains { if case .rejected(.taken) = $0.outcome { true } else { false } }
            && results.count + missing <= Self.pickingRounds * records.limits.orderSize
    }

    /// Allocates the first available run, or the next one if another caller takes one of its numbers first. A run is given
    /// up before the next one is added to the plan, so a retry continues with the last.
    func allocateRun(_ spec: JobSpec, _ query: AvailableQuery, count: Int, _ request: RegistryRequest)
        async throws(RequestFailure) -> JobReport
    {
        var query = query
        let ocn = try holder(spec, request)
        (query.ocn, query.limit) = (ocn, count)
        if let error = query.flaw { throw .rejected(.field(error)) }

        var digest = RequestDigest()
        digest.combine("\(ocn) \(count) \(query.place) \(query.pattern) consecutive")
        var plan = JobPlan(digest: digest.value, numbers: [])
        var report: JobReport?
        var own: [TelephoneNumber] = []
        defer { picks.withLock { $0.subtract(own) } }
        for _ in 0..<Self.pickingRounds {
            let tried = plan.numbers
            let isPlanned = !spec.isDryRun && knownPlan(request, part: 0)?.numbers.count ?? 0 > tried.count
            let trial =
                isPlanned
                ? [] : try await checkedPick(spec, query, count: count, besides: Set(tried), noting: &own, request)
            let isPossible = trial.allSatisfy(\.isDone)
            if report == nil, !trial.isEmpty {
                report = JobReport(state: .notDone, results: isPossible ? trial : trial.map(\.skipped))
            }
            guard !spec.isDryRun else { break }
            plan = try await extend(plan, request, part: 0) { isPossible ? trial.map(\.number) : [] }
            guard plan.numbers.count > tried.count else { break }

            let start = records.now
            let results = try await allocate(Array(plan.numbers.suffix(count)), for: spec, request)
            let verdict = JobVerdict(on: results.map(\.number), request, in: records)
            let end = try await concluded(results, count: count, since: start, verdict, spec, request)
            guard end.results.allSatisfy({ $0.outcome == .released || $0.outcome.isLost }) else { return end }
            report = end
        }
        guard let report else {
            let rule = "is more numbers in a row than the search found. Order fewer numbers, or widen the search"
            throw .invalid("count", value: "\(count)", rule: rule)
        }
        return report
    }

    private func allocate(_ picked: [TelephoneNumber], for spec: JobSpec, _ request: RegistryRequest)
        async throws(RequestFailure) -> [JobReport.Result]
    {
        let results = try await deciding(spec, picked, request, decide)
        // Reusing a request ID with different fields must not allocate a second set of numbers.
        for case .rejected(.requestIDReused(let operation)) in results.map(\.outcome) {
            throw .rejected(.requestIDReused(operation))
        }
        return results
    }

    /// Picks numbers and checks them with a quorum, replacing those that only look available in the local replica.
    private func checkedPick(
        _ spec: JobSpec,
        _ query: AvailableQuery,
        count: Int,
        besides tried: Set<TelephoneNumber> = [],
        noting own: inout [TelephoneNumber],
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> [JobReport.Result] {
        var (excluded, trial) = (tried, [JobReport.Result]())
        for _ in 0..<Self.pickingRounds {
            // Each round picks all numbers again.
            picks.withLock { $0.subtract(own) }
            own = []
            let picked =
                spec.isDryRun
                ? await pick(query, count: count, besides: excluded)
                : await pickApart(query, count: count, besides: excluded, noting: &own)
            trial = try await deciding(spec, picked, request) { await dryRun(of: $0) }
            let lost = trial.filter(\.outcome.isLost)
            if lost.isEmpty { break }
            excluded.formUnion(lost.map(\.number))
        }
        return trial
    }

    /// Avoids the numbers of this node's other jobs, because jobs that run together would all pick the same ones.
    private func pickApart(
        _ query: AvailableQuery,
        count: Int,
        besides excluded: Set<TelephoneNumber>,
        noting own: inout [TelephoneNumber]
    ) async -> [TelephoneNumber] {
        var found: [TelephoneNumber] = []
        for _ in 0..<Self.pickingRaces where found.count < count {
            let more = await pick(query, count: count - found.count) { [self] number in
                excluded.contains(number) || picks.withLock { $0.contains(number) }
            }
            let won = picks.withLock { picks -> [TelephoneNumber] in
                // A part of a run is of no use.
                if query.isConsecutive, !picks.isDisjoint(with: more) { return [] }
                return more.filter { picks.insert($0).inserted }
            }
            found += won
            own += won
            if won.count == more.count { break }
        }
        guard found.count < count, picks.withLock({ $0.count }) > own.count else { return found }
        // The other jobs may fail, or be attempts of this one.
        return found + (await pick(query, count: count - found.count, besides: excluded.union(found)))
    }

    func pick(
        _ query: AvailableQuery,
        count: Int,
        besides excluded: Set<TelephoneNumber>
    ) async -> [TelephoneNumber] {
        await pick(query, count: count) { excluded.contains($0) }
    }

    private func pick(
        _ query: AvailableQuery,
        count: Int,
        unless isExcluded: @escaping @Sendable (TelephoneNumber) -> Bool
    ) async -> [TelephoneNumber] {
        var query = query
        var found: [TelephoneNumber] = []
        // A search returns a cursor when its work budget runs out, but a job must keep searching.
        for _ in 0..<Self.pickingPages {
            var search = AvailableSearch(freeNumbers, query: query, now: records.now, limit: count - found.count)
            search.isExcluded = isExcluded
            await search.run()
            found += search.found
            query.cursor = search.next
            guard found.count < count, query.cursor != nil else { break }
        }
        return found
    }

    /// Returns the plan of a job or of one of its parts, from the local replica.
    func knownPlan(_ request: RegistryRequest, part: Int) -> JobPlan? {
        records.registers.local(planKey(request, part: part)).flatMap { JobPlan(content: $0.version.content) }
    }

    /// Returns the record key of a job's plan. The parts of a job use a record key derived from the caller stored in
    /// the job. Plans written by earlier releases also use a per-caller record key. All other plans use the record key
    /// that all of the carrier's callers share.
    private func planKey(_ request: RegistryRequest, part: Int) -> RegisterKey {
        let own = JobPlan.key(request, part: part)
        return part > 0 || records.registers.local(own) != nil ? own : JobPlan.sharedKey(request)
    }

    /// Adds numbers to a job's plan. If an earlier attempt of the request already extended the plan, the numbers
    /// from that attempt are kept.
    private func extend(
        _ plan: JobPlan,

        _ request: RegistryRequest,
        part: Int,
        picking: () async -> [TelephoneNumber]
    ) async throws(RequestFailure) -> JobPlan {
        let key = planKey(request, part: part)
        var longer = plan
        if knownPlan(request, part: part).map({ $0.numbers.count <= plan.numbers.count }) ?? true {
            longer.add(await picking())
        }
        let content = longer == plan ? nil : longer.content
        let length = plan.numbers.count
        let version: Version?
        do throws(RequestFailure) {
            version = try await records.update(key) { base in
                guard let base else { return length == 0 ? content : nil }
                return JobPlan(content: base.content)?.numbers.count == length ? content : nil
            }.version
        } catch {
            throw error.ofJob
        }
        guard let version else { return plan }
        guard let chosen = JobPlan(content: version.content) else { throw .unavailable(.noQuorum) }
        guard chosen.digest == plan.digest else { throw .rejected(.requestIDReused(.allocateNumber)) }
        return chosen
    }
}

extension JobReport.Outcome {
    /// Whether an allocation failed for a reason that another number need not share.
    fileprivate var isLost: Bool {
        guard case .rejected(let refusal) = self else { return false }
        return switch refusal {
        case .poolLimit, .field, .denied, .ocnUnknown, .ocnInactive, .requestIDReused, .upgradeNeeded, .sealed: false
        default: true
        }
    }
}

extension [JobReport.Result] {
    /// The caller didn't choose the numbers, so their refusals matter only if it gets none.
    fileprivate var withoutReplaced: Self {
        allSatisfy(\.outcome.isRejected) ? self : filter { !$0.outcome.isRejected }
    }
}
