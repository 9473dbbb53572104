import Numbering
import Wire

/// Orders for a run of consecutive numbers.
///
/// The order's plan lists the runs that it has tried to allocate. A run is given up before the next one is added, so a
/// retry continues with the last.
extension Orders {
    /// Allocates the first available run, or the next one if another caller takes one of its numbers first.
    func orderRun(
        _ order: Order,
        _ query: AvailableQuery,
        count: Int,
        _ request: RegistryRequest
    ) async throws(OrderError) -> OrderReport {
        var query = query
        let ocn = try holder(order, request)
        (query.ocn, query.limit) = (ocn, count)
        if let error = query.flaw { throw .refused(.field(error)) }
        // Picking a run ignores problems that would affect every number, such as an unknown customer.
        _ = try await items(order, [], request)
        if order.isDryRun {
            let run = await checkedRun(order, query, besides: [], request)
            guard !run.isEmpty else { throw Self.noRun(of: count) }
            return try await carryOut(order, run, request)
        }
        var digest = RequestDigest()
        digest.combine("\(ocn) \(count) \(query.place) \(query.pattern) consecutive")
        var plan = OrderPlan(digest: digest.value, numbers: [])
        var failure: OrderReport?
        for round in 0..<Self.pickingRounds {
            let tried = plan.numbers
            plan = try await extend(plan, isFirst: round == 0, request, part: 0) { [query] in
                await checkedRun(order, query, besides: Set(tried), request)
            }
            guard plan.numbers.count > tried.count else { break }
            let run = Array(plan.numbers.suffix(count))
            let results = await decide(try await items(order, run, request))
            let isLost = results.contains(where: \.outcome.isRejected) && !results.contains(where: isLongAllocated)
            guard isLost || wasGivenUp(run, request) else {
                // A number with an unknown outcome may be allocated, so the run is kept for a retry to complete.
                guard results.allSatisfy({ $0.outcome.isDone || $0.outcome.isRejected }) else { throw .unknown }
                return OrderReport(state: .done, results: results)
            }
            for result in results {
                if case .rejected(.requestIDReused(let operation)) = result.outcome {
                    throw .refused(.requestIDReused(operation))
                }
            }
            let undone = await undone(results, request)
            failure = OrderReport(state: results.contains(where: \.isDone) ? .undone : .notDone, results: undone)
            guard undone.allSatisfy(\.outcome.allowsAnotherRun) else { break }
        }
        guard let failure else { throw Self.noRun(of: count) }
        return failure
    }

    /// Whether an attempt of long ago allocated this number. Its run may be in service, and a number that has left the
    /// run since may have forgotten the request and so look lost. Such a run is never given up.
    private func isLongAllocated(_ result: OrderReport.Result) -> Bool {
        let known = records.local(RegisterKeys.key(result.number), as: NumberRecord.self)
        guard result.outcome.isDone, let since = known?.record.createdAt else { return false }
        return since.adding(milliseconds: RequestRing.retention) < records.now
    }

    /// Picks a run and checks it with a quorum. Giving up a run leaves its numbers aging, so a run that only looks
    /// available in the local replica must not be tried.
    private func checkedRun(
        _ order: Order,
        _ query: AvailableQuery,
        besides tried: Set<TelephoneNumber>,
        _ request: RegistryRequest
    ) async -> [TelephoneNumber] {
        var excluded = tried
        for _ in 0..<Self.pickingRounds {
            let run = await pick(query, count: query.limit, besides: excluded)
            await inform(about: order, run, request)
            guard let items = try? await items(order, run, request) else { break }
            let lost = await dryRun(of: items).filter(\.outcome.isLost)
            if lost.isEmpty { return run }
            excluded.formUnion(lost.map(\.number))
        }
        return []
    }

    private static func noRun(of count: Int) -> OrderError {
        let rule = "is more numbers in a row than the search found. Order fewer numbers, or widen the search"
        return .refused(.field(FieldError(field: "count", value: "\(count)", rule: rule)))
    }
}

extension OrderReport.Outcome {
    /// Whether an allocation failed because someone else got the number first.
    fileprivate var isLost: Bool {
        switch self {
        case .rejected(.taken), .rejected(.reserved), .rejected(.aging), .rejected(.state), .rejected(.blockHeldBy):
            true
        default: false
        }
    }

    /// Whether the order certainly doesn't hold the number, for a reason that another run need not share.
    fileprivate var allowsAnotherRun: Bool {
        if case .released = self { true } else { isLost }
    }
}
