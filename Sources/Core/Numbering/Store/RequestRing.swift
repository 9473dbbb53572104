/// A request as a record stores it: its ID, its requester, and a digest of its content.
///
/// Two clients that act for the same requester, such as a carrier, can choose the same ID for different requests. The
/// digest distinguishes such a collision from a retry, so that neither client receives the other's result.
package struct RequestMark: Hashable, Sendable {
    package var id: RequestID
    /// The `RequestDigest` of the request's operation, its parameters, and the party that it was made for.
    package var digest: UInt32
    package var requester: Requester

    package init(id: RequestID, digest: UInt32, requester: Requester = .unknown) {
        self.id = id
        self.digest = digest
        self.requester = requester
    }

    /// Whether this request has the given ID and came from the given requester. Each requester has its own set of
    /// request IDs.
    func has(_ id: RequestID, of requester: Requester) -> Bool {
        self.id == id && self.requester.matches(requester)
    }
}

/// The most recent requests that changed a record, oldest first. The list keeps at least the last 8 requests, and up to
/// 64 if they were made in the last few minutes.
///
/// A retry that is found in the list gets its original result instead of running again. Retry detection is reliable
/// because a request is not forgotten while its client may still retry it; see `crowdedUntil(_:at:)`.
///
/// Node clocks may differ by any amount, so a node compares its clock only with the times of the entries that it added
/// itself. When a node finds that an entry it added has expired, the node also drops all earlier entries.
///
/// Requests that only record an attempt (see `Provenance.trailingAttempts`) use only spare capacity. An unauthenticated
/// attacker therefore cannot fill the list or evict a real change from it.
///
/// See rule 27 of `docs/internals/PROTOCOL.md`.
package struct RequestRing: Hashable, Sendable {
    /// The number of requests that are kept regardless of age.
    package static let capacity = 8
    /// The maximum number of requests kept.
    package static let maximumCount = 64
    /// The minimum time that a request is remembered if there is room, in milliseconds (10 minutes).
    package static let retention: Int64 = 600_000

    /// One request that took effect.
    package struct Entry: Hashable, Sendable {
        package var request: RequestMark
        package var operation: Operation
        /// The version of the record that the request produced, starting at 1.
        package var version: UInt64
        /// The time of the request, by the clock of `node`. The timestamp in the version's provenance may be later than
        /// this time.
        package var time: Timestamp
        /// The proposing node, or 0 if it is unknown.
        package var node: UInt16
        /// Whether the request only recorded an attempt, such as a wrong password or PIN.
        package var isAttempt: Bool

        package init(
            request: RequestMark,
            operation: Operation,
            version: UInt64,
            time: Timestamp,
            node: UInt16,
            isAttempt: Bool = false
        ) {
            self.request = request
            self.operation = operation
            self.version = version
            self.time = time
            self.node = node
            self.isAttempt = isAttempt
        }
    }

    /// Up to `maximumCount` entries, oldest first.
    package private(set) var entries: [Entry]

    /// Creates a list from the last `maximumCount` elements of `entries`.
    package init(_ entries: [Entry] = []) {
        self.entries = Array(entries.suffix(Self.maximumCount))
    }

    /// Adds a request, and drops entries that are too old or exceed the capacity.
    package mutating func append(_ entry: Entry) {
        let old = oldCount(at: entry.node, entry.time)
        entries.append(entry)
        guard entries.count > Self.capacity else { return }
        let changes = entries.indices.filter { !entries[$0].isAttempt }
        entries.removeFirst(min(old, changes.suffix(Self.capacity).first ?? 0))
        guard entries.count > Self.maximumCount || entries.count(where: \.isAttempt) > Self.capacity else { return }
        if let attempt = entries.firstIndex(where: \.isAttempt) {
            entries.remove(at: attempt)
            return
        }
        // The busiest requester makes room. The list stays full for as long as the evicted request may be retried.
        let most = largestShare
        let index = entries.firstIndex { share(of: $0.request.requester) == most } ?? 0
        let evicted = entries.remove(at: index)
        for earlier in 0..<index { (entries[earlier].time, entries[earlier].node) = (evicted.time, evicted.node) }
    }

    private func share(of requester: Requester) -> Int { entries.count { $0.request.requester.matches(requester) } }
    private var largestShare: Int { entries.map { share(of: $0.request.requester) }.max() ?? 0 }

    /// Whether a full list may have evicted one of a requester's entries. No other requester has to wait for room.
    func mayHaveForgotten(_ requester: Requester) -> Bool { share(of: requester) + 1 >= largestShare }

    /// Marks a requester's entries as belonging to a former requester, so that a later requester with the same identity
    /// cannot replay them.
    mutating func disown(_ requester: Requester) {
        for index in entries.indices where entries[index].request.requester == requester {
            entries[index].request.requester = .former
        }
    }

    /// Returns how many leading entries are older than `retention`, judging only by this node's own clock.
    private func oldCount(at node: UInt16, _ now: Timestamp) -> Int {
        let last = entries.lastIndex { $0.node == node && $0.time.adding(milliseconds: Self.retention) <= now }
        return last.map { $0 + 1 } ?? 0
    }

    /// Returns a requester's request with this ID, if it is still remembered. The requester `.unknown` matches a
    /// request from any requester.
    package func entry(for id: RequestID, of requester: Requester = .unknown) -> Entry? {
        entries.last { $0.request.has(id, of: requester) }
    }

    /// Checks whether adding a request would evict one that may still be retried.
    ///
    /// - Parameters:
    ///   - now: The proposing node's current time.
    ///   - node: The proposing node. If the list has no request from this node, the oldest entry's time is used.
    /// - Returns: The time until which the list stays full, or `nil` if the list has room.
    package func crowdedUntil(_ now: Timestamp, at node: UInt16) -> Timestamp? {
        guard entries.count >= Self.maximumCount, !entries.contains(where: \.isAttempt), oldCount(at: node, now) == 0
        else {
            return nil
        }
        let oldest = entries.first { $0.node == node } ?? entries[0]
        let end = oldest.time.adding(milliseconds: Self.retention)
        return end > now ? end : nil
    }
}
