import Numbering
import Paxos
import Replication
import Wire

/// Takes back what an all-or-nothing job has allocated, if it has lost a race after its check.
extension Jobs {
    /// Ends an all-or-nothing job of `count` numbers, given the results of all numbers that it has tried since `start`.
    func concluded(
        _ results: [JobReport.Result],
        count: Int,
        since start: Timestamp,
        _ verdict: JobVerdict,
        _ spec: JobSpec,
        _ request: RegistryRequest
    )
        async throws(RequestFailure) -> JobReport
    {
        let hits = results.filter { !$0.outcome.isRejected }
        guard !hits.isEmpty else { return JobReport(state: .notDone, results: results) }
        let isComplete = hits.count >= count
        // Only a refusal is a reason to take anything back.
        if isComplete, !hits.allSatisfy(\.isDone) {
            throw hits.allSatisfy { $0.outcome == .unavailable } ? .unavailable(.noQuorum) : .unknown
        }
        let isKept =
            (isComplete || hits.contains { isLongAllocated($0, before: start) })
            && !wasUndone(hits.map(\.number), request)
        guard try await verdict.propose(isKept ? .kept : .undone) == .undone else {
            return JobReport(state: .done, results: isComplete ? hits : results)
        }
        let outcomes = await rollBack(
            hits.map(\.number),
            of: spec,
            notBefore: earliestUndone(attemptedAt: start),
            request
        )
        return JobReport(
            state: .undone,
            results: results.map { .init(number: $0.number, outcome: outcomes[$0.number] ?? $0.outcome) }
        )
    }

    /// Reports on a job that has succeeded, without writing. Returns `nil` if none of its numbers remembers it.
    func replay(_ spec: JobSpec, _ list: [TelephoneNumber], _ request: RegistryRequest) async throws(RequestFailure)
        -> JobReport?
    {
        let results = try await deciding(spec, list, request) { items in
            await decide(items.map { Item(number: $0.number, command: $0.command.refusing { _, _ in .notAssigned }) })
        }
        guard results.allSatisfy({ $0.isDone || $0.outcome.isRejected }) else { throw .unknown }
        return results.contains(where: \.isDone) ? JobReport(state: .done, results: results) : nil
    }

    /// An attempt can take back what every record is sure to remember, and its own allocations however long they took.
    private func earliestUndone(attemptedAt start: Timestamp) -> Timestamp {
        min(start, records.now.adding(milliseconds: -RequestRing.retention))
    }

    /// Whether an attempt of long ago allocated this number. The job's numbers may be in service, and one that has left
    /// since may have forgotten the request and so look lost.
    func isLongAllocated(_ result: JobReport.Result, before start: Timestamp) -> Bool {
        guard result.isDone, let known = records.local(RegisterKeys.key(result.number), as: NumberRecord.self)?.record
        else { return false }
        return known.createdAt < earliestUndone(attemptedAt: start) && known.state != .available
    }

    /// Whether the local replica shows a rollback. An earlier release stores no verdict before it takes numbers back.
    private func wasUndone(_ list: [TelephoneNumber], _ request: RegistryRequest) -> Bool {
        let undo = UndoAllocation(
            context: records.context(request),
            notBefore: .latest,
            gusi: records.identifiers.gusi()
        )
        return list.contains { number in
            if case .repeated = undo.decide(current: records.local(RegisterKeys.key(number))?.record, version: 0) {
                true
            } else {
                false
            }
        }
    }

    /// Frees the numbers and refunds their quota. Those that stay as they are have no outcome.
    func rollBack(
        _ list: [TelephoneNumber],
        of spec: JobSpec,
        notBefore earliest: Timestamp,
        _ request: RegistryRequest
    )
        async -> [TelephoneNumber: JobReport.Outcome]
    {
        let context = records.context(request)
        let undos = list.map { _ in
            UndoAllocation(context: context, notBefore: earliest, gusi: records.identifiers.gusi())
        }
        // Ask a quorum, because this node may have taken over a job before it received the job's allocations.
        let trial = await records.dryRun(
            zip(list, undos).map { Command(key: RegisterKeys.key($0), decide: $1.decide) },
            isPreempting: true
        )
        var outcomes: [TelephoneNumber: JobReport.Outcome] = [:]
        var ready: [(number: TelephoneNumber, command: Command<NumberRecord>)] = []
        for (index, number) in list.enumerated() where trial[index].refusal == nil {
            outcomes[number] = .unknown
            guard let entry = trial[index].value else { continue }
            var undo = undos[index]
            if !entry.isReplay, let version = undo.allocatedVersion(of: entry.record), version > 1 {
                let earlier = await records.registers.version(version - 1, of: RegisterKeys.key(number))
                undo.former = earlier.flatMap { NumberRecord(content: $0.content) }
                // The missing version may be a reservation.
                guard undo.former != nil else { continue }
            }
            ready.append((number, Command(key: RegisterKeys.key(number), decide: undo.decide)))
        }
        var facts: [BlockPrefix: CodeFacts] = [:]
        var refund = 0
        for (number, answer) in zip(ready.map(\.number), await records.run(ready.map(\.command))) {
            if answer.refusal != nil { outcomes[number] = nil }
            guard let entry = answer.value else { continue }
            outcomes[number] = .released
            let isCounted = numbers.usesQuota(numbers.facts(about: number, knowing: &facts), request.caller)
            if isCounted, !entry.isReplay, entry.record.state == .available { refund += 1 }
        }
        if let ocn = spec.ocn ?? request.caller.ocn { await numbers.refund(refund, to: ocn) }
        return outcomes
    }
}
