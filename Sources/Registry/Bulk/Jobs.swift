import Algorithms
import Numbering
import Paxos
import Replication
import Synchronization

/// Runs jobs on many numbers, while the client waits or in the background, and imports lists of numbers.
///
/// The API and the command call these jobs orders. In the registry, an order is always a port order.
public final class Jobs: Sendable {
    let records: Records
    let numbers: Numbers
    let freeNumbers: FreeNumbers
    package let scheduler: Scheduler
    let notesInFlight = Atomic(0)
    /// The numbers that jobs at this node have picked and are allocating.
    let picks: Mutex<Set<TelephoneNumber>> = Mutex([])

    init(records: Records, numbers: Numbers, freeNumbers: FreeNumbers, scheduler: Scheduler) {
        self.records = records
        self.numbers = numbers
        self.freeNumbers = freeNumbers
        self.scheduler = scheduler
    }

    /// Runs a job synchronously.
    ///
    /// Each number is decided independently, so some can succeed while others fail. A retry with the same request ID
    /// returns the same result, because each number's record stores the request ID.
    package func place(_ spec: JobSpec, _ request: RegistryRequest) async throws(RequestFailure) -> JobReport {
        if let error = spec.flaw { throw .rejected(.field(error)) }
        let start: Timestamp = records.now
        var report = try await run(spec.limited(toCompanyOf: request.caller), request.asJob(since: start))
        report.startedAt = start
        if spec.isDryRun || records.isDryRun {
            report.carriers = carriers(changedIn: report.results, by: request.caller)
            ChangePreview.current?.add(remarks: sentences(naming: report.carriers, to: request.caller))
        }
        return report
    }

    private func run(_ spec: JobSpec, _ request: RegistryRequest) async throws(RequestFailure) -> JobReport {
        switch spec.selection {
        case .numbers(let numbers):
            return try await carryOut(spec, numbers.isAscending ? numbers : numbers.uniqued(on: \.self), request)
        case .range(let first, let count):
            try check(count)
            var numbers: [TelephoneNumber] = []
            for offset in 0..<count {
                guard let number = first.advanced(by: offset) else { break }
                numbers.append(number)
            }
            return try await carryOut(spec, numbers, request)
        case .block(let block):
            if block.isRange { try check(block.size) }
            let range = block.numbers
            let numbers = (range.lowerBound.value...range.upperBound.value).compactMap { TelephoneNumber(value: $0) }
            return try await carryOut(spec, numbers, request)
        case .holdings, .job:
            throw .invalid("job", rule: "must be true when selecting numbers by filter")
        case .matching(let query, let count) where query.isConsecutive:
            return try await allocateRun(spec, query, count: count, request)
        case .matching(let query, let count):
            try check(count)
            return try await allocateMatching(spec, query, count: count, request)
        }
    }

    /// The most numbers that `place` works on for a job.
    package func weight(of spec: JobSpec) -> Int { min(spec.selection.count ?? 0, records.limits.orderSize) }

    private func check(_ count: Int) throws(RequestFailure) {
        guard count <= records.limits.orderSize else { throw .tooLarge(count: count, limit: records.limits.orderSize) }
    }

    /// Returns the carrier that takes the numbers, if the caller may act for it.
    func holder(_ spec: JobSpec, _ request: RegistryRequest) throws(RequestFailure) -> OCN {
        guard let ocn = spec.ocn ?? request.caller.ocn else { throw .rejected(.field(.missingOCN)) }
        try records.authorize(spec.operation.permission, caller: request.caller, resource: .init(ocn: ocn))
        return ocn
    }

    // MARK: - Given numbers

    private func carryOut(
        _ spec: JobSpec,
        _ numbers: [TelephoneNumber],
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> JobReport {
        try check(numbers.count)
        let verdict =
            spec.isAllOrNothing && spec.operation.isTaking ? JobVerdict(on: numbers, request, in: records) : nil

        if spec.isDryRun || spec.isAllOrNothing {
            var tried = spec
            tried.isDryRun = true
            let trial = try await deciding(tried, numbers, request) { await dryRun(of: $0) }
            let isRefused = spec.isAllOrNothing && !trial.allSatisfy(\.outcome.isDone)
            if isRefused {
                ChangePreview.current?.discard()
                RouteWatch.current?.discard()
            }
            if spec.isDryRun { return JobReport(state: .notDone, results: trial) }
            // An earlier attempt that passed the check may have allocated some of the numbers.
            let state = try await verdict?.propose(isRefused ? nil : .open)
            if isRefused, state == .kept, let report = try await replay(spec, numbers, request) { return report }
            if isRefused, state == nil || state == .kept {
                return JobReport(state: .notDone, results: trial.map(\.skipped))
            }
        }
        let start = records.now
        let results = try await deciding(spec, numbers, request, decide)
        guard let verdict else { return JobReport(state: .done, results: results) }
        return try await concluded(results, count: numbers.count, since: start, verdict, spec, request)
    }

    func decide(_ items: [Item]) async -> [JobReport.Result] {
        let items = await counted(items)
        let open = items.filter { $0.earlyOutcome == nil }
        var decided = await self.numbers.results(
            of: open.map(\.command),
            on: open.map(\.number),
            exit: open.first?.exit
        )
        .makeIterator()
        let results = items.map { item in
            JobReport.Result(number: item.number, outcome: item.earlyOutcome ?? decided.next()?.outcome ?? .unknown)
        }
        await giveBack(items, results)
        return results
    }

    static func outcome(_ answer: BulkAnswer<NumberRecord>) -> JobReport.Outcome {
        switch answer {
        case .written(let version): .done(version: version)
        case .other(.success(let entry)): .done(version: entry.version)
        case .other(.failure(.rejected(let refusal))): .rejected(refusal)
        case .other(.failure(.unknown)): .unknown
        case .other(.failure): .unavailable
        }
    }

    /// `spent` is how much of the open pool quota the job's earlier numbers would use.
    func dryRun(of items: [Item], spent: Int = 0) async -> [JobReport.Result] {
        let items = await counted(items, inTrialAfter: spent)
        let open = items.filter { $0.earlyOutcome == nil }
        var answers = await records.dryRun(open.map(\.command)).makeIterator()
        let results = items.map { item in
            let outcome: JobReport.Outcome
            if let early = item.earlyOutcome {
                outcome = early
            } else {
                switch answers.next() {
                case .success(let entry):
                    return JobReport.Result(
                        number: item.number,
                        outcome: .done(version: 0),
                        carrier: entry.record.ocn
                    )
                case .failure(.rejected(let refusal)): outcome = .rejected(refusal)
                case .failure, nil: outcome = .unavailable
                }
            }
            return JobReport.Result(number: item.number, outcome: outcome)
        }
        guard let exit = items.first?.exit else { return results }
        return await exit.dryRun(blockedIn: results)
    }
}
