import Numbering
import Replication
import Wire

/// The route feed, which route servers follow.
///
/// A reader that has no position in this node's replication log gets a snapshot: the node notes its position, and scans
/// the records. The reader then follows the log from that position, so a change made during the scan may
/// be delivered twice but is never missed.
extension Routes {
    /// How many sections of a snapshot are scanned at once. Each keeps a processor busy.
    private static let scanCount = 2

    /// How often a waiting request looks for changes.
    private static let pollInterval = Duration.milliseconds(20)

    /// Returns the page after a cursor, or `nil` if this node cannot serve the feed. If nothing has changed, it
    /// waits for a change for up to `timeout`.
    public func page(after cursor: RouteCursor, timeout: Duration, caller: Caller) async -> Answer<RoutePage?> {
        if let denial = records.denial(of: .readRoutes, caller: caller, resource: .common) { return .rejected(denial) }
        guard isReady else { return .done(nil, isReplay: false) }
        var cursor = relevantPart(of: cursor)
        // The end of a snapshot is news, even on an empty page.
        let deadline = ContinuousClock.now + (cursor.snapshot == nil ? timeout : .zero)
        var found = await read(&cursor, for: caller.ocn)
        while found.map({ $0.isEmpty && !$0.hasMore }) ?? true, ContinuousClock.now < deadline {
            guard (try? await Task.sleep(for: Self.pollInterval)) != nil else { break }
            found = await read(&cursor, for: caller.ocn)
        }
        // A page that skipped an unreadable record would leave the reader with a wrong route for good.
        guard var page = found, isReady else { return .done(nil, isReplay: false) }
        page.cursor = cursor.description
        page.asOf = records.now
        page.routesByBlock = routesByBlock
        page.isCurrent = records.readiness.isCurrent
        return .done(page, isReplay: false)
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

    /// Returns the next page and advances the cursor, or returns `nil` if a snapshot cannot begin yet.
    private func read(_ cursor: inout RouteCursor, for reader: OCN?) async -> RoutePage? {
        let status = records.status
        if let start = cursor.log.pending, let snapshot = cursor.snapshot {
            return await scan(snapshot, start, &cursor, for: reader)
        }
        if let position = cursor.log[status.store] {
            let feed = await records.registers.changes(after: position, limit: records.limits.routeChanges)
            // A store that is behind the cursor was restored from a copy, so its positions have new meanings.
            if position <= feed.head {
                return await follow(feed, after: position, of: status.store, &cursor, for: reader)
            }
            cursor = RouteCursor()
        }
        // The settled position can be ahead of this node's disk, where a scan would not see its changes yet.
        let start = status.settledThrough
        let stored = start == 0 ? 0 : await records.registers.changes(after: start - 1, limit: 1).next
        guard stored >= start else { return nil }
        return await scan(
            RouteSnapshot(),
            ChangeCursor.Pending(store: status.store, position: start),
            &cursor,
            for: reader
        )
    }

    /// Returns the next page of a snapshot that began at `start` in the log.
    private func scan(
        _ snapshot: RouteSnapshot,
        _ start: ChangeCursor.Pending,
        _ cursor: inout RouteCursor,
        for reader: OCN?
    ) async -> RoutePage {
        let (limit, newerData, registers) = (records.limits.routeSnapshotRecords, records.newerData, records.registers)
        var (page, snapshot) = (RoutePage(), snapshot)
        while page.isEmpty, !snapshot.sections.isEmpty {
            let scans = snapshot.sections.prefix(Self.scanCount).map { section in
                Task {
                    await registers.reading { view in
                        var builder = RoutePageBuilder(view, newerData, reader: reader)
                        return (rest: builder.add(section, limit: limit), page: builder.page)
                    }
                }
            }
            var unfinished: [RouteSnapshot.Rest] = []
            for scan in scans {
                let found = await scan.value
                page.append(found.page)
                if let rest = found.rest { unfinished.append(rest) }
            }
            snapshot.sections.replaceSubrange(..<scans.count, with: unfinished)
        }
        guard snapshot.sections.isEmpty else {
            (cursor.log.pending, cursor.snapshot, page.hasMore) = (start, snapshot, true)
            return page
        }
        // The last page includes the first changes. A request of their own would wait if there were none.
        (cursor.log, cursor.snapshot) = (cursor.log.at(start.position, of: start.store), nil)
        let changes = await read(&cursor, for: reader)
        if let changes { page.append(changes) }
        page.hasMore = changes?.hasMore ?? true
        return page
    }

    private func follow(
        _ feed: FeedPage,
        after position: UInt64,
        of store: StoreID,
        _ cursor: inout RouteCursor,
        for reader: OCN?
    ) async -> RoutePage {
        let (limit, newerData) = (records.limits.routeSnapshotRecords, records.newerData)
        var (page, next) = (RoutePage(), feed.next)
        if !feed.entries.isEmpty {
            (page, next) = await records.registers.reading { view in
                var builder = RoutePageBuilder(view, newerData, reader: reader)
                for entry in feed.entries {
                    builder.add(entry.register)
                    // One port order can add thousands of numbers.
                    if builder.page.numbers.count >= limit { return (builder.page, entry.position) }
                }
                return (builder.page, feed.next)
            }
        }
        page.hasMore = next < feed.next || feed.hasMore
        cursor.advance(from: position, to: next, in: feed, of: store)
        return page
    }
}
