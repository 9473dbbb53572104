import Numbering
import Wire

/// A number's public directory entry: its carrier, assignment date and state. It has no subscriber data.
public struct DirectoryEntry: Hashable, Sendable {
    public let number: TelephoneNumber
    public let ocn: OCN
    public let company: String?
    public let state: NumberState
    /// When the carrier obtained the number, either by a port or from the registry.
    public let since: Timestamp
    public let changedAt: Timestamp
}

/// Answers public WHOIS and RDAP queries from this node's local replica. Queries are rate-limited per client address to
/// prevent bulk copying of the registry.
public final class NumberDirectory: Sendable {
    let records: Records
    let routes: Routes
    private let limiter = RateLimiter()

    init(records: Records, routes: Routes) {
        self.records = records
        self.routes = routes
    }

    /// Whether this node's replica can serve queries.
    public var isReady: Bool { routes.isReady }

    /// Returns a number's entry. `address` is the client address for rate limiting, if any.
    package func entry(of number: TelephoneNumber, from address: String?) throws(RequestFailure) -> DirectoryEntry {
        if let until = limiter.refuse(address ?? "", records.limits.directoryPerAddress, at: records.now) {
            throw .rejected(.rateLimited(until: until))
        }
        let now = records.now
        guard let record = routes.portOrderBook.localNumber(RegisterKeys.key(number), at: now),
            let ocn = routes.route(of: number).ocn
        else {
            throw records.newerData.isFound ? .unreadable : .rejected(.notAssigned)
        }
        return DirectoryEntry(
            number: number,
            ocn: ocn,
            company: records.tables.company(of: ocn),
            state: record.effectiveState(at: now),
            since: record.carrierSince,
            changedAt: record.updatedAt
        )
    }
}
