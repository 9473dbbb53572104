import Numbering

/// Says in advance what `RouteGuard` says to ports: before a PIN is tried, or an order binds any number.
///
/// All ports of a request share one, so that the records that they inherit routes from are read once.
struct PortRouteCheck: Sendable {
    private let routes: Routes
    private let gaining: OCN
    private let isRequired: Bool
    private let isCurrent: Bool

    init(of numbers: [TelephoneNumber], to gaining: OCN, _ routes: Routes) async {
        let isRequired = !numbers.isEmpty && RouteGuard(routes.records).isRouteRequired
        (self.routes, self.gaining, self.isRequired) = (routes, gaining, isRequired)
        // The carrier may just have set its default at another node.
        isCurrent = isRequired ? await routes.refresh(routes.sources(of: numbers, at: gaining)) : false
    }

    /// The numbers must be among those that the check was made for.
    func refusal(of numbers: [TelephoneNumber], with routing: @autoclosure () -> PortOrderRouting) -> Refusal? {
        guard isRequired else { return nil }
        guard isCurrent else { return RouteGuard.unlisted }
        return RouteGuard.refusal(porting: routes.unrouted(numbers, portedTo: gaining, with: routing()), to: gaining)
    }
}
