import Numbering
import Paxos
import Wire

/// Takes back what an all-or-nothing order has allocated, if it has lost a race after its check.
extension Orders {
    /// Ends an all-or-nothing order of `count` numbers, given the results of all numbers that it has tried.
    func concluded(_ results: [OrderReport.Result], count: Int, _ order: Order, _ request: RegistryRequest)
        async throws(OrderError) -> OrderReport
    {
        let hits = results.filter { !$0.outcome.isRejected }
        if hits.count >= count, !wasRolledBack(hits.map(\.number), request) {
            // This may be the retry of an order that succeeded, so only a refusal is a reason to take anything back.
            guard hits.allSatisfy(\.isDone) || hits.allSatisfy({ $0.outcome == .unavailable }) else { throw .unknown }
            return OrderReport(state: .done, results: hits)
        }
        guard !hits.contains(where: isLongAllocated) else { return OrderReport(state: .done, results: results) }
        let outcomes = await rollBack(hits.map(\.number), of: order, notBefore: earliestRetried, request)
        return OrderReport(
            state: hits.isEmpty ? .notDone : .undone,
            results: results.map { .init(number: $0.number, outcome: outcomes[$0.number] ?? $0.outcome) }
        )
    }

    /// Since when every record is sure to remember a request.
    private var earliestRetried: Timestamp { records.now.adding(milliseconds: -RequestRing.retention) }

    /// Whether an attempt of long ago allocated this number. The order's numbers may be in service, and one that has left
    /// since may have forgotten the request and so look lost.
    func isLongAllocated(_ result: OrderReport.Result) -> Bool {
        guard result.isDone, let known = records.local(RegisterKeys.key(result.number), as: NumberRecord.self)?.record
        else { return false }
        return known.createdAt < earliestRetried && known.state != .available
    }

    /// Whether an earlier attempt took any of the numbers back. Their allocations still count as done in a retry.
    private func wasRolledBack(_ ordered: [TelephoneNumber], _ request: RegistryRequest) -> Bool {
        let undo = UndoAllocation(
            context: records.context(request),
            notBefore: .latest,
            gusi: records.identifiers.gusi()
        )
        return ordered.contains { number in
            let known = records.local(RegisterKeys.key(number), as: NumberRecord.self)
            return if case .repeated = undo.decide(current: known?.record, version: known?.version ?? 0) { true } else {
                false
            }
        }
    }

    /// Frees the numbers and refunds their quota. Those that stay as they are have no outcome.
    func rollBack(_ list: [TelephoneNumber], of order: Order, notBefore earliest: Timestamp, _ request: RegistryRequest)
        async -> [TelephoneNumber: OrderReport.Outcome]
    {
        let context = records.context(request)
        var undos = list.map { _ in
            UndoAllocation(context: context, notBefore: earliest, gusi: records.identifiers.gusi())
        }
        var commands: [Command<NumberRecord>] {
            zip(list, undos).map { Command(key: RegisterKeys.key($0), decide: $1.decide) }
        }
        // Ask a quorum, because this node may have taken over a job before it received the job's allocations.
        for case (let index, .done(let record?, isReplay: false)) in await records.dryRun(commands).enumerated() {
            guard let version = undos[index].allocatedVersion(of: record), version > 1 else { continue }
            let earlier = await records.registers.history(RegisterKeys.key(record.number), version - 1...version - 1)
            undos[index].former = earlier.first.flatMap { NumberRecord(content: $0.content) }
        }

        var outcomes: [TelephoneNumber: OrderReport.Outcome] = [:]
        var facts: [BlockPrefix: CodeFacts] = [:]
        var refund = 0
        for (number, answer) in zip(list, await records.run(commands)) where answer.refusal == nil {
            outcomes[number] = .unknown
            guard case .done(let entry, let isReplay) = answer else { continue }
            outcomes[number] = .released
            let isCounted = numbers.usesQuota(numbers.facts(about: number, knowing: &facts), request.caller)
            if isCounted, !isReplay, entry.record.state == .available { refund += 1 }
        }
        if let ocn = order.ocn ?? request.caller.ocn { await numbers.refund(refund, to: ocn) }
        return outcomes
    }
}
