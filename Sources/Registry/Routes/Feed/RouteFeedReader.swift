import Numbering
import Replication
import Wire

/// Reads the pages of the route feed that follow a cursor.
///
/// A cursor that has no position in this node's replication log gets a snapshot: the node notes its position, and scans
/// the records. The cursor then follows the log from that position, so a change made during the scan may be delivered
/// twice but is never missed.
struct RouteFeedReader {
    let records: Records
    /// The owner of the route server that gets the pages.
    let caller: Caller
    var cursor: RouteCursor

    /// Returns the next page and advances the cursor, or returns `nil` if a snapshot cannot begin yet.
    mutating func next() async -> RoutePage? {
        let status = records.status
        if let start = cursor.log.pending, let snapshot = cursor.snapshot { return await scan(snapshot, from: start) }
        if let position = cursor.log[status.store] {
            let feed = await records.stored.changes(after: position, limit: records.limits.routeChanges)
            // A store that is behind the cursor was restored from a copy, so its positions have new meanings.
            if position <= feed.head { return await follow(feed, after: position, of: status.store) }
            cursor = RouteCursor()
        }
        // The settled position can be ahead of this node's disk, where a scan would not see its changes yet.
        let start = status.settledThrough
        let stored = start == 0 ? 0 : await records.stored.changes(after: start - 1, limit: 1).next
        guard stored >= start else { return nil }
        return await scan(RouteSnapshot(), from: ChangeCursor.Pending(store: status.store, position: start))
    }

    /// Returns the next page of a snapshot that began at `start` in the log.
    private mutating func scan(_ snapshot: RouteSnapshot, from start: ChangeCursor.Pending) async -> RoutePage {
        var (page, snapshot) = (RoutePage(), snapshot)
        while page.isEmpty, !snapshot.sections.isEmpty {
            // All sections advance together, so that none is left to finish on one processor.
            let limit = max(1, records.limits.routePageRecords / snapshot.sections.count)
            let scans = snapshot.sections.map { section in
                Task { [self] in await build { $0.add(section, limit: limit) } }
            }
            snapshot.sections = []
            for scan in scans {
                let (found, rest) = await scan.value
                page.append(found)
                if let rest { snapshot.sections.append(rest) }
            }
        }
        guard snapshot.sections.isEmpty else {
            (cursor.log.pending, cursor.snapshot, page.hasMore) = (start, snapshot, true)
            return page
        }
        // The last page includes the first changes. A request of their own would wait if there were none.
        (cursor.log, cursor.snapshot) = (cursor.log.at(start.position, of: start.store), nil)
        let changes = await next()
        if let changes { page.append(changes) }
        page.hasMore = changes?.hasMore ?? true
        return page
    }

    private mutating func follow(_ feed: FeedPage, after position: UInt64, of store: StoreID) async -> RoutePage {
        let limit = records.limits.routePageRecords
        var (page, next) = (RoutePage(), feed.next)
        if !feed.entries.isEmpty {
            (page, next) = await build { builder in
                for entry in feed.entries {
                    builder.add(entry.register)
                    // The next entry can be a port order that fills the other half.
                    if builder.page.numbers.count >= limit / 2 { return entry.position }
                }
                return feed.next
            }
        }
        page.hasMore = next < feed.next || feed.hasMore
        cursor.advance(from: position, to: next, in: feed, of: store)
        return page
    }

    private func build<Result: Sendable>(
        _ fill: @escaping @Sendable (inout RoutePageBuilder) -> Result
    ) async -> (RoutePage, Result) {
        await records.stored.reading { [newerData = records.newerData, caller] view in
            var builder = RoutePageBuilder(view, newerData, reader: caller)
            let result = fill(&builder)
            return (builder.page, result)
        }
    }
}
