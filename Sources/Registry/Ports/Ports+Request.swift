import Numbering
import Replication
import Wire

/// A request to port one number on its own.
package struct SinglePort: Sendable {
    let number: TelephoneNumber
    let pin: PINText?
    let details: PortDetails
    let routing: PortRouting.Changes
    let list: Identifier?

    package init(
        _ number: TelephoneNumber,
        pin: PINText?,
        details: PortDetails = .none,
        routing: PortRouting.Changes,
        list: Identifier? = nil
    ) {
        (self.number, self.pin, self.details, self.routing, self.list) = (number, pin, details, routing, list)
    }
}

extension Ports {
    /// Requests ports of different numbers together. Each succeeds or fails on its own.
    package func request(
        _ list: [SinglePort],
        to gaining: OCN,
        isSimple: Bool,
        limit: WrongPINLimit? = nil,
        _ request: RegistryRequest
    ) async -> [Answer<Versioned<NumberRecord>>] {
        let denials = list.compactMap { denial(ofPorting: $0.number, to: gaining, request.caller) }
        guard denials.count < list.count else { return denials.map { .failure(.rejected($0)) } }
        // The carrier may just have changed whether it takes ports from subscribers.
        let doubtful = request.caller.role.isServed ? [RegisterKeys.key(gaining)] : records.grounds(against: gaining)
        return await records.deciding(confirming: doubtful) {
            let bare = list.filter {
                $0.pin != nil && !PortOrderRouting(common: $0.routing.applied(to: .none)).routes($0.number)
            }
            let check = await PortRouteCheck(of: bare.map(\.number), to: gaining, routes)
            let prepared = await list.concurrentMap { single in
                await Answer.of { try await self.attempt(single, to: gaining, isSimple: isSimple, check, request) }
            }
            var run = PortRun(prepared.compactMap(\.value), to: gaining, limit: limit, self, request)
            var finished = await run.finish()[...]
            return prepared.map { attempt in attempt.flatMap { _ in finished.removeFirst() } }
        }
    }

    private func denial(ofPorting number: TelephoneNumber, to gaining: OCN, _ caller: Caller) -> Refusal? {
        // The command uses the number's record to check whether the number belongs to the customer.
        let resource = AuthorizationTable.Resource(ocn: gaining, number: number, customer: caller.customer)
        return records.denial(of: .requestPort, caller: caller, resource: resource)
    }

    /// Checks what must be in order before a PIN is tried.
    private func attempt(
        _ single: SinglePort,
        to gaining: OCN,
        isSimple: Bool,
        _ check: PortRouteCheck,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> PortRun.Attempt {
        let (number, routing) = (single.number, single.routing)
        try refuse(denial(ofPorting: number, to: gaining, request.caller))
        var port = try await command(porting: number, to: gaining, isSimple: isSimple, single.details, routing, request)
        port.list = single.list
        guard let pin = single.pin else {
            port.unregistered = numbers.unregistered(number, for: request.caller)
            return .init(port, pin: nil)
        }
        if port.gainingRecord == nil { throw .rejected(.ocnUnknown(gaining)) }
        if !records.isRetry(request, on: number) {
            try check.require([number], with: .init(common: routing.applied(to: .none)))
        }
        return .init(port, pin: pin)
    }
}
