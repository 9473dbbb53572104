import Numbering
import Replication
import Wire

/// Checks the routing that numbers get at the instant of their port.
extension Ports {
    /// The numbers of a pending port that have no route yet.
    package func unrouted(_ shown: ShownPort) -> [TelephoneNumber] {
        guard let record = shown.number?.record else { return shown.port.map(routes.unrouted(in:)) ?? [] }
        // The dry run of an approval hides the port's routing from the losing carrier.
        let isHidden = records.isDryRun && record.provenance.operation == .approvePort
        let stored = isHidden ? records.local(RegisterKeys.key(record.number), as: NumberRecord.self)?.record : nil
        return routes.lacksRoute(afterPortOf: stored ?? record) ? [record.number] : []
    }

    /// Returns the changes of a new port, ready for its command.
    func prepared(
        _ changes: PortRouting.Changes,
        of number: TelephoneNumber,
        to gaining: OCN,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> PortRouting.Changes {
        guard !changes.isEmpty else { return changes }
        let isRetry = records.isRetry(request, on: number)
        return try await prepared(.init(common: changes), for: [number], to: gaining, isRetry: isRetry, request.caller)
            .common
    }

    /// Returns changes that are ready for a command. A retry gets its first response even if its customer is gone, so
    /// its changes are passed on as they are. `ported` are the numbers, if they are known.
    func prepared(
        _ changes: PortOrderRouting.Changes,
        for ported: [TelephoneNumber],
        to gaining: OCN,
        isRetry: Bool,
        _ caller: Caller
    ) async throws(RequestFailure) -> PortOrderRouting.Changes {
        guard changes != .none, !isRetry else { return changes }
        // The command refuses any other caller.
        guard caller.mayRoutePort(to: gaining) else { return changes }
        let common = changes.common.routingNumber
        let routed = Dictionary(grouping: ported) { changes.numbers[$0]?.routingNumber ?? common }
        for lrn in changes.routingNumbers {
            guard let rule = await routes.rule(for: lrn, at: gaining, routing: ported.first) else { continue }
            let refusal =
                rule.refusal(for: gaining, in: (ported.first ?? lrn).callingCode)
                ?? routed[lrn]?.lazy.compactMap { rule.refusal(for: gaining, routing: $0) }.first
            try refuse(refusal)
        }
        return try await requesting { try await numbers.customers.naming(changes, at: gaining, for: caller) }
    }
}

extension PortRecord {
    /// The maximum size of a new order's record, which leaves room for later changes.
    static let byteLimit = 48 << 10

    /// Refuses a routing that makes the record too large, unless it takes no more room than `former` did.
    func refusalOfRouting(replacing former: PortOrderRouting, limit: Int = byteLimit) -> Refusal? {
        let size = content(over: nil).count
        var before = self
        before.routing = former
        guard size > limit, size > before.content(over: nil).count else { return nil }
        let rule =
            "has too many different values for one order, which would take \((size + 1_023) >> 10) KiB and can have "
            + "\(limit >> 10); split the numbers into several orders with the same due date"
        return .field(FieldError(field: "numberRouting", value: "", rule: rule))
    }
}
