import Numbering
import Replication
import Wire

/// The route feed, which route servers follow.
extension Routes {
    /// How often a waiting request looks for changes.
    private static let pollInterval = Duration.milliseconds(20)

    /// Returns the page after a cursor, or `nil` if this node cannot serve the feed. If nothing has changed, it
    /// waits for a change for up to `timeout`.
    package func page(after cursor: RouteCursor, timeout: Duration, caller: Caller) async throws(RequestFailure)
        -> RoutePage?
    {
        try records.authorize(.readRoutes, caller: caller, resource: .common)
        guard isReady else { return nil }
        var reader = RouteFeedReader(records: records, caller: caller, cursor: relevantPart(of: cursor))
        // The end of a snapshot is news, even on an empty page.
        let deadline = ContinuousClock.now + (reader.cursor.snapshot == nil ? timeout : .zero)
        var found = await reader.next()
        while found.map({ $0.isEmpty && !$0.hasMore }) ?? true, ContinuousClock.now < deadline {
            guard (try? await Task.sleep(for: Self.pollInterval)) != nil else { break }
            found = await reader.next()
        }
        // A page that skipped an unreadable record would leave the reader with a wrong route for good.
        guard var page = found, isReady else { return nil }
        page.cursor = reader.cursor.description
        page.asOf = records.now
        page.routesByBlock = routesByBlock
        let home = records.tables.policy.numbering.homePlan
        (page.homeCode, page.requiresCountryCode) = (home?.code, !home.has(.builtIn))
        page.isCurrent = records.readiness.isCurrent
        return page
    }

    /// Drops another node's unfinished work, and the positions of stores that are no longer in the cluster.
    private func relevantPart(of cursor: RouteCursor) -> RouteCursor {
        let status = records.status
        let stores = Set(status.membership.members.map(\.store) + [status.store])
        var cursor = cursor
        cursor.log = cursor.log.limited(to: stores)
        if cursor.log.pending?.store != status.store { (cursor.log.pending, cursor.snapshot) = (nil, nil) }
        return cursor
    }
}
