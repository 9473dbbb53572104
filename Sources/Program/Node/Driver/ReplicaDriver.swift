import Dispatch
import Logging
import NIOCore
import PeerTransport
import Paxos
import Registry
import Replication
import Storage
import Synchronization

/// Runs the replica: feeds it events and carries out its effects.
///
/// One event loop owns both the replica and the peer connections, so input from the sockets is processed in the same
/// loop iteration and the results are written without waking another thread. Each iteration drains the inbox and emits
/// one batch to the store and one to each peer. A single message needs no task, thread hop or lock. A client request
/// costs one continuation.
package final class ReplicaDriver: Sendable {
    /// An item in the inbox.
    private enum Item: Sendable {
        case input(ReplicaInput)
        case messages([PeerMessage], from: NodeID, Lane)
        case changes([(key: RegisterKey, change: Change)], Waiter, deadline: Moment)
        case batch([(key: RegisterKey, change: Change)], isRead: Bool, Waiter, timeout: Duration)
        case reads([RegisterKey], Waiter, deadline: Moment)
        case fence(through: UInt64, Waiter, deadline: Moment)
        /// Versions that this node had missed, verified against the hash chain.
        case historyFound(RegisterKey, [Version])
        case branchLeft(RegisterKey, displaced: Version, history: [Version])
        case drainStopped(CheckedContinuation<Void, Never>)
    }

    /// Lets the inbox, which is created first, refer to the driver.
    ///
    /// This is not a closure in a `Mutex`, because each access wraps the closure in another reabstraction thunk. That
    /// made waking the driver slower with every request.
    private final class Owner: Sendable {
        // Set once, before the first wake-up.
        nonisolated(unsafe) weak var driver: ReplicaDriver?
    }

    /// Sends messages to another node.
    package typealias Sender = @Sendable (_ messages: [PeerMessage], _ node: NodeID, _ lane: Lane) -> Void

    /// The tick interval for the core's timers.
    static let tickMilliseconds: Int64 = 5

    package let node: NodeID
    /// The clock that the registry uses.
    package let clock = ClusterClock()
    let store: Store
    let historyExchange = HistoryExchange()
    let summaryExchange = SummaryExchange()
    let tailPages = TailPages()
    /// How many of the peers' requests for summaries are in progress.
    let summaryAnswers = Atomic(0)
    private let sender: Sender
    let pages: PageServer
    private let logger: Logger
    private let onMembership: @Sendable (Membership, _ isHandedOver: Bool) -> Void
    private let onViolation: @Sendable (SafetyViolation) -> Void
    private let eventLoop: any EventLoop
    /// The queue for slow reads, such as feed pages, scans and history.
    let readerQueue = DispatchQueue(label: "space.e164.reader", attributes: .concurrent)
    /// Lists ranges for the replica, one at a time and never behind a search.
    private let rangeQueue = DispatchQueue(label: "space.e164.ranges")
    private let ticker = Mutex<RepeatedTask?>(nil)
    private let inbox: Inbox<Item>
    private let historyRepair: HistoryRepair
    let erasureSweeper: ErasureSweeper
    let historySeal: Mutex<HistorySeal?> = Mutex(nil)
    private let latestStatus: Mutex<ReplicaStatus>
    private let latestMarks: Mutex<FeedMarks>
    private let racingUntil = Atomic<UInt64>(0)
    private let observers = Mutex<[(kinds: KindSet, handler: @Sendable (RegisterKey, Accepted) -> Void)]>([])

    // Accessed only on `eventLoop`.
    private nonisolated(unsafe) var replica: Replica
    private nonisolated(unsafe) var waiters: Waiters
    private nonisolated(unsafe) var batches = PeerBatches()
    private nonisolated(unsafe) var enqueuedThrough: UInt64 = 0
    private nonisolated(unsafe) var isHalted = false
    private nonisolated(unsafe) var isFull = false
    private nonisolated(unsafe) var isStopping = false
    private nonisolated(unsafe) var ticks = 0
    /// The latest epoch whose removed voters this node no longer needs.
    private nonisolated(unsafe) var handedOverEpoch: UInt32
    private nonisolated(unsafe) var stopped: CheckedContinuation<Void, Never>?

    /// Creates the driver for a node's replica.
    /// - Parameters:
    ///   - configuration: The replica's configuration.
    ///   - store: A store that is open but not yet started.
    ///   - recovered: The state recovered from the store.
    ///   - eventLoop: The event loop that runs the replica, ideally the one that handles peer connections.
    ///   - logger: The logger for messages to the operator.
    ///   - sender: Sends messages to peers. It must not block.
    ///   - onMembership: Called with the membership whose nodes this node should now connect to, and again
    ///     when this node needs nothing more from the voters that the membership removed.
    ///   - onViolation: Called once on a safety violation. It must end the process.
    package init(
        configuration: ReplicaConfiguration,
        store: Store,
        recovered: RecoveredState,
        eventLoop: any EventLoop,
        logger: Logger,
        sender: @escaping Sender,
        onMembership: @escaping @Sendable (Membership, _ isHandedOver: Bool) -> Void,
        onViolation: @escaping @Sendable (SafetyViolation) -> Void
    ) {
        node = configuration.node
        self.store = store
        self.eventLoop = eventLoop
        self.sender = sender
        pages = PageServer(store: store, queue: readerQueue, sender: sender)
        self.logger = logger
        self.onMembership = onMembership
        self.onViolation = onViolation
        let replica = Replica(
            configuration: configuration,
            recovered: recovered,
            reader: store,
            now: MonotonicClock.now
        )
        let status = replica.status
        self.replica = replica
        waiters = Waiters(node: configuration.node)
        handedOverEpoch = status.epoch
        latestStatus = Mutex(status)
        latestMarks = Mutex(FeedMarks(status))
        let owner = Owner()
        inbox = Inbox { eventLoop.execute { owner.driver?.drain() } }
        historyRepair = HistoryRepair { gap in await owner.driver?.repair(gap) }
        erasureSweeper = ErasureSweeper(store: store, logger: logger)
        owner.driver = self
        store.start { [weak self] commit in self?.inbox.append(.input(.durable(through: commit))) }
        let interval = TimeAmount.milliseconds(ReplicaDriver.tickMilliseconds)
        let ticking = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: interval) { [weak self] _ in
            self?.tick()
        }
        ticker.withLock { $0 = ticking }
    }

    package var status: ReplicaStatus { latestStatus.withLock { $0 } }

    package var isCurrent: Bool { latestStatus.withLock { $0.isCurrent } }

    package var mayLackOwnChoice: Bool { MonotonicClock.now.microseconds < racingUntil.load(ordering: .acquiring) }

    /// Returns how much of each other store's feed is included in this node's feed, as of a position.
    func contained(through position: UInt64) -> [StoreID: UInt64] {
        latestMarks.withLock { $0.contained(through: position) }
    }

    // MARK: - What comes in

    func submit(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        guard !changes.isEmpty else { return [] }
        guard changes.count <= Batch.few else { return await submitBatch(changes, isRead: false, timeout: timeout) }
        let deadline = MonotonicClock.now.advanced(by: timeout)
        return await withCheckedContinuation { continuation in
            inbox.appendAfterTurn(.changes(changes, Waiter(count: changes.count, continuation), deadline: deadline))
        }
    }

    func submitReads(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        guard !keys.isEmpty else { return [] }
        guard keys.count <= Batch.few else {
            return await submitBatch(keys.map { ($0, .identity) }, isRead: true, timeout: timeout)
        }
        let deadline = MonotonicClock.now.advanced(by: timeout)
        return await withCheckedContinuation { continuation in
            inbox.appendAfterTurn(.reads(keys, Waiter(count: keys.count, continuation), deadline: deadline))
        }
    }

    private func submitBatch(_ items: [(key: RegisterKey, change: Change)], isRead: Bool, timeout: Duration) async
        -> [Outcome]
    {
        await withCheckedContinuation { continuation in
            inbox.appendAfterTurn(
                .batch(items, isRead: isRead, Waiter(count: items.count, continuation), timeout: timeout)
            )
        }
    }

    func submitFence(through round: UInt64, timeout: Duration) async -> Outcome {
        let deadline = MonotonicClock.now.advanced(by: timeout)
        let outcomes = await withCheckedContinuation { continuation in
            inbox.append(.fence(through: round, Waiter(count: 1, continuation), deadline: deadline))
        }
        return outcomes[0]
    }

    /// Sends a message that bypasses the core, such as a request for old versions.
    func send(_ message: PeerMessage, to node: NodeID) { sender([message], node, .bulk) }

    package func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void) {
        observers.withLock { $0.append((KindSet(kinds), handler)) }
    }

    /// The number of registers with missed versions that this node is fetching.
    package var missingHistories: Int { historyRepair.count }

    /// Puts versions that this node had missed into its history.
    func keep(_ versions: [Version], of key: RegisterKey) { inbox.append(.historyFound(key, versions)) }

    /// Keeps a version in this node's history as displaced, because it belongs to another branch.
    func displace(_ version: Version, of key: RegisterKey) { inbox.append(.input(.strayed(key, version))) }

    /// Deletes a displaced version, and replaces the register's history.
    func leaveBranch(of key: RegisterKey, displaced: Version, history: [Version]) {
        inbox.append(.branchLeft(key, displaced: displaced, history: history))
    }

    /// Adopts a version that a majority read proved to be chosen, if this node's store lacks it.
    func learn(_ key: RegisterKey, _ chosen: Accepted) { inbox.append(.input(.learned(key, chosen))) }

    func readLogs() { inbox.append(.input(.readLogs)) }

    /// Rejects new requests, waits for those in progress and stops the replica. The store stays open.
    package func stop() async {
        await withCheckedContinuation { inbox.append(.drainStopped($0)) }
        ticker.withLock { $0.take() }?.cancel()
        await erasureSweeper.stop()
        // The store closes next.
        await withCheckedContinuation { continuation in rangeQueue.async { continuation.resume() } }
    }

    // MARK: - The replica's event loop

    /// Processes one batch per event loop iteration, so that sockets are served between batches.
    private func drain() {
        guard let items = inbox.takeAll() else { return }
        if !isHalted {
            let now = MonotonicClock.now
            for item in items { take(item, now) }
            carryOut(replica.takeEffects())
        }
        eventLoop.execute { [weak self] in self?.drain() }
    }

    private func take(_ item: Item, _ now: Moment) {
        switch item {
        case .input(let input):
            replica.step(input, now: now)
        case .messages(let messages, let node, let lane):
            let hasRoom = store.hasRoom
            for message in messages { take(message, from: node, in: lane, hasRoom: hasRoom, now) }
        case .changes(let changes, let waiter, let deadline):
            for (request, change) in zip(waiters.add(waiter)..., changes) {
                replica.step(.propose(request: request, change.key, change.change, deadline: deadline), now: now)
            }
        case .reads(let keys, let waiter, let deadline):
            for (request, key) in zip(waiters.add(waiter)..., keys) {
                replica.step(.read(request: request, key, deadline: deadline), now: now)
            }
        case .batch(let items, let isRead, let waiter, let timeout):
            let batch = Batch(
                first: waiters.add(waiter),
                items,
                isRead: isRead,
                timeout: UInt64(timeout / .microseconds(1))
            )
            replica.step(.batch(batch), now: now)
        case .fence(let round, let waiter, let deadline):
            replica.step(.fence(request: waiters.add(waiter), round: round, deadline: deadline), now: now)
        case .historyFound(let key, let found):
            guard !isStopping, !isFull else { return }
            // The peer may not have carried out an erasure yet.
            let versions = redaction(of: key).applied(to: found)
            // These history writes are queued with the replica's own writes, and are reported as durable together with
            // the writes before them.
            store.enqueue(versions.map { .history(key, $0) }, through: enqueuedThrough)
        case .branchLeft(let key, let displaced, let found):
            guard !isStopping, !isFull else { return }
            let history = redaction(of: key).applied(to: found)
            store.enqueue([.leaveBranch(key, displaced: displaced, history: history)], through: enqueuedThrough)
        case .drainStopped(let continuation):
            isStopping = true
            stopped = continuation
            replica.step(.stop(.stopping), now: now)
            finishStopping()
        }
    }

    /// Intercepts the messages that the driver handles instead of the core.
    private func take(_ message: PeerMessage, from node: NodeID, in lane: Lane, hasRoom: Bool, _ now: Moment) {
        switch message {
        case .historyPull(let key, let from, let through):
            pages.sendHistory(of: key, from: from, through: through, to: node, seal: historySeal.withLock { $0 }?.seal)
        case .history(let key, let versions):
            historyExchange.received(key, versions, from: node)
        case .summaryPull(let pull):
            answer(pull, to: node)
        case .summaryPage(let page):
            summaryExchange.received(page, from: node)
        case .mergePage(let page):
            tailPages.deliver(page, from: node)
            replica.step(ReplicaInput(message, from: node, in: lane), now: now)
        case .prepare, .accept:
            // The protocol tolerates lost messages, so dropping this one is better than letting the write queue grow
            // without limit.
            guard hasRoom else { return }
            replica.step(ReplicaInput(message, from: node, in: lane), now: now)
        default:
            replica.step(ReplicaInput(message, from: node, in: lane), now: now)
        }
    }

    private func tick() {
        guard !isHalted else { return }
        let now = MonotonicClock.now
        replica.step(.clock(WallClock.microseconds), now: now)
        if let time = replica.time { clock.follow(time) }
        replica.step(.tick, now: now)
        // This includes the first tick, so that a node that starts on a full disk does not vote.
        if ticks % 20 == 0 { look() }
        ticks += 1
        if ticks % 200 == 0 { erasureSweeper.wake() }
        carryOut(replica.takeEffects())
        if !isHalted { batches.flush(by: sender) }
    }

    /// Runs ten times per second to publish the status, end the draining of a removed node and check free disk space.
    private func look() {
        let status = refreshStatus()
        latestMarks.withLock { $0.note(status) }
        guard !isStopping else { return }
        if status.next == nil, status.epoch > handedOverEpoch, historyRepair.count == 0 {
            handedOverEpoch = status.epoch
            onMembership(status.membership, true)
        }
        replica.step(.indexing(store.indexRebuildPercent != nil), now: MonotonicClock.now)
        let isFull = store.isDiskNearlyFull
        guard isFull != self.isFull else { return }
        self.isFull = isFull
        replica.step(isFull ? .stop(.diskFull) : .resume, now: MonotonicClock.now)
        // Refresh the status before logging, so that the status is never older than the log messages.
        refreshStatus()
        if isFull {
            logger.error(
                "the disk is nearly full: this node rejects new changes and stops voting until space is freed"
            )
        } else {
            logger.notice("the disk has enough free space again")
        }
    }

    @discardableResult
    private func refreshStatus() -> ReplicaStatus {
        let status = replica.status
        latestStatus.withLock { $0 = status }
        return status
    }

    private func carryOut(_ effects: Effects) {
        if let violation = effects.violation {
            isHalted = true
            return onViolation(violation)
        }
        if !effects.writes.isEmpty {
            store.enqueue(effects.writes, through: effects.commit)
            enqueuedThrough = effects.commit
            historyRepair.note(effects.writes)
            tellObservers(effects.writes)
        }
        let now = MonotonicClock.now
        batches.send(effects.sends, now: now, by: sender)
        if effects.lacksOwnChoice {
            racingUntil.store(now.advanced(by: .seconds(5)).microseconds, ordering: .releasing)
        }
        waiters.end(after: effects, stored: store.lastFeedPosition, now: now)
        for request in effects.feedRequests { pages.send(request) }
        for range in effects.rangeScans { scan(range) }
        // Refresh the status before logging, so that the status is never older than the log messages.
        if !effects.events.isEmpty { refreshStatus() }
        for event in effects.events {
            event.log(of: node, to: logger)
            if case .membershipChosen(let chosen) = event {
                onMembership(chosen.moving(replica.configuration.moves), false)
            }
        }
        finishStopping()
    }

    private func scan(_ range: RegisterRange) {
        rangeQueue.async { [store, inbox] in
            if let rows = store.touched(in: range, reading: .max) { inbox.append(.input(.scanned(range, rows))) }
        }
    }

    private func tellObservers(_ writes: [StoreWrite]) {
        let observers = observers.withLock { $0 }
        let observed = observers.reduce(KindSet([])) { $0.union($1.kinds) }
        for case .chosen(let key, let row) in writes where observed.contains(key) {
            for observer in observers where observer.kinds.contains(key) { observer.handler(key, row.accepted) }
        }
    }

    private func finishStopping() {
        guard isStopping, waiters.isEmpty, let continuation = stopped else { return }
        batches.flush(by: sender)
        stopped = nil
        isHalted = true
        continuation.resume()
    }
}

extension ReplicaDriver: PeerReceiver {
    package func received(_ messages: [PeerMessage], from node: NodeID, store: StoreID, in lane: Lane) {
        inbox.append(.messages(messages, from: node, lane))
    }

    package func linkUp(to node: NodeID) {
        logger.notice("peer connected", metadata: ["peer.id": "\(node)"])
        inbox.append(.input(.linkUp(node)))
    }

    package func linkDown(to node: NodeID, reason: String) {
        logger.warning("peer disconnected", metadata: ["peer.id": "\(node)", "peer.reason": "\(reason)"])
        inbox.append(.input(.linkDown(node)))
    }

    package func sessionUp(from node: NodeID, store: StoreID) {}

    package func sessionDown(from node: NodeID) {}
}

extension Moment {
    func advanced(by duration: Duration) -> Moment {
        let (seconds, attoseconds) = duration.components
        return advanced(byMicroseconds: UInt64(seconds) * 1_000_000 + UInt64(attoseconds) / 1_000_000_000_000)
    }
}
