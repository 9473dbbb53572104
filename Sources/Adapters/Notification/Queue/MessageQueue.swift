public import Numbering

/// A node's message queue. The queue decides what to send next, tracks delivery, and takes over messages from
/// unreachable nodes.
///
/// The queue is a value type that never reads a clock or accesses storage. Each transition returns writes that must be
/// persisted *before* the caller acts on them:
///
///     enqueue -> waiting -> sending -> sent
///                   ^          |  \-> failed
///                   +- retry --+
///
/// Delivery is at least once. If a node crashes after handing a message to a provider but before recording the result,
/// the message is sent again with the same ID.
public struct MessageQueue: Sendable {
    public let node: UInt16
    public let policy: QueuePolicy
    private var entries: [MessageID: QueuedMessage] = [:]
    /// When each peer was last heard from. For a peer that has never been heard from, the value is the time when the
    /// queue started waiting for that peer.
    private var heard: [UInt16: Timestamp] = [:]
    /// How many unfinished messages this node owns. A peer's backlog must not take their room.
    private var waitingCount: [Message.Room: Int] = [:]

    /// A change that the caller must persist.
    public enum Write: Hashable, Sendable {
        case put(QueuedMessage)
        case remove(MessageID)
    }

    public enum Enqueued: Hashable, Sendable {
        case queued(QueuedMessage)
        /// A message with this ID already exists, so nothing was queued.
        case duplicate
        /// The queue is full. The change that triggered the notification still takes effect, but no message is sent.
        case full
    }

    /// Creates the queue of the local node `node`, restoring the persisted messages in `stored`.
    public init(node: UInt16, policy: QueuePolicy = QueuePolicy(), stored: [QueuedMessage] = []) {
        self.node = node
        self.policy = policy
        for entry in stored { set(entry) }
    }

    // MARK: - Enqueuing

    /// Adds a message. A message with a malformed address is marked as failed immediately.
    public mutating func enqueue(_ message: Message, expires: Timestamp? = nil, now: Timestamp) -> Enqueued {
        guard entries[message.id] == nil else { return .duplicate }
        guard waitingCount[message.room, default: 0] < policy.waitingLimit else { return .full }
        var entry = QueuedMessage(message: message, owner: node, queuedAt: now, expires: expires)
        if !message.recipient.isWellFormed { fail(&entry, "the recipient's address is malformed", now) }
        set(entry)
        return .queued(entry)
    }

    /// Merges the replicated state of a peer's message.
    ///
    /// If the local copy and the peer's copy differ, the copy that is further along in delivery is kept. Secret
    /// messages owned by peers are ignored.
    public mutating func merge(_ other: QueuedMessage, now: Timestamp) {
        guard !other.message.isSecret || other.owner == node else { return }
        var other = other
        if let senders = other.message.senders, !other.isDone, !senders.contains(other.owner) {
            other.owner = senders.first ?? node
        }
        if other.owner != node, heard[other.owner] == nil { heard[other.owner] = now }
        guard let own = entries[other.message.id] else {
            set(other)
            return
        }
        guard !own.isDone, other.isDone || other.attempts > own.attempts else { return }
        set(other)
    }

    /// Leaves a lane's unfinished messages to some nodes. Any other node forgets them without failing them.
    package mutating func limit(_ lane: Lane, to senders: [UInt16], now: Timestamp) {
        for var entry in entries.values.filter({ !$0.isDone && $0.message.recipient.lane == lane }) {
            remove(entry)
            entry.message.senders = senders
            if senders.contains(node) { merge(entry, now: now) }
        }
    }

    /// Forgets the waiting messages that can be derived again, without failing them.
    package mutating func forgetWaiting() {
        for entry in entries.values.filter({ $0.message.senders != nil }) {
            guard case .waiting = entry.state else { continue }
            remove(entry)
        }
    }

    /// Records that a peer was reachable at the given time.
    public mutating func heard(_ node: UInt16, at now: Timestamp) {
        heard[node] = max(now, heard[node] ?? .epoch)
    }

    // MARK: - Sending

    /// Returns the next message to send and marks it as sending, or returns `nil` if none is due.
    ///
    /// Codes are first. The others are ordered by priority, then by due time, then by ID, and lanes in `busy` are skipped. Persist the
    /// result before handing the message to a provider.
    public mutating func next(now: Timestamp, busy: Set<Lane> = []) -> QueuedMessage? {
        let due = entries.values.filter { entry in
            entry.owner == node && (entry.due.map { $0 <= now } ?? false)
                && !busy.contains(entry.message.recipient.lane)
        }
        guard let entry = due.min(by: { Self.order($0) < Self.order($1) }) else { return nil }
        return begin(entry.message.id, now: now)
    }

    /// Marks a message as sending, even if it is not due. Returns `nil` if the message is finished or unknown.
    public mutating func begin(_ id: MessageID, now: Timestamp) -> QueuedMessage? {
        guard var entry = entries[id], !entry.isDone else { return nil }
        entry.attempts += 1
        entry.state = .sending(until: now.adding(milliseconds: policy.lease(of: entry.message.recipient.channel)))
        set(entry)
        return entry
    }

    /// Postpones a message whose sending state could not be persisted. The first delays are short, because a node that
    /// has just started finds its messages before it finds its peers.
    public mutating func postpone(_ id: MessageID, now: Timestamp) {
        guard var entry = entries[id], !entry.isDone else { return }
        let delay = min(policy.retry(after: entry.attempts), policy.lease)
        entry.state = .waiting(until: now.adding(milliseconds: delay))
        set(entry)
    }

    /// The earliest time at which `next`, `expire` or `adoptAbandoned` may have something to do, or `nil` if nothing is
    /// pending.
    public func nextDue(busy: Set<Lane> = []) -> Timestamp? {
        entries.values.compactMap { entry in
            guard let due = entry.due else { return nil }
            guard entry.owner == node else { return takeoverTime(of: entry) }
            return busy.contains(entry.message.recipient.lane) ? entry.expires : min(due, entry.expires ?? .latest)
        }.min()
    }

    private static func order(_ entry: QueuedMessage) -> (Int, Message.Priority, Timestamp, MessageID) {
        (entry.message.isSecret ? 0 : 1, entry.message.priority, entry.due ?? .latest, entry.message.id)
    }

    // MARK: - Results and expiration

    /// Records a provider's response.
    ///
    /// - Returns: The write to persist, or `nil` if the message is unknown or already finished.
    public mutating func report(_ id: MessageID, _ delivery: Delivery, now: Timestamp) -> Write? {
        guard var entry = entries[id], !entry.isDone else { return nil }
        switch delivery {
        case .accepted(let reference):
            entry.state = .sent(at: now, reference: reference)
            entry.problem = nil
            if entry.message.isSecret { entry.message.content = .removed }
        case .refused(let reason):
            fail(&entry, reason, now)
        case .failed(let reason, let wait):
            retry(&entry, reason, after: max(policy.retry(after: entry.attempts), policy.wait(seconds: wait)), now)
        case .blocked(let reason):
            retry(&entry, reason, after: policy.longestRetry, now)
        case .unanswered:
            entry.unansweredCount += 1
            retry(&entry, "nobody answered the call", after: policy.callAgain, now)
            if entry.unansweredCount == policy.callLimit {
                fail(&entry, "nobody answered \(policy.callLimit) calls", now)
            }
        }
        set(entry)
        return .put(entry)
    }

    /// Marks expired messages as failed, and removes finished messages that are too old or exceed the retention limit.
    public mutating func expire(now: Timestamp) -> [Write] {
        var writes: [Write] = []
        let late = entries.values.filter { !$0.isDone && $0.owner == node && end(of: $0) <= now }
        for var entry in late.sorted(by: { $0.message.id < $1.message.id }) {
            fail(&entry, entry.problem ?? "the message expired before it could be sent", now)
            set(entry)
            writes.append(.put(entry))
        }
        let isOld = { [policy] (entry: QueuedMessage) in
            (entry.doneAt ?? .epoch).adding(milliseconds: policy.memory) <= now
        }
        var done = entries.values.filter(\.isDone)
        // This method runs after every message is sent. Usually nothing needs to be removed, so skip the sort.
        guard done.count > policy.doneLimit || done.contains(where: isOld) else { return writes }
        done.sort { ($1.doneAt ?? .epoch, $1.message.id) < ($0.doneAt ?? .epoch, $0.message.id) }
        for (index, entry) in done.enumerated() {
            guard index >= policy.doneLimit || isOld(entry) else { continue }
            entries[entry.message.id] = nil
            writes.append(.remove(entry.message.id))
        }
        return writes
    }

    // MARK: - Failover

    /// Takes ownership of the messages of unreachable nodes.
    ///
    /// `members` lists all nodes in ascending order. The node that follows the unreachable node in `members` is the
    /// first to take over its messages.
    public mutating func adoptAbandoned(members: [UInt16], now: Timestamp) -> [Write] {
        var writes: [Write] = []
        let others = entries.values.filter { !$0.isDone && $0.owner != node }
        for var entry in others.sorted(by: { $0.message.id < $1.message.id }) {
            let rank = Self.rank(of: node, behind: entry.owner, entry.message.senders ?? members)
            guard takeoverTime(of: entry, rank: rank) <= now else { continue }
            entry.owner = node
            entry.state = .waiting(until: now)
            set(entry)
            writes.append(.put(entry))
        }
        return writes
    }

    private func takeoverTime(of entry: QueuedMessage, rank: Int = 0) -> Timestamp {
        let since = max(heard[entry.owner] ?? entry.queuedAt, entry.queuedAt)
        let time = since.adding(milliseconds: policy.takeoverDelay + policy.takeoverStep * Int64(rank))
        return policy.takeoverAwaitsLease ? max(time, entry.leaseEnd) : time
    }

    /// The number of members between the unreachable node and this one, wrapping around the list.
    private static func rank(of node: UInt16, behind owner: UInt16, _ members: [UInt16]) -> Int {
        guard let own = members.firstIndex(of: node), let silent = members.firstIndex(of: owner) else { return 0 }
        return (own - silent + members.count) % members.count - 1
    }

    // MARK: - Inspection

    public subscript(id: MessageID) -> QueuedMessage? { entries[id] }

    /// All messages, newest first, then by ID.
    public var all: [QueuedMessage] {
        entries.values.sorted { ($1.queuedAt, $0.message.id) < ($0.queuedAt, $1.message.id) }
    }

    public var count: Int { entries.count }

    /// The unfinished messages of all nodes, in no particular order.
    public var unfinished: [QueuedMessage] { entries.values.filter { !$0.isDone } }

    /// The number of unfinished messages of each priority in each lane, including those that peers own.
    public var waitingCounts: [Lane: [Message.Priority: Int]] {
        entries.values.reduce(into: [:]) { counts, entry in
            guard !entry.isDone else { return }
            counts[entry.message.recipient.lane, default: [:]][entry.message.priority, default: 0] += 1
        }
    }

    // MARK: - Helpers

    private func end(of entry: QueuedMessage) -> Timestamp {
        entry.expires ?? entry.queuedAt.adding(milliseconds: policy.lifetime)
    }

    private func retry(_ entry: inout QueuedMessage, _ reason: String, after delay: Int64, _ now: Timestamp) {
        let next = now.adding(milliseconds: delay)
        (entry.problem, entry.state) = (reason, .waiting(until: next))
        if next >= end(of: entry) { fail(&entry, reason, now) }
    }

    private func fail(_ entry: inout QueuedMessage, _ reason: String, _ now: Timestamp) {
        entry.state = .failed(at: now)
        entry.problem = reason
        if entry.message.isSecret { entry.message.content = .removed }
    }

    private mutating func set(_ entry: QueuedMessage) {
        if let before = entries.updateValue(entry, forKey: entry.message.id) { count(before, -1) }
        count(entry, 1)
    }

    private mutating func remove(_ entry: QueuedMessage) {
        entries[entry.message.id] = nil
        count(entry, -1)
    }

    private mutating func count(_ entry: QueuedMessage, _ change: Int) {
        if !entry.isDone, entry.owner == node { waitingCount[entry.message.room, default: 0] += change }
    }
}
