import Numbering

/// Says in advance what `RouteGuard` says to ports: before a PIN is tried, or an order binds any number.
///
/// All ports of a request share one, so that the records that they inherit routes from are read once. Nothing is read
/// for numbers that the gaining carrier has a default LRN for.
struct PortRouteCheck: Sendable {
    private let routes: Routes
    private let gaining: OCN
    private let isCurrent: Bool

    init(of numbers: [TelephoneNumber], to gaining: OCN, _ routes: Routes) async {
        (self.routes, self.gaining) = (routes, gaining)
        // The carrier may just have set its default at another node.
        let doubtful = routes.lackingDefault(numbers, at: routes.records.tables.ocn(gaining)?.record)
        isCurrent = doubtful.isEmpty ? true : await routes.refresh(routes.sources(of: doubtful, at: gaining))
    }

    /// The numbers must be among those that the check was made for, or have routes of their own.
    func unrouted(_ numbers: [TelephoneNumber], with routing: PortOrderRouting) throws(RequestFailure)
        -> [TelephoneNumber]
    {
        guard isCurrent else { throw routes.records.unreachable }
        return routes.unrouted(numbers, portedTo: gaining, with: routing)
    }

    func require(_ numbers: [TelephoneNumber], with routing: PortOrderRouting) throws(RequestFailure) {
        try refuse(RouteGuard.refusal(porting: try unrouted(numbers, with: routing), to: gaining))
    }
}
