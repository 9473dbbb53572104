/// A request as a record remembers it: its id, whose it is, and a digest of what it asked for.
///
/// Two clients of one requester can choose the same id for different requests. The digest tells such a collision from a
/// retry, so that neither hears "done" for what the other did.
public struct RequestMark: Hashable, Sendable {
    public var id: RequestID
    /// `RequestDigest` of the operation, the holder it was made for, and its parameters.
    public var digest: UInt32
    public var requester: Requester

    public init(id: RequestID, digest: UInt32, requester: Requester = .unknown) {
        self.id = id
        self.digest = digest
        self.requester = requester
    }

    /// Whether this is the request that a requester made under an id. Other requesters' ids are unrelated.
    func has(_ id: RequestID, of requester: Requester) -> Bool {
        self.id == id && self.requester.matches(requester)
    }
}

/// The most recent requests that changed a record, oldest first: at least the last 8, and up to 64 from the last few
/// minutes.
///
/// A retry that is found here gets its original result instead of running again. This is reliable because a request is
/// not forgotten while its client may still retry it; see `crowdedUntil(_:at:)`.
///
/// Node clocks may differ by any amount, so each is compared only with itself: a node forgets the entries before one of
/// its own that is old by its own clock.
///
/// Attempts (see `Provenance.trailingAttempts`) use spare room only, so strangers can't push a change out or crowd the
/// ring.
///
/// Rule 27 of `docs/internals/PROTOCOL.md`.
public struct RequestRing: Hashable, Sendable {
    /// The number of requests that are kept regardless of age.
    public static let capacity = 8
    /// The maximum number of requests kept.
    public static let maximumCount = 64
    /// How long a request is remembered at least, in milliseconds, as far as there is room: 10 minutes.
    public static let retention: Int64 = 600_000

    /// One request that took effect.
    public struct Entry: Hashable, Sendable {
        public var request: RequestMark
        public var operation: Operation
        /// The version of the record that the request produced, from 1.
        public var version: UInt64
        /// When, by the clock of `node`; the version's own time may be later.
        public var time: Timestamp
        /// The proposing node; 0 if it is not known.
        public var node: UInt16
        /// Whether the request only counted an attempt.
        public var isAttempt: Bool

        public init(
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

    /// Oldest first, at most `maximumCount`.
    public private(set) var entries: [Entry]

    /// Keeps the last `maximumCount` of `entries`.
    public init(_ entries: [Entry] = []) {
        self.entries = Array(entries.suffix(Self.maximumCount))
    }

    /// Remembers a request, and forgets those that are too old or too many.
    public mutating func append(_ entry: Entry) {
        let old = oldCount(at: entry.node, entry.time)
        entries.append(entry)
        guard entries.count > Self.capacity else { return }
        let changes = entries.indices.filter { !entries[$0].isAttempt }
        entries.removeFirst(min(old, changes.suffix(Self.capacity).first ?? 0))
        guard entries.count > Self.maximumCount || entries.count(where: \.isAttempt) > Self.capacity else { return }
        entries.remove(at: entries.firstIndex(where: \.isAttempt) ?? 0)
    }

    /// Detaches a requester's entries from it, so that a successor with the same identity can't replay them.
    mutating func disown(_ requester: Requester) {
        for index in entries.indices where entries[index].request.requester == requester {
            entries[index].request.requester = .former
        }
    }

    /// How many of the first entries are older than `retention`, as far as this node can tell by its own clock alone.
    private func oldCount(at node: UInt16, _ now: Timestamp) -> Int {
        let last = entries.lastIndex { $0.node == node && $0.time.adding(milliseconds: Self.retention) <= now }
        return last.map { $0 + 1 } ?? 0
    }

    /// A requester's request with this id, if it is still remembered. Without a requester, anybody's is found.
    public func entry(for id: RequestID, of requester: Requester = .unknown) -> Entry? {
        entries.last { $0.request.has(id, of: requester) }
    }

    /// Whether there is no room for another request without forgetting one that may still be repeated.
    ///
    /// - Parameters:
    ///   - now: The clock of the proposing node.
    ///   - node: The proposing node. Where it has no request in the ring, the oldest entry's time is used.
    /// - Returns: The time until which the ring is full, or `nil` if it has room.
    public func crowdedUntil(_ now: Timestamp, at node: UInt16) -> Timestamp? {
        guard entries.count >= Self.maximumCount, !entries.contains(where: \.isAttempt), oldCount(at: node, now) == 0
        else {
            return nil
        }
        let oldest = entries.first { $0.node == node } ?? entries[0]
        let end = oldest.time.adding(milliseconds: Self.retention)
        return end > now ? end : nil
    }
}
