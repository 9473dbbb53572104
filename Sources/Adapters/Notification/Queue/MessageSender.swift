public import Numbering

/// Persistent storage for the queue, provided by the node.
public protocol MessageStore: Sendable {
    /// Persists the writes atomically before returning.
    func keep(_ writes: [MessageQueue.Write]) async throws
}

/// The clock that the sender uses to wait for messages to become due, provided by the node.
public protocol MessageClock: Sendable {
    var now: Timestamp { get }

    /// Returns at the given time, or earlier if the task is canceled.
    func wait(until time: Timestamp) async
}

/// Sends queued messages. Each state change is persisted before the sender acts on that change.
public actor MessageSender {
    private var queue: MessageQueue
    private let members: [UInt16]
    private let provider: any MessageProvider
    private let store: any MessageStore
    private let clock: any MessageClock
    private var services: [Channel: ServiceState]
    private let onTrouble: @Sendable (ServiceState) -> Void
    private let onRefusal: @Sendable (Message, String) -> Void
    /// The number of messages in flight in each lane.
    private var inFlight: [Lane: Int] = [:]
    /// When sending may resume in each lane whose provider requested a backoff, or has been given enough.
    private var closed: [Lane: Timestamp] = [:]
    /// When the provider of each paced lane will have sent what it was given.
    private var drained: [Lane: Timestamp] = [:]
    /// The continuation that wakes the sleeping `run` loop, or `nil` while the loop is working.
    private var resting: CheckedContinuation<Void, Never>?
    /// Whether new work arrived while `run` was busy.
    private var isWoken = false

    /// The longest time that the sender sleeps when no message is due, in milliseconds. The sender removes old finished
    /// messages each time it wakes.
    private static let longestRest: Int64 = 60_000

    /// Creates a sender.
    ///
    /// `members` lists all nodes of the cluster, including this one, in ascending order. `services` holds the names of
    /// the delivery providers that administrators see. `onTrouble` is called when a provider starts failing and when it
    /// recovers. `onRefusal` is called with each message that one of those providers rejects permanently, and the reason.
    public init(
        queue: MessageQueue,
        members: [UInt16],
        provider: any MessageProvider,
        services: [Channel: String] = [:],
        store: any MessageStore,
        clock: any MessageClock,
        onTrouble: @escaping @Sendable (ServiceState) -> Void = { _ in },
        onRefusal: @escaping @Sendable (Message, String) -> Void = { _, _ in }
    ) {
        self.queue = queue
        self.members = members
        self.provider = provider
        self.services = Dictionary(
            uniqueKeysWithValues: services.map { ($0, ServiceState(channel: $0, name: $1)) }
        )
        self.store = store
        self.clock = clock
        self.onTrouble = onTrouble
        self.onRefusal = onRefusal
    }

    // MARK: - Enqueuing

    /// Persists a message and schedules it for sending.
    ///
    /// Nothing is queued if the message is a duplicate or the queue is full.
    public func enqueue(_ message: Message, expires: Timestamp? = nil) async throws -> MessageQueue.Enqueued {
        let result = queue.enqueue(message, expires: expires, now: clock.now)
        if case .queued(let entry) = result {
            try await store.keep([.put(entry)])
            wakeUp()
        }
        return result
    }

    /// Sends a message immediately, even if its lane is busy or backing off.
    ///
    /// - Returns: The message's resulting state, or `nil` if it is a duplicate or the queue is full.
    public func sendNow(_ message: Message, expires: Timestamp) async -> QueuedMessage? {
        guard case .queued = queue.enqueue(message, expires: expires, now: clock.now),
            let entry = queue.begin(message.id, now: clock.now)
        else { return nil }
        inFlight[message.recipient.lane, default: 0] += 1
        await send(entry)
        let sent = queue[message.id]
        // The provider accepted this message, so end the lane's backoff.
        if case .sent = sent?.state { closed[message.recipient.lane] = nil }
        return sent
    }

    /// Merges the replicated state of a peer's message.
    public func merge(_ entry: QueuedMessage) {
        queue.merge(entry, now: clock.now)
        if !entry.isDone { wakeUp() }
    }

    /// Leaves a lane's unfinished messages to some nodes.
    package func limit(_ lane: Lane, to senders: [UInt16]) {
        queue.limit(lane, to: senders, now: clock.now)
        wakeUp()
    }

    package func forgetWaiting() { queue.forgetWaiting() }

    /// Records that a peer is reachable.
    public func heard(_ node: UInt16) { queue.heard(node, at: clock.now) }

    // MARK: - Inspection

    /// All messages with their delivery states, newest first. The content of secret messages is removed.
    public var messages: [QueuedMessage] { queue.all.map(Self.shown) }

    /// Returns one message with its state. The content of a secret message is removed.
    public func message(_ id: MessageID) -> QueuedMessage? { queue[id].map(Self.shown) }

    /// The unfinished messages of all nodes, in no particular order.
    public var unfinished: [QueuedMessage] { queue.unfinished.map(Self.shown) }

    /// The number of unfinished messages of each priority in each lane, including those that peers own.
    public var waitingCounts: [Lane: [Message.Priority: Int]] { queue.waitingCounts }

    /// The health of each provider, in channel order.
    public var serviceStates: [ServiceState] { Channel.allCases.compactMap { services[$0] } }

    private static func shown(_ entry: QueuedMessage) -> QueuedMessage {
        var entry = entry
        if entry.message.isSecret { entry.message.content = .removed }
        return entry
    }

    // MARK: - Sending

    /// Sends messages, several at a time, until the task is canceled. A message whose state can't be persisted is
    /// retried later.
    public func run() async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                await keepHouse()
                // Each claim waits for a quorum, so claims run side by side too.
                while hasRoom, let entry = reserveNext() {
                    group.addTask { if await self.claim(entry) { await self.send(entry) } }
                }
                let now = clock.now
                // At the concurrency limit, don't wait for the next due time. A finished delivery will wake this loop.
                let next = hasRoom ? queue.nextDue(busy: busy(at: now)) : nil
                let due = [next, closed.values.filter { $0 > now }.min()].compactMap { $0 }.min()
                let rest = min(due ?? .latest, now.adding(milliseconds: Self.longestRest))
                await self.rest(until: max(rest, now.adding(milliseconds: 10)))
            }
        }
    }

    /// Sends all messages that are due now, one at a time.
    public func sendDue() async {
        await keepHouse()
        while let entry = reserveNext(), await claim(entry) { await send(entry) }
    }

    /// Expires and removes old messages, and takes over the messages of unreachable nodes.
    private func keepHouse() async {
        let writes = queue.expire(now: clock.now) + queue.adoptAbandoned(members: members, now: clock.now)
        if !writes.isEmpty { try? await store.keep(writes) }
    }

    /// Returns the next message to send, and gives it a place in its lane.
    private func reserveNext() -> QueuedMessage? {
        guard !Task.isCancelled, let entry = queue.next(now: clock.now, busy: busy(at: clock.now)) else { return nil }
        let lane: Lane = entry.message.recipient.lane
        inFlight[lane, default: 0] += 1
        if let duration = queue.policy.duration(of: entry.message) {
            let end: Timestamp = max(drained[lane] ?? .epoch, clock.now).adding(milliseconds: duration)
            (drained[lane], closed[lane]) = (end, end.adding(milliseconds: -queue.policy.burst))
        }
        return entry
    }

    /// Persists a message's sending state. If that fails, postpones the message and returns `false`.
    private func claim(_ entry: QueuedMessage) async -> Bool {
        do {
            try await store.keep([.put(entry)])
            return true
        } catch {
            queue.postpone(entry.message.id, now: clock.now)
            // Without a quorum, claims fail at once, and the sender would spin through its whole queue.
            try? await Task.sleep(for: .milliseconds(50))
            freePlace(in: entry.message.recipient.lane)
            wakeUp()
            return false
        }
    }

    private func freePlace(in lane: Lane) { inFlight[lane] = inFlight[lane].flatMap { $0 > 1 ? $0 - 1 : nil } }

    private func send(_ entry: QueuedMessage) async {
        let delivery = await provider.send(entry.message)
        freePlace(in: entry.message.recipient.lane)
        note(delivery, of: entry.message)
        if let write = queue.report(entry.message.id, delivery, now: clock.now) {
            // If this write is lost, the message's lease expires after a restart and the message is sent again.
            try? await store.keep([write])
        }
        wakeUp()
    }

    private func note(_ delivery: Delivery, of message: Message) {
        let recipient = message.recipient
        if case .failed(_, let seconds?) = delivery {
            closed[recipient.lane] = clock.now.adding(milliseconds: queue.policy.wait(seconds: seconds))
        }
        let channel = recipient.channel
        guard var service = services[channel] else { return }
        if case .refused(let reason) = delivery { onRefusal(message, reason) }
        let hadTrouble = service.trouble != nil
        service.note(delivery, now: clock.now)
        services[channel] = service
        if hadTrouble != (service.trouble != nil) { onTrouble(service) }
    }

    private var hasRoom: Bool { inFlight.values.reduce(0, +) < queue.policy.totalConcurrency }

    /// The lanes that are at their concurrency limit or backing off.
    private func busy(at now: Timestamp) -> Set<Lane> {
        let full = inFlight.filter { $0.value >= queue.policy.concurrency(of: $0.key) }.keys
        return Set(full).union(closed.filter { $0.value > now }.keys)
    }

    // MARK: - Sleeping

    /// Sleeps until the given time, until new work arrives, or until the task is canceled.
    private func rest(until time: Timestamp) async {
        guard !isWoken else {
            isWoken = false
            return
        }
        // The timer task is canceled when the sleep ends, so it never keeps running afterward.
        let timer = Task { [clock] in
            await clock.wait(until: time)
            if !Task.isCancelled { wakeUp() }
        }
        await withTaskCancellationHandler {
            await withCheckedContinuation { resting = $0 }
        } onCancel: {
            Task { await wakeUp() }
        }
        timer.cancel()
        isWoken = false
    }

    private func wakeUp() {
        guard let resting else {
            isWoken = true
            return
        }
        self.resting = nil
        resting.resume()
    }
}
