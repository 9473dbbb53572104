import Numbering
import Replication
import Wire

/// Answers routing queries from this node's local replica, without a quorum read. Switches query before each call.
public final class Routes: Sendable {
    /// The routing information that a switch needs for a number.
    public struct Entry: Hashable, Sendable {
        public let route: NumberRoute
        /// The number's other reachability entries. The list is empty if the number is unassigned or suspended.
        package let reachability: [ReachabilityEntry]
        public let type: LineType?
    }

    let records: Records
    let portOrderBook: PortOrderBook
    /// See `NumberingPolicy.routesByBlock`.
    var routesByBlock: Bool { records.tables.policy.routesByBlock }

    init(records: Records, portOrderBook: PortOrderBook) {
        self.records = records
        self.portOrderBook = portOrderBook
    }

    /// Whether this node's replica can serve queries. Check it after the lookups, which may find unreadable data.
    public var isReady: Bool { problem == nil }

    /// Why this node's replica can't serve queries, or `nil` if it can: it has caught up with a peer since it started,
    /// and its store has lost no data. A node that is partitioned later keeps answering.
    public var problem: String? {
        let catchingUp = "this node is still catching up"
        guard records.tables.isLoadedForCalls else { return catchingUp }
        let status = records.status
        if let problem = records.lastingProblem(status) { return problem }
        return status.standing == .voting && status.wasNearPeer ? nil : catchingUp
    }

    /// Returns the reason the caller cannot query this number, or `nil` if it can. `caller` is `nil` for the public.
    package func denial(of number: TelephoneNumber, caller: Caller?) -> Refusal? {
        records.denial(of: .showNumber, caller: caller, resource: .init(number: number))
    }

    /// Whether a caller gets the SIP addresses that switches get.
    package func showsAddresses(to caller: Caller?) -> Bool {
        caller != nil && records.denial(of: .readRoutes, caller: caller, resource: .common) == nil
    }

    /// Returns a number's route. Takes a few microseconds.
    public func route(of number: TelephoneNumber) -> NumberRoute { entry(of: number).route }

    /// Returns the route of a number whose record was just read.
    package func route(of record: NumberRecord) -> NumberRoute {
        route(of: record.number, record: record, at: records.now)
    }

    /// Returns a number's route and reachability entries.
    public func entry(of number: TelephoneNumber) -> Entry {
        let now = records.now
        // A port that is due takes effect here even if no node has recorded its completion yet.
        let record = portOrderBook.localNumber(RegisterKeys.key(number), at: now)
        let route = route(of: number, record: record, at: now)
        guard let record, route.ocn != nil else { return Entry(route: route, reachability: [], type: nil) }
        return Entry(route: route, reachability: record.servedReachability, type: record.type)
    }

    func route(of number: TelephoneNumber, record: NumberRecord?, at now: Timestamp) -> NumberRoute {
        let (blocks, own) = (blocks(around: number), record.flatMap { OwnRoute($0.settled(at: now)) })
        let plan = records.tables.policy.planWithKinds(of: number)
        var route = NumberRoute(of: number, own: own, blocks: blocks, plan: plan, routesByBlock: routesByBlock) {
            records.tables.ocn($0)?.record
        }
        route.findRoutingPrefix { records.tables.policy.plan(code: $0)?.routingForms ?? [] }
        return route
    }

    /// Returns the blocks that say who holds a number, followed by former blocks that keep an LRN.
    func blocks(around number: TelephoneNumber) -> [BlockListing] {
        records.tables.blocks.routing(number) { records.localForRouting(RegisterKeys.key($0), as: BlockRecord.self) }
    }
}
