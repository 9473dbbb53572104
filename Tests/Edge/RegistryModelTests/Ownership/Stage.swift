import Formats
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication

/// A cluster of three nodes that starts from a situation and performs one step. Each node starts when it is first needed.
actor Stage {
    struct Node {
        let id: NodeID
        let registers: MemoryRegisters
        let server: TestServer
        let outbox: DevelopmentOutbox
        let isCurrent: Bool
    }

    var situation: Situation

    /// The node that lags. It is away in all other steps, so it never confirms a merger that it then doesn't know of.
    private static let straggler = NodeID(3)

    private let supervisor = Supervisor()
    private let registers: MemoryRegisters
    private let clock: TestClock
    private var nodes: [NodeID: Node] = [:]

    init(_ situation: Situation) {
        self.situation = situation
        registers = MemoryRegisters(store: situation.store, supervisor: supervisor)
        clock = TestClock(now: situation.ledger.now)
        if Cast.isSealed { registers.followMemberships() }
    }

    var ledger: Ledger {
        get { situation.ledger }
        _modify { yield &situation.ledger }
    }

    var cast: Cast { situation.cast }

    /// Returns the situation after the step, and whether the step had any effect. A step that is meant to kill a node has
    /// none if the node finishes first.
    func perform(_ step: Step) async throws -> (situation: Situation, hadEffect: Bool) {
        let (before, writeCount, home) = (situation.store, ledger.writeCount, situation.home)
        let (other, erasures) = (Cast.isSealed ? home : NodeID(3 - home.rawValue), ledger.erasureCount)
        for member in cast.members.values { _ = await node(member.node) }
        situation.steps.append(step)
        situation.trace.append("\(step)")
        ledger.isTroubled = step.trouble != nil || !situation.isSettled
        var delay = step.operation.delay
        if case .with(let second, _) = step.trouble { delay = max(delay, second.delay) }
        if delay > 0 { await pass(seconds: delay) }

        var settles = true
        switch step.trouble {
        case nil, .hurried:
            try await perform(step.operation, on: node(home))
            settles = step.trouble == nil
        case .lagging:
            try await perform(step.operation, on: node(Self.straggler, knowing: situation.earlierStore))
        case .dies(let writes):
            supervisor.kill(home, afterWrites: writes)
            try await perform(step.operation, on: node(home))
            guard supervisor.isDead(home) else { return (situation, false) }
            (situation.home, settles) = (other, false)
        case .with(let second, let seed):
            let (first, rival) = (await node(home), await node(other))
            let isHeld = ledger.isHeld
            ledger.isRacingHold = !isHeld
            defer { ledger.isRacingHold = false }
            supervisor.startRace(of: [home, other], seed: seed)
            async let one: Void = race(step.operation, on: first)
            async let two: Void = race(second, on: rival)
            _ = try await (one, two)
        }
        guard delay > 0 || ledger.writeCount > writeCount else { return (situation, false) }
        // A real erasure waits until the notices before it are queued, and a real node keeps its memory between steps.
        if !settles, ledger.erasureCount > erasures {
            // These notices then count as seen by all, and only a company's own node can address some of them.
            let (seen, companies) = (situation.seenNoticeRows, Cast.carriers.compactMap { cast.members[$0]?.node })
            for id in [home] + companies.filter({ $0 != home && !supervisor.isDead($0) }) {
                await sendNotices(of: node(id), besides: seen)
            }
        }
        situation.earlierStore = before
        situation.isSettled = false
        var next = settles ? try await settle() : snapshot()
        if case .lagging = step.trouble { next.earlierStore = next.store }
        return (next, true)
    }

    private func race(_ operation: OwnershipOperation, on node: Node) async throws {
        await supervisor.waitForTurn(of: node.id)
        defer { supervisor.leaveRace(node.id) }
        try await perform(operation, on: node)
    }

    /// Does all background work, and checks the invariants.
    func settle() async throws -> Situation {
        let seen = situation.seenNoticeRows
        let node = await node(situation.home)
        try await work(on: node)
        // Another node takes over a job after half a minute.
        for _ in 0..<(Cast.isSealed ? 10 : 5) {
            await pass(seconds: 40)
            let writes = ledger.writeCount
            try await work(on: node)
            if let straggler = nodes[Self.straggler], !straggler.isCurrent {
                straggler.registers.catchUp()
                try await work(on: straggler)
            }
            // The nodes with keys get only what the home node leaves.
            if ledger.writeCount == writes {
                for member in Cast.carriers.compactMap({ cast.members[$0] }) {
                    try await work(on: self.node(member.node))
                }
            }
            if ledger.writeCount == writes { break }
        }
        await sendNotices()
        // A node that has erased a notice's recipient still knows it, even if that node was lagging.
        if let straggler = nodes[Self.straggler] { await sendNotices(of: straggler, besides: seen) }
        let sent = situation.sent
        ledger.checkSettled(sent: sent, on: node.id.rawValue)
        (situation.sent, situation.isSettled) = ([], true)

        // The probes write too, so only their findings are kept.
        var settled = snapshot()
        if settled.isIntact { try await probe(on: node) }
        if ledger.breaches.count > settled.ledger.breaches.count {
            (settled.ledger.breaches, settled.trace) = (ledger.breaches, situation.trace)
        }
        return settled
    }

    func snapshot() -> Situation {
        situation.store = registers.store
        return situation
    }

    // MARK: - Nodes

    static var policy: ClusterPolicy {
        var sessions = SessionPolicy()
        (sessions.idle, sessions.absolute) = (Time.day, Time.day)
        return ClusterPolicy(sessions: sessions)
    }

    /// `store` is what the node knows if it lags.
    func node(_ id: NodeID, knowing store: MemoryStore? = nil) async -> Node {
        if let node = nodes[id] { return node }
        let registers = MemoryRegisters(beside: registers, node: id)
        if let store { registers.fallBehind(to: store) }
        let random = SeededRandom(seed: SplitMix64.mixed(situation.store.lastPosition << 8 | UInt64(id.rawValue)))
        let identifiers = IdentifierSource { random.next() }
        // In a sealed sequence, any node may send the code that an operation waits for.
        let outbox = (Cast.isSealed ? nodes.values.first?.outbox : nil) ?? DevelopmentOutbox { [clock] in clock.now }
        // Only one node looks for due work, so it is always that node's turn.
        var limits = RegistryFixture.limits
        limits.takeoverDelay = 0
        // These nodes go on hearing one that has died.
        limits.busyJobSilence = limits.jobSilence
        let registry = Registry(
            registers: registers,
            keyring: cast.members.values.first { $0.node == id }?.keyring ?? .empty,
            policy: Self.policy,
            limits: limits,
            clock: { [clock] in clock.now },
            identifiers: identifiers,
            messenger: outbox,
            hasher: PasswordHasher(
                cost: ScryptCost(logRounds: 1, blockSize: 1, parallelism: 1),
                identifiers: identifiers
            )
        )
        await registry.start()
        let node = Node(
            id: id,
            registers: registers,
            server: TestServer(registry),
            outbox: outbox,
            isCurrent: store == nil
        )
        nodes[id] = node
        return node
    }

    @discardableResult
    func send(_ request: Request, as client: Client?, to node: Node) async throws -> Reply {
        if Cast.isSealed, client?.name == cast.administrator.name { return try await sendJointly(request, to: node) }
        let node = await ownNode(of: client, or: node)
        // Real requests that follow each other are never decided in the same millisecond.
        clock.advance(milliseconds: 5)
        ledger.now = clock.now
        var token = client?.token
        if let client, let session = cast.sessions[client.name] {
            let isFresh = ledger.now < session.time.adding(milliseconds: 20 * Time.hour)
            token = isFresh ? session.token : try await logIn(client.name, with: session.login, on: node)
        }
        let reply = try await node.server.respond(to: request, token: token)
        let answer = reply.isSuccess ? "" : " " + (reply.json?["detail"]?.string ?? "")
        let name = client?.name ?? "stranger"
        situation.trace.append(
            "    node \(node.id.rawValue), \(name): \(request.method) \(request.uri) \(request.payload ?? "") -> \(reply.status)\(answer)"
        )
        if reply.status == 500 { ledger.report(.noServerError, "\(request.route) did") }
        try observeWrites()
        return reply
    }

    /// Opens the session that `send` uses for the client with this name, and returns its token.
    func logIn(_ name: String, with login: Request, on node: Node) async throws -> String? {
        // Only its own company's nodes can compare a password.
        let account = login["mail"].flatMap { MailAddress($0) }.flatMap(node.server.registry.records.tables.account)
        var node = node
        if let member = (account?.record.ocn ?? ledger.record?.ocn).flatMap({ cast.members[$0] }) {
            node = await self.node(member.node)
        }
        guard let token = try await node.server.respond(to: login, token: nil)["token"] else { return nil }
        let now = ledger.now
        situation.cast.sessions[name] = (login, token, now)
        return token
    }

    func work(on node: Node) async throws {
        await node.server.runDueWork()
        try observeWrites()
    }

    /// Sends the notices that are due, and then moves the clock.
    func pass(seconds: Int) async {
        await sendNotices()
        clock.advance(seconds: seconds)
        ledger.now = clock.now
        if seconds > 60 { situation.trace.append("    the clock moves to \(clock.now)") }
    }

    /// Every node looks for notices, and a recipient gets what any of them finds.
    private func sendNotices() async {
        let (seen, home) = (situation.seenNoticeRows, await node(situation.home))
        // Only a company's own nodes write to its people.
        for member in cast.members.values { _ = await node(member.node) }
        for node in [home] + nodes.values.filter({ $0.id != home.id && $0.isCurrent && !supervisor.isDead($0.id) }) {
            await sendNotices(of: node, besides: seen)
        }
    }

    private func sendNotices(of node: Node, besides seen: Set<[UInt8]>) async {
        for batch in await node.server.registry.messages.notices(since: .epoch, seen: seen) {
            situation.seenNoticeRows.insert(batch.row)
            for notice in batch.notices {
                situation.sent.append((notice.event.name, notice.address.text))
                situation.trace.append(
                    "        node \(node.id.rawValue): \(notice.event.name) to \(notice.address.text)"
                )
            }
        }
    }

    private func observeWrites() throws {
        for write in supervisor.takeWrites() {
            let opened = Supervisor.Write(
                key: write.key,
                history: write.history.map { cast.keyring.opened(write.key, $0) }
            )
            if let line = try ledger.observe(opened) { situation.trace.append("        " + line) }
        }
    }

    /// A value that no other request in the sequence has, such as `name-0012`.
    func unique(_ kind: String) -> String {
        situation.valueCount += 1
        return "\(kind)-" + String(10_000 + situation.valueCount).dropFirst()
    }
}
