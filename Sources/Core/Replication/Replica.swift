import Paxos

/// A node as a deterministic state machine, covering its registers, peers and replication log. The replica performs no
/// I/O, reads no clock, and draws random numbers only from its seed.
///
///     effects = step(input, now)
///
/// The driver carries out the effects. The driver queues `writes` for the store in order and reports their completion
/// with `.durable`, transmits `sends`, and completes client requests from `endings`. The replica holds back any reply
/// that depends on a write until the write is durable, so the driver cannot send it too early (safety rules 1 and 2).
///
/// The type is noncopyable because Swift otherwise makes implicit copies around some method calls to preserve
/// evaluation order. Those copies cost 8% of the simulator's run time.
public struct Replica: ~Copyable {
    public internal(set) var configuration: ReplicaConfiguration
    let reader: any StoreReader

    // Voting
    var rounds: RoundBound
    /// The latest value of `rounds.bound` that is known to be durable.
    var durableRoundBound: UInt64
    var roundBoundCommit: UInt64 = 0
    /// Every register is treated as having promised at least this ballot.
    var floor: Ballot
    var live: RegisterTable<LiveRegister>
    /// Registers in the order of their promises, so that the oldest promise can be evicted.
    var promiseOrder = FIFO<RegisterKey>()
    /// The ballots of registers that were recently evicted from `live`.
    var recent: RecentBallots
    var settledRanges: SettledRanges
    /// Range promises, keyed by prefix. `rangeOrder` lists the promises in the order they were first made, so that the
    /// oldest can be evicted.
    var rangePromises: RegisterTable<RangePromise>
    var rangeOrder = FIFO<RegisterRange>()
    /// The ranges whose rows the driver is listing, keyed by prefix.
    var rangeScans: [RegisterKey: RangeScan] = [:]
    /// Acceptances whose registers can be evicted from `live` once their commit is durable.
    var awaitingDurability = FIFO<(commit: UInt64, key: RegisterKey)>()

    // Durability
    var commit: UInt64 = 0
    var durableThrough: UInt64 = 0
    /// When pending writes last made progress or were first queued, or `nil` if no write is pending.
    var writingSince: Moment?
    /// When the latest write reached the disk, and how long it took.
    var lastSync: (end: Moment, microseconds: UInt64)?
    /// Replies that are waiting for a commit to become durable, in commit order.
    var held = FIFO<(commit: UInt64, answer: Held)>()
    /// Messages from this node to itself.
    var loopback = FIFO<PeerMessage>()

    // Standing
    var standing: Standing
    /// A random ID for this run of the node, used to recognize replies to an earlier run.
    package let run: UInt64
    /// The peers that have reported, since this node started, how far they saw its store progress.
    var witnessed = NodeSet()
    /// The log position of the last durable acceptance.
    var durableFeedSequence: UInt64
    /// The furthest progress seen for each other store. `unwrittenWitnesses` lists the stores whose progress has not
    /// been persisted yet.
    var witnesses: [StoreID: StoreWitness]
    /// The latest state that each other store has reported to this node itself, after checking the one before.
    var marks: [StoreID: StoreMark]
    var past: StorePast
    var unwrittenWitnesses: Set<StoreID> = []
    var nextWitness: Moment?

    // Membership
    var succession: Succession?
    /// Buffered requests for the epoch that this node is about to activate.
    var early: [(message: PeerMessage, node: NodeID, lane: Lane)] = []
    /// Registers whose acceptances were undecided when this node started or became a voter, and are still undecided.
    /// Local reads do not show the latest versions of these registers, so the node must not serve requests until this
    /// set is empty.
    var openAtEntry: Set<RegisterKey> = []

    // Proposing
    var contests: RegisterTable<Contest>
    /// The fair queues of currently contended registers.
    var lines: [RegisterKey: WaitingLine] = [:]
    var rights: RangeRights
    var reads: [UInt64: ActiveRead] = [:]
    /// Maps a read's round to its request ID.
    var readRequests: [UInt64: UInt64] = [:]
    /// The voters that formed the most recent quorum, if known. Used only to decide which messages can be deferred.
    var quickest: NodeSet?
    var requestCount = 0
    var bulk = BulkQueue()
    var peerWindows: [PeerWindow] = []
    var fences: [Fence] = []
    var timers = TimerQueue<Timer>()
    var random: SplitMix64
    var refusing: Outcome.Refusal?

    // Gossip and recovery
    var settled: SettledPrefix
    var writtenSettledThrough: UInt64
    var peers: [NodeID: Peer]
    /// The peer that this node is catching up from. The peer was picked because its log listed versions that this node
    /// lacks. Only this peer is asked for log pages that include the versions themselves. If this node caught up from
    /// two peers at once, the requests to each peer would wait for the other peer, and catch-up would stall.
    var catchingUpFrom: NodeID?
    /// The commit of the last page that this node read while it was behind.
    var catchUpCommit: UInt64 = 0
    /// All other nodes that this node communicates with.
    var others: [NodeID] = []
    /// The stores of this node and of `others`, according to the membership.
    var stores: [NodeID: StoreID] = [:]
    /// The nodes with a working outgoing connection, whether or not they are cluster members.
    var linked = NodeSet()
    var isIndexing: Bool = false
    /// The node IDs in `peers`, stored as a bitmap because the sender of every message is checked against this set.
    var known = NodeSet()
    let recoveredCursors: [StoreID: UInt64]
    /// Whether this node has recently heard from a quorum. Without a quorum, requests fail immediately instead of
    /// timing out.
    var isQuorumReachable: Bool
    /// Whether a quorum is reachable but too few voters can store changes.
    var lacksStorage = false
    /// Whether `isNearPeer` has been true since the node started.
    var wasNearPeer = false
    var nextHeartbeat: Moment?
    var nextHousekeeping: Moment?

    // Time
    var clocks: ClockComparison
    /// The round-trip time to the nearest majority in microseconds: the latest one, and the one without queues.
    var delay: (latest: UInt64, least: UInt64) = (0, 0)
    /// How many microseconds longer a round trip to a majority takes in the bulk lane.
    var backlog: UInt64 = 0

    var now: Moment
    var effects = Effects()

    /// A reply that is held back until a commit is durable.
    enum Held {
        case message(PeerMessage, to: NodeID, Lane)
        case feed(Effects.FeedRequest)
    }

    /// The event that a timer delivers when it fires.
    enum Timer {
        case attempt(RegisterKey, Ballot)
        case turn(RegisterKey, after: Ballot)
        case deadline(RegisterKey, request: UInt64)
        case range(RegisterRange, Ballot)
        case readFallback(request: UInt64)
        case readDeadline(request: UInt64)
        case fenceDeadline(request: UInt64)
    }

    /// Creates the replica when a node starts or restarts.
    ///
    /// - Parameters:
    ///   - configuration: The node's identity, membership, timeouts and limits.
    ///   - recovered: The state read from the store, all of which must be durable.
    ///   - reader: Read access to the store, which `step` uses synchronously.
    ///   - now: The current monotonic time.
    public init(
        configuration: ReplicaConfiguration,
        recovered: RecoveredState,
        reader: any StoreReader,
        now: Moment
    ) {
        var configuration = configuration
        // Any operator can edit the configuration, so it never overrides the members of a shared cluster.
        if let entered = recovered.membership, entered.epoch > configuration.epoch || entered.isShared {
            configuration.membership = entered
        }
        self.configuration = configuration
        self.reader = reader
        self.now = now
        rounds = RoundBound(durable: recovered.roundBound)
        durableRoundBound = recovered.roundBound
        floor = .floor(epoch: configuration.epoch, round: recovered.roundBound)
        rights = RangeRights(configuration)
        var random = SplitMix64(seed: configuration.seed)
        run = random.next()
        self.random = random
        // Seed the tables from a separate generator, so that adding a table does not change the sequence in `random`.
        var seeds = SplitMix64(seed: ~configuration.seed)
        live = RegisterTable(seed: seeds.next())
        contests = RegisterTable(seed: seeds.next())
        recent = RecentBallots(limit: configuration.limits.recent, seed: seeds.next())
        rangePromises = RegisterTable(seed: seeds.next())
        settledRanges = SettledRanges(limit: max(1, configuration.limits.ranges / 8), seed: seeds.next())
        durableFeedSequence = recovered.feedSequence
        witnesses = recovered.witnesses
        marks = recovered.marks
        past = recovered.past
        let latest = recovered.sealed.map { $0.epoch > configuration.epoch ? $0 : configuration.membership }
        let isAlone = (latest ?? configuration.membership).quorum.voters == [configuration.node]
        standing = recovered.isQuarantined ? .quarantined : isAlone ? .voting : .waiting
        let unsettled = recovered.unsettled.filter { reader.register($0.key)?.feedSequence == $0.feedSequence }
        settled = SettledPrefix(last: recovered.feedSequence, unsettled: unsettled, settleAt: now)
        writtenSettledThrough = settled.through
        peers = [:]
        clocks = ClockComparison(node: configuration.node)
        recoveredCursors = recovered.cursors
        isQuorumReachable = standing == .voting
        for open in unsettled {
            var register = LiveRegister(stored: reader.register(open.key), floor: floor)
            register.isUnsettled = true
            live[open.key] = register
        }
        openAtEntry = settled.openKeys
        if let sealed = recovered.sealed, sealed.epoch > configuration.epoch {
            succession = Succession(membership: sealed)
        } else if let row = reader.register(Membership.key(configuration.epoch + 1)),
            !unsettled.contains(where: { $0.feedSequence == row.feedSequence })
        {
            // The next membership was chosen, but the node crashed before it recorded that it must stop voting in the
            // current epoch.
            noteMembership(Membership.key(configuration.epoch + 1), row.accepted)
        }
        notePeers()
    }

    /// Processes one input. Effects accumulate until `takeEffects()` is called.
    public mutating func step(_ input: ReplicaInput, now: Moment) {
        self.now = max(now, self.now)
        switch input {
        case .propose(let request, let key, let change, let deadline):
            propose(Contest.Request(id: request, change: change, deadline: deadline), key)
        case .read(let request, let key, let deadline):
            startRead(Contest.Request(id: request, change: .identity, deadline: deadline), key)
        case .batch(let batch):
            admit(batch)
        case .fence(let request, let round, let deadline):
            raiseFence(request, round: round, deadline: deadline)
        case .learned(let key, let chosen):
            if standing != .quarantined, !isFull { adopt(key, chosen) }
        case .strayed(let key, let version):
            if !isFull { displace(version, of: key) }
        case .received(let message, let node):
            arrived(message, from: node, in: .urgent)
        case .receivedBulk(let message, let node):
            arrived(message, from: node, in: .bulk)
        case .durable(let through):
            becameDurable(through)
        case .scanned(let range, let stored):
            scanned(range, stored)
        case .linkUp(let node):
            linked.insert(node)
            peers[node]?.isLinked = true
            peers[node]?.pullSince = nil
            peers[node]?.pullsAfter = nil
            nextHeartbeat = nil
        case .linkDown(let node):
            linked.remove(node)
            quickest = nil
            peers[node]?.isLinked = false
        case .clock(let reading):
            readClock(reading)
        case .indexing(let isIndexing):
            self.isIndexing = isIndexing
        case .readLogs:
            for node in others { peers[node]?.lastPull = nil }
            pullFeeds()
        case .tick:
            tick()
        case .stop(let refusal):
            refusing = refusal
            nextHeartbeat = nil
        case .resume:
            // A full disk has dropped decisions, so this is the end of an absence.
            for node in others { peers[node]?.caughtUpAt = nil }
            refusing = nil
            nextHeartbeat = nil
        }
        receiveOwnMessages()
        if bulk.hasRoom(at: self.now) { startBulkWork() }
    }

    private mutating func arrived(_ message: PeerMessage, from node: NodeID, in lane: Lane) {
        if case .membership(let membership) = message {
            // Accept a membership announcement from unknown nodes too, since they may have joined while this node
            // was down.
            learn(membership)
        } else if known.contains(node) {
            if !peerWindows.isEmpty { noteReply(message, from: node) }
            receive(message, from: node, in: lane)
        }
    }

    mutating func receiveOwnMessages() {
        while let message = loopback.popFirst() {
            receive(message, from: configuration.node)
        }
    }

    /// Returns and clears the effects of all steps since the last call.
    public mutating func takeEffects() -> Effects {
        effects.commit = commit
        defer { effects = Effects() }
        return effects
    }

    mutating func receive(_ message: PeerMessage, from node: NodeID, in lane: Lane = .urgent) {
        if isFull, message.fillsDisk { return }
        if succession != nil, keepsEarly(message, from: node, in: lane) { return }
        switch message {
        case .prepare(let key, let ballot): prepare(key, ballot, from: node, in: lane)
        case .promise(let key, let ballot, let accepted): promised(key, ballot, accepted, by: node)
        case .accept(let key, let accepted): accept(key, accepted, from: node, in: lane)
        case .accepted(let key, let ballot): voted(key, ballot, by: node)
        case .refused(let key, let ballot, let seen): refused(key, ballot, seen: seen, by: node)
        case .prepareRange(let range, let ballot): prepareRange(range, ballot, from: node)
        case .promiseRange(let range, let ballot, let touched): promisedRange(range, ballot, touched, by: node)
        case .refusedRange(let range, let ballot, let seen): refusedRange(range, ballot, seen: seen)
        case .read(let key, let round, let epoch): answerRead(key, round, epoch, from: node, in: lane)
        case .readReply(let key, let round, let epoch, let accepted):
            readReply(key, round, epoch, accepted, from: node)
        case .chosen(let key, let ballot): learnChosen(key, ballot, from: node, in: lane)
        case .fetch(let key): sendValue(key, to: node, in: lane)
        case .waiting(let key, let place): heardWaiting(key, place, of: node)
        case .value(let key, let accepted): adopt(key, accepted)
        case .feedPull(let range):
            if range.through == .max { peers[node]?.askedAfter = range.after }
            serveFeed(range, to: node)
        case .feed(let store, let after, let entries, let next, let head):
            peers[node]?.bulkProbe.isMerged = lane == .urgent
            takeFeed(store, after: after, entries, next: next, head: head, from: node)
        case .heartbeat(let heartbeat) where lane == .bulk: heardInBulkLane(heartbeat, from: node)
        case .heartbeat(let heartbeat): heard(heartbeat, from: node)
        case .membership(let membership): learn(membership)
        case .mergePull(let epoch, let cursor): serveMerge(epoch, after: cursor, to: node)
        case .mergePage(let page): takeMerge(page, from: node)
        // History transfer is handled outside the core, where the requester verifies the hash chain.
        case .historyPull, .history: break
        // Anti-entropy is handled outside the core, because it needs long scans and does not affect consensus.
        case .summaryPull, .summaryPage: break
        }
    }

    /// Whether the disk is too full to write (safety rule 23). Messages that would cause a write are dropped, and their
    /// contents are requested again until there is space.
    var isFull: Bool { if case .diskFull? = refusing { true } else { false } }

    // MARK: - Sending and writing

    /// Sends a message immediately, or drops it if there is no connection. The protocol tolerates lost messages.
    mutating func send(
        _ message: consuming PeerMessage,
        to node: NodeID,
        in lane: Lane = .urgent,
        canWait: Bool = false
    ) {
        if node == configuration.node {
            loopback.append(message)
        } else if linked.contains(node), known.contains(node) {
            effects.sends.append(Effects.Send(to: node, message: message, canWait: canWait, lane: lane))
        }
    }

    /// Sends a message once the `required` commit is durable.
    mutating func send(
        _ message: consuming PeerMessage,
        to node: NodeID,
        in lane: Lane = .urgent,
        after required: UInt64
    ) {
        if required <= durableThrough {
            send(message, to: node, in: lane)
        } else {
            hold(back: .message(message, to: node, lane))
        }
    }

    /// Holds a reply until all writes so far are durable. Waiting for the latest commit, rather than only the commit
    /// that the reply depends on, keeps `held` in commit order.
    mutating func hold(back answer: consuming Held) {
        held.append((commit, answer))
    }

    mutating func broadcast(
        _ message: PeerMessage,
        in lane: Lane,
        sparing spared: NodeSet = NodeSet(),
        after required: UInt64 = 0
    ) {
        for node in configuration.quorum.voters where !spared.contains(node) {
            send(message, to: node, in: lane, after: required)
        }
    }

    /// Sends a request to all voters. The members of the most recent quorum get the request immediately, because they
    /// are likely to reply first again. The messages to the other voters may be deferred.
    mutating func broadcastToQuickestFirst(_ message: PeerMessage, in lane: Lane, sparing spared: NodeSet) {
        for node in configuration.quorum.voters where !spared.contains(node) {
            send(message, to: node, in: lane, canWait: quickest.map { !$0.contains(node) } ?? false)
        }
    }

    mutating func write(_ write: consuming StoreWrite) {
        commit += 1
        if writingSince == nil { writingSince = now }
        effects.writes.append(write)
    }

    mutating func end(_ request: UInt64, _ outcome: Outcome) {
        requestCount -= 1
        guard request != Replica.ownRequest else { return }
        if bulk.isBusy { bulk.ended(request, at: now, base: delay.least) }
        effects.endings.append(Effects.Ending(request: request, outcome: outcome))
    }

    mutating func violate(_ violation: SafetyViolation) {
        if effects.violation == nil { effects.violation = violation }
    }

    private mutating func becameDurable(_ through: UInt64) {
        precondition(through <= commit, "a commit cannot become durable before it is written")
        if through > durableThrough {
            lastSync = writingSince.map { (now, now.microseconds - $0.microseconds) }
            writingSince = through == commit ? nil : now
        }
        durableThrough = max(durableThrough, through)
        if roundBoundCommit <= durableThrough { durableRoundBound = rounds.bound }
        while held.first?.commit ?? .max <= durableThrough, let first = held.popFirst() {
            switch first.answer {
            case .message(let message, let node, let lane): send(message, to: node, in: lane)
            case .feed(let request): effects.feedRequests.append(request)
            }
        }
        while let first = awaitingDurability.first, first.commit <= durableThrough {
            _ = awaitingDurability.popFirst()
            // Log positions are assigned consecutively, in commit order.
            durableFeedSequence += 1
            rest(first.key)
        }
        endFences()
        pullNextPages()
        if let succession, let activation = succession.activation, activation <= durableThrough {
            enterEpoch(succession.membership)
        }
    }

    private mutating func tick() {
        while let timer = timers.popDue(now) {
            switch timer {
            case .attempt(let key, let ballot): attemptTimedOut(key, ballot)
            case .turn(let key, let first): turnPassed(key, first)
            case .deadline(let key, let request): deadlinePassed(key, request)
            case .range(let range, let ballot): rangeTimedOut(range, ballot)
            case .readFallback(let request): readTimedOut(request)
            case .readDeadline(let request): readDeadlinePassed(request)
            case .fenceDeadline(let request): fenceDeadlinePassed(request)
            }
        }
        if nextHeartbeat.map({ $0 <= now }) ?? true {
            nextHeartbeat = now.advanced(byMicroseconds: configuration.timing.heartbeat)
            sendHeartbeats()
        }
        if nextHousekeeping.map({ $0 <= now }) ?? true {
            nextHousekeeping = now.advanced(byMicroseconds: 50_000)
            noteQuorum()
            noteStorage()
            askForMerges()
            tryToActivate()
            expireBulkWork()
            settleOverdue()
            pullFeeds()
            if !isFull { writeSettledThrough() }
            if !isFull { writeWitnesses() }
        }
    }
}

extension PeerMessage {
    /// Whether handling this message may write to the store.
    fileprivate var fillsDisk: Bool {
        switch self {
        case .prepare, .prepareRange, .accept, .chosen, .value, .feed, .mergePage: true
        default: false
        }
    }
}
