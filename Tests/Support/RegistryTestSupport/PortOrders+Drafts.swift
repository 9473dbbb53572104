import Numbering
import Registry

/// What a port-in of one carrier's numbers would do, or has done.
package struct OrderOutcome {
    package var order: Versioned<PortRecord>?
    package let numbers: [TelephoneNumber]
    package let obstacles: [TelephoneNumber: [Refusal]]
    package let losing: OCN?

    fileprivate init(_ plan: PortInPlan) throws(RequestFailure) {
        for group in plan.groups { _ = try group.outcome.get() }
        (numbers, obstacles, losing) = (plan.groups.flatMap(\.numbers), plan.obstacles, plan.groups.first?.losing)
    }
}

extension PortOrders {
    package func check(_ draft: PortOrderDraft, _ request: RegistryRequest) async throws(RequestFailure) -> OrderOutcome
    {
        try OrderOutcome(try await portIns.check(PortIn(draft), request))
    }

    /// Sends a port-in as the API does, and reads its order.
    package func place(_ draft: PortOrderDraft, _ request: RegistryRequest) async throws(RequestFailure) -> OrderOutcome
    {
        var plan = try await portIns.check(PortIn(draft), request)
        if plan.canBePlaced, draft.leavesOut || plan.obstacles.isEmpty { plan = try await portIns.place(plan, request) }
        var outcome = try OrderOutcome(plan)
        if case .placed(let order)? = plan.groups.first?.stage {
            outcome.order = Versioned(order, version: plan.groups[0].version)
            outcome.order?.isReplay = plan.isReplay
        }
        return outcome
    }
}
