public import Numbering

/// Where the queue is kept. The node brings it.
public protocol MessageStore: Sendable {
    /// Keeps writes, all or none, before it returns.
    func keep(_ writes: [MessageQueue.Write]) async throws
}

/// Time, for whoever waits for messages to become due. The node brings it.
public protocol MessageClock: Sendable {
    var now: Timestamp { get }

    /// Returns at that time, or earlier when the task is cancelled.
    func wait(until time: Timestamp) async
}

/// Sends what is in the queue: keeps first, then acts.
public actor MessageSender {
    private var queue: MessageQueue
    private let members: [UInt16]
    private let provider: any MessageProvider
    private let store: any MessageStore
    private let clock: any MessageClock
    private var services: [Channel: ServiceState]
    private let onTrouble: @Sendable (ServiceState) -> Void
    /// How many messages of each lane are with its provider now.
    private var underWay: [Lane: Int] = [:]
    /// Until when providers asked to be left alone.
    private var closed: [Lane: Timestamp] = [:]
    /// Where `run` rests; `nil` while it works.
    private var resting: CheckedContinuation<Void, Never>?
    /// Whether something new came while `run` was at work.
    private var isWoken = false

    /// How long to wait when nothing is due, in milliseconds: done messages are forgotten meanwhile.
    private static let longestRest: Int64 = 60_000

    /// * `members`: All nodes of the cluster, this one too, ascending.
    /// * `services`: The names of the providers, as administrators know them.
    /// * `onTrouble`: Hears when a provider begins to fail, and when it works again.
    public init(
        queue: MessageQueue,
        members: [UInt16],
        provider: any MessageProvider,
        services: [Channel: String] = [:],
        store: any MessageStore,
        clock: any MessageClock,
        onTrouble: @escaping @Sendable (ServiceState) -> Void = { _ in }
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
    }

    // MARK: - In

    /// Keeps a message and sends it soon.
    ///
    /// A message that was queued before, or for which there is no room, is not queued.
    public func enqueue(_ message: Message, expires: Timestamp? = nil) async throws -> MessageQueue.Enqueued {
        let result = queue.enqueue(message, expires: expires, now: clock.now)
        if case .queued(let entry) = result {
            try await store.keep([.put(entry)])
            wakeUp()
        }
        return result
    }

    /// Sends a message at once, even where others have to wait.
    ///
    /// - Returns: what became of it; `nil` for one that was queued before, or for which there is no room.
    public func sendNow(_ message: Message, expires: Timestamp) async -> QueuedMessage? {
        guard case .queued = queue.enqueue(message, expires: expires, now: clock.now),
            let entry = queue.begin(message.id, now: clock.now)
        else { return nil }
        underWay[message.recipient.lane, default: 0] += 1
        await send(entry)
        let sent = queue[message.id]
        // Who takes this one takes the others.
        if case .sent = sent?.state { closed[message.recipient.lane] = nil }
        return sent
    }

    /// Takes up what another node has kept.
    public func merge(_ entry: QueuedMessage) {
        queue.merge(entry, now: clock.now)
        if !entry.isDone { wakeUp() }
    }

    /// A node was heard.
    public func heard(_ node: UInt16) { queue.heard(node, at: clock.now) }

    // MARK: - Looking

    /// All messages with their states, the latest first. Secrets show no content.
    public var messages: [QueuedMessage] { queue.all.map(Self.shown) }

    /// One message with its state.
    public func message(_ id: MessageID) -> QueuedMessage? { queue[id].map(Self.shown) }

    /// Messages that are not done, whoever sends them, in no order.
    public var unfinished: [QueuedMessage] { queue.unfinished.map(Self.shown) }

    /// How many messages of each lane are not done, whoever sends them.
    public var waitingCounts: [Lane: Int] { queue.waitingCounts }

    /// How the providers do, in the order of the channels.
    public var serviceStates: [ServiceState] { Channel.allCases.compactMap { services[$0] } }

    private static func shown(_ entry: QueuedMessage) -> QueuedMessage {
        var entry = entry
        if entry.message.isSecret { entry.message.content = .removed }
        return entry
    }

    // MARK: - Out

    /// Sends until the task is cancelled, several messages at a time. What the store can't keep is tried again later.
    public func run() async {
        await withDiscardingTaskGroup { group in
            while !Task.isCancelled {
                await keepHouse()
                while hasRoom, let entry = await take() {
                    group.addTask { await self.send(entry) }
                }
                let now = clock.now
                // Without room, the end of a delivery wakes this loop.
                let next = hasRoom ? queue.nextDue(busy: busy(at: now)) : nil
                let due = [next, closed.values.filter { $0 > now }.min()].compactMap { $0 }.min()
                let rest = min(due ?? .latest, now.adding(milliseconds: Self.longestRest))
                await self.rest(until: max(rest, now.adding(milliseconds: 10)))
            }
        }
    }

    /// Sends everything that is due now, one message after the other.
    public func sendDue() async {
        await keepHouse()
        while let entry = await take() { await send(entry) }
    }

    /// Ends and forgets messages that are old, and takes over those of silent nodes.
    private func keepHouse() async {
        let writes = queue.expire(now: clock.now) + queue.takeOver(members: members, now: clock.now)
        if !writes.isEmpty { try? await store.keep(writes) }
    }

    /// The next message to hand to its provider, kept as being sent.
    private func take() async -> QueuedMessage? {
        guard !Task.isCancelled, let entry = queue.next(now: clock.now, busy: busy(at: clock.now)) else { return nil }
        do {
            try await store.keep([.put(entry)])
        } catch {
            queue.postpone(entry.message.id, now: clock.now)
            return nil
        }
        underWay[entry.message.recipient.lane, default: 0] += 1
        return entry
    }

    private func send(_ entry: QueuedMessage) async {
        let recipient = entry.message.recipient
        let delivery = await provider.send(entry.message)
        underWay[recipient.lane] = underWay[recipient.lane].flatMap { $0 > 1 ? $0 - 1 : nil }
        note(delivery, of: recipient)
        if let write = queue.report(entry.message.id, delivery, now: clock.now) {
            // When this is lost, the lease ends after a restart and the message goes out again.
            try? await store.keep([write])
        }
        wakeUp()
    }

    private func note(_ delivery: Delivery, of recipient: Recipient) {
        if case .failed(_, let seconds?) = delivery {
            closed[recipient.lane] = clock.now.adding(milliseconds: queue.policy.wait(seconds: seconds))
        }
        let channel = recipient.channel
        guard var service = services[channel] else { return }
        let hadTrouble = service.trouble != nil
        service.note(delivery, now: clock.now)
        services[channel] = service
        if hadTrouble != (service.trouble != nil) { onTrouble(service) }
    }

    private var hasRoom: Bool { underWay.values.reduce(0, +) < queue.policy.totalConcurrency }

    /// The lanes whose providers have enough to do, or want to be left alone.
    private func busy(at now: Timestamp) -> Set<Lane> {
        let full = underWay.filter { $0.value >= QueuePolicy.concurrency }.keys
        return Set(full).union(closed.filter { $0.value > now }.keys)
    }

    // MARK: - Resting

    /// Returns at that time, when something new came, or when the task is cancelled.
    private func rest(until time: Timestamp) async {
        guard !isWoken else {
            isWoken = false
            return
        }
        // Ends with the rest: it is cancelled below.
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
