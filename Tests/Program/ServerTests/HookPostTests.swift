import Formats
import GuardedHTTP
import HTTPTestSupport
import HTTPTypes
import Networks
import Notification
import Numbering
import Paxos
import Registry
import RegistryHTTP
import RegistryTestSupport
import Server
import Synchronization
import Testing

@Suite("Webhooks in a cluster", .timeLimit(.minutes(1)))
struct HookPostTests {
    /// The fixture's clock, which stands still until a test sets it.
    private struct Clock: MessageClock {
        let clock: RegistryTestSupport.TestClock

        var now: Timestamp { clock.now }

        func wait(until time: Timestamp) async {}
    }

    /// Two nodes of one cluster.
    private struct Cluster {
        let fixture: RegistryFixture
        let second: Registry

        init(hasCompanyKey: Bool = false) async throws {
            fixture = try await RegistryFixture(hasCompanyKey: hasCompanyKey)
            second = await fixture.peer(NodeID(2)).registry
        }

        /// A node's webhook dispatcher, as it is after startup.
        func post(_ registry: Registry, room: Int = 400) throws -> WebhookDispatcher {
            WebhookDispatcher(
                registry: registry,
                members: [1, 2],
                networks: try #require(AddressNetworks(["127.0.0.1"])),
                clock: Clock(clock: fixture.clock),
                room: room
            )
        }

        /// Allocates a number to Verizon, and requests it for Telnyx.
        func port(at node: Registry) async throws {
            let (number, allocation) = (HookPostTests.number, RegistryFixture.request("a", fixture.verizonCaller))
            _ = try await node.numbers.allocate(number, to: nil, changes: .none, allocation)
            _ = try await node.ports.request(
                of: number,
                to: nil,
                pin: nil,
                RegistryFixture.request("b", fixture.telnyxCaller)
            )
        }

        func addHook(_ address: String, _ caller: Caller) async throws {
            let draft = HookDraft(address: try #require(WebAddress(address)), ocn: caller.ocn)
            _ = try await fixture.registry.hooks.add(
                draft,
                RegistryFixture.request("hook-" + address.suffix(3), caller)
            )
        }
    }

    private static let number = RegistryFixture.number("+12127360001")

    private static func work(_ posts: WebhookDispatcher...) async {
        for post in posts {
            while await post.feed.step() {}
            await post.sender.sendDue()
        }
    }

    private static func id(_ asked: LocalServer.Asked) throws -> String? {
        asked.headers[try #require(HTTPField.Name("webhook-id"))]
    }

    @Test("Each carrier gets one event for each change to its numbers and ports, whichever nodes know of it")
    func carriers() async throws {
        let cluster = try await Cluster()
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            let (verizon, telnyx) = (cluster.fixture.verizonCaller, cluster.fixture.telnyxCaller)
            let posts = [try cluster.post(cluster.fixture.registry), try cluster.post(cluster.second)]
            _ = try await cluster.fixture.registry.numbers.allocate(
                RegistryFixture.number("+12127360009"),
                to: nil,
                changes: .none,
                RegistryFixture.request("early", verizon)
            )
            cluster.fixture.clock.advance(seconds: 1)
            try await cluster.addHook(address + "/9104", verizon)
            try await cluster.addHook(address + "/073H", telnyx)
            _ = try await cluster.fixture.registry.numbers.allocate(
                Self.number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a", verizon)
            )
            cluster.fixture.clock.advance(seconds: 1)
            // Two changes between polls: the feed has only the last version.
            _ = try await cluster.fixture.registry.numbers.lock(
                Self.number,
                [.carrierPort],
                RegistryFixture.request("b", verizon)
            )
            _ = try await cluster.fixture.registry.numbers.unlock(
                Self.number,
                [.carrierPort],
                RegistryFixture.request("c", verizon)
            )
            cluster.fixture.clock.advance(seconds: 1)
            _ = try await cluster.second.ports.request(
                of: Self.number,
                to: nil,
                pin: nil,
                RegistryFixture.request("d", telnyx)
            )
            for _ in 0..<2 { await Self.work(posts[0], posts[1]) }
        }
        func told(_ path: String) throws -> [String] {
            try server.asked.filter { $0.path == path }.map { asked in
                let event = try JSONParser.parse(asked.body)
                #expect(event["data"]?["number"]?.string == Self.number.description)
                return "\(event["type"]?.string ?? "") \(event["data"]?["version"].map { "\($0)" } ?? "")"
            }.sorted()
        }
        #expect(
            try told("/9104").map { $0.prefix { $0 != " " } } == [
                "number.allocate", "number.port", "number.update", "number.update",
            ]
        )
        #expect(try told("/073H").count == 1)
        #expect(Set(try server.asked.map(Self.id)).count == server.asked.count)
        let event = try JSONParser.parse(try #require(server.asked.first { $0.path == "/073H" }).body)
        #expect(event["data"]?["port"]?["state"]?.string == "requested")
        #expect(event["data"]?["operation"]?.string == "requestPort")
    }

    @Test("No company's webhook gets another member's events")
    func companies() async throws {
        let cluster = try await Cluster()
        let shared = try await SharedCluster(cluster.fixture)
        let (registry, telnyx) = (cluster.fixture.registry, cluster.fixture.telnyxCaller)
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            func add(_ path: String, _ ocn: OCN?, by company: SharedCluster.Company) async throws -> String {
                let draft = HookDraft(address: try #require(WebAddress(address + path)), ocn: ocn)
                return try await registry.hooks.add(draft, company.request).hook.record.id
            }
            _ = try await add("/alpha-all", nil, by: shared.alpha)
            _ = try await add("/beta-all", nil, by: shared.beta)
            _ = try await add("/beta-own", telnyx.ocn, by: shared.beta)
            await #expect(throws: RequestFailure.self) { try await add("/planted", telnyx.ocn, by: shared.alpha) }
            _ = try await registry.numbers.allocate(
                Self.number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a", telnyx)
            )
            await Self.work(try cluster.post(registry))
            #expect(server.asked.map(\.path).sorted() == ["/beta-all", "/beta-own"])
        }
    }

    @Test("A port requested at a rival's node waits for the webhook's own company, and its mark quotes no response")
    func sealed() async throws {
        let cluster = try await Cluster(hasCompanyKey: true)
        let shared = try await SharedCluster(cluster.fixture)
        let server = LocalServer { _, _ in .init(200, "stored at /token") }
        try await server.run { address in
            try await cluster.addHook(address, cluster.fixture.verizonCaller)
            try await cluster.port(at: shared.beta.registry)
            let rival = try cluster.post(shared.beta.registry)
            cluster.fixture.clock.advance(days: 2)
            await Self.work(rival)
            #expect(await rival.sender.messages.isEmpty)

            for _ in 0..<2 { await Self.work(try cluster.post(shared.alpha.registry)) }
            let ids = try server.asked.compactMap(Self.id)
            #expect(ids.map { shared.beta.registry.messages.mark($0)?.problem } == ["200", "200"])
        }
    }

    @Test("Events that arrived before older changes survive a restart, and are not read again once sent")
    func missed() async throws {
        let cluster = try await Cluster(hasCompanyKey: true)
        let shared = try await SharedCluster(cluster.fixture)
        let (node, clock) = (shared.alpha.registry, cluster.fixture.clock)
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            clock.advance(days: 1)
            try await cluster.addHook(address, cluster.fixture.verizonCaller)
            let first = try cluster.post(node)
            try await cluster.port(at: shared.beta.registry)
            let port = node.hooks.head
            clock.advance(days: -1)
            for line in 1000...1000 + port {
                let number = RegistryFixture.number("+1212736\(line)")
                let request = RegistryFixture.request("old-\(line)", cluster.fixture.verizonCaller)
                _ = try await node.numbers.allocate(number, to: nil, changes: .none, request)
            }
            clock.advance(days: 1)
            try #require(await node.hooks.position(of: clock.now) > port)
            // Progress is checked in every 40th round, and stored at the check after that.
            for _ in 0...80 { await first.feed.step() }
            #expect(await first.sender.unfinished.count == 2)

            let second = try cluster.post(node)
            for _ in 0...80 { await Self.work(second) }
            #expect(server.asked.count == 2)

            let third = try cluster.post(node)
            await Self.work(third)
            #expect(await third.sender.messages.isEmpty)
        }
    }

    @Test("One operator's node with a company key neither waits to catch up nor stores its progress")
    func oneOperator() async throws {
        let cluster = try await Cluster(hasCompanyKey: true)
        let node = cluster.fixture.registry
        cluster.fixture.registers.setBehind(true)
        #expect(node.messages.hasCaughtUp)
        let post = try cluster.post(node)
        for _ in 0...40 { await post.feed.step() }
        #expect(await node.hooks.finishedPosition() == nil)
    }

    @Test("The events that a rival's node had queued go to the company that starts sealing")
    func adoption() async throws {
        let cluster = try await Cluster(hasCompanyKey: true)
        var shared = try await SharedCluster(cluster.fixture)
        try await shared.admit("delta", carriers: [])
        try await shared.list([RegistryFixture.verizon], with: "delta")
        let (beta, delta) = (shared.beta.registry, shared.companies[3])
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            let draft = HookDraft(address: try #require(WebAddress(address)), kinds: [.port], ocn: nil)
            _ = try await delta.registry.hooks.add(draft, delta.request)
            try await cluster.port(at: beta)
            let (rival, own) = (try cluster.post(beta), try cluster.post(delta.registry))
            for post in [rival, own] { while await post.feed.step() {} }
            #expect(await rival.sender.unfinished.count == 1)

            try await delta.listKeys(delta.registry.records.keyring)
            await rival.sender.sendDue()
            #expect(server.asked.isEmpty)
            // Queued events are checked in every 40th round.
            for _ in 0..<40 { await Self.work(rival, own) }
            #expect(server.asked.count == 1)
            #expect(await rival.sender.messages.isEmpty)
        }
    }

    @Test("When a node dies, another node sends its pending events, and none is sent twice")
    func adoptAbandoned() async throws {
        let cluster = try await Cluster()
        let server = LocalServer { _, _ in .init(200, "thanks") }
        try await server.run { address in
            let caller = cluster.fixture.verizonCaller
            try await cluster.addHook(address, caller)
            _ = try await cluster.fixture.registry.numbers.allocate(
                Self.number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a", caller)
            )
            // The node that decided it is gone before it has sent anything.
            let other = try cluster.post(cluster.second)
            await Self.work(other)
            #expect(server.asked.isEmpty, "it may still be at it")
            cluster.fixture.clock.advance(seconds: 5)
            await Self.work(other)
            #expect(server.asked.count == 1)
            // It comes back, with nothing in memory.
            let back = try cluster.post(cluster.fixture.registry)
            await Self.work(back, other)
            #expect(server.asked.count == 1)
            let hook = try #require(cluster.fixture.registry.hooks.active.first)
            let delivery = try #require(await back.deliveries(of: hook.id).first)
            #expect(delivery.state == "sent" && delivery.node == 2 && delivery.answer == "200 thanks")
            #expect(try Self.id(server.asked[0]) == delivery.event)
            // The event is resent with the same ID, once per request.
            for _ in 0..<2 {
                let request = RegistryFixture.request("again", caller)
                let sent = try await cluster.fixture.registry.hooks.resend(delivery.id, of: hook.id, request)
                #expect(sent.state == "sent" && sent.event == delivery.event)
            }
            #expect(try server.asked.map(Self.id) == [delivery.event, delivery.event])
        }
    }

    @Test("An event that was in flight when its node died is sent again within seconds")
    func takeoverInFlight() async throws {
        let cluster = try await Cluster()
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            let (caller, registry) = (cluster.fixture.verizonCaller, cluster.fixture.registry)
            try await cluster.addHook(address, caller)
            _ = try await registry.numbers.allocate(
                Self.number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a", caller)
            )
            let dying = try cluster.post(registry)
            await dying.feed.step()
            let id = try #require(await dying.sender.messages.first).message.id.description
            let now = cluster.fixture.clock.now
            let state = MessageMark.State.sending(until: now.adding(milliseconds: 60_000))
            #expect(
                await registry.messages.keep(
                    MessageMark(id: id, owner: 1, queuedAt: now, state: state, attempts: 1, problem: nil)
                )
            )
            let other = try cluster.post(cluster.second)
            await Self.work(other)
            #expect(server.asked.isEmpty)
            cluster.fixture.clock.advance(seconds: 5)
            await Self.work(other)
            #expect(try server.asked.map(Self.id) == [id])
        }
    }

    @Test("A webhook is failing from a refused event until its delivery")
    func failing() async throws {
        let cluster = try await Cluster()
        let status = Mutex(500)
        let server = LocalServer { _, _ in .init(status.withLock { $0 }, "") }
        try await server.run { address in
            let (caller, registry) = (cluster.fixture.verizonCaller, cluster.fixture.registry)
            let post = try cluster.post(registry)
            try await cluster.addHook(address, caller)
            _ = try await registry.numbers.allocate(
                Self.number,
                to: nil,
                changes: .none,
                RegistryFixture.request("a", caller)
            )
            await Self.work(post)
            #expect(await registry.hooks.failing(visibleTo: caller).count == 1)
            #expect(await registry.hooks.failing(visibleTo: cluster.fixture.telnyxCaller).isEmpty)
            status.withLock { $0 = 200 }
            cluster.fixture.clock.advance(seconds: 10)
            await Self.work(post)
            #expect(await registry.hooks.failing(visibleTo: caller).isEmpty)
        }
    }

    @Test("A URL that could never receive events is rejected before the webhook is created")
    func addresses() async throws {
        let fixture = try await RegistryFixture()
        let networks = try #require(AddressNetworks(["127.0.0.1"]))
        let clock = Clock(clock: fixture.clock)
        let some = WebhookDispatcher(registry: fixture.registry, members: [1], networks: networks, clock: clock)
        let none = WebhookDispatcher(registry: fixture.registry, members: [1], networks: .none, clock: clock)
        for (text, isGood) in [("http://127.0.0.1/", true), ("https://127.0.0.2/", false), ("https://[::1]/", false)] {
            let address = try #require(WebAddress(text))
            #expect((some.problem(of: address) == nil) == isGood, "\(text)")
            #expect(none.problem(of: address) != nil, "\(text)")
        }
        let named = try #require(WebAddress("https://carrier.example/"))
        #expect(none.problem(of: named) == nil)
    }

    @Test("A webhook that falls behind pauses reading, and eventually gets every event")
    func backlog() async throws {
        let cluster = try await Cluster()
        let isDown = Switch()
        let server = LocalServer { _, _ in .init(isDown.isOn ? 503 : 200, "") }
        try await server.run { address in
            let caller = cluster.fixture.verizonCaller
            try await cluster.addHook(address, caller)
            let order = JobSpec(
                operation: .allocate,
                selection: .range(first: RegistryFixture.number("+12122201000"), count: 200)
            )
            _ = try await cluster.fixture.registry.jobs.place(order, RegistryFixture.request("many", caller))
            let post = try cluster.post(cluster.fixture.registry, room: 50)
            isDown.isOn = true
            await Self.work(post)
            #expect((50..<120).contains(await post.sender.messages.count))
            isDown.isOn = false
            for _ in 0..<6 {
                cluster.fixture.clock.advance(seconds: 1_000)
                await Self.work(post)
            }
        }
        let ids = try server.asked.map(Self.id)
        #expect(Set(ids).count == 200 && ids.count < 205)
    }
}

/// A value that a test changes while other tasks read it.
private final class Switch: Sendable {
    private let state = Mutex(false)

    var isOn: Bool {
        get { state.withLock { $0 } }
        set { state.withLock { $0 = newValue } }
    }
}
