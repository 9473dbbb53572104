import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Alpha has Verizon, beta has Telnyx, and gamma is a stranger to both.
@Suite("What an administrator sees of other member companies", .inEachCountry)
struct RivalViewTests {
    private let cluster: SharedCluster
    private let numbers = (1...4).map { RegistryFixture.number("\(home)212220012\($0)") }

    private var registry: Registry { cluster.alpha.registry }
    private var verizon: RegistryRequest { request(cluster.fixture.verizonCaller) }
    private var telnyx: RegistryRequest { request(cluster.fixture.telnyxCaller) }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture())
        for number in numbers {
            _ = try await registry.numbers.allocate(number, to: nil, changes: .none, verizon)
        }
    }

    private func request(_ caller: Caller) -> RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: caller)
    }

    /// What the administrators of alpha, beta and gamma get.
    private func answers<Value>(_ ask: (Caller) async throws -> Value) async throws -> [Value] {
        var values: [Value] = []
        for company in cluster.companies { values.append(try await ask(company.caller)) }
        return values
    }

    @Test("Lists, counts and searches of ports have only those with a side that the company oversees")
    func ports() async throws {
        _ = try await registry.ports.request(of: numbers[0], to: nil, pin: nil, telnyx)
        _ = try await registry.portOrders.place(
            PortOrderDraft(numbers: [numbers[1]], dueAt: nil, reference: "PO-1"),
            telnyx
        )
        let pages = try await answers { try await registry.portQueue.list(.init(limit: 9), caller: $0) }
        #expect(pages.map(\.entries.count) == [2, 2, 0])
        let counts = try await answers {
            await registry.portQueue.counts(for: $0).map { $0.attention + $0.waiting + $0.scheduled }
        }
        #expect(counts == [2, 2, 0])
        for number in numbers.prefix(2) {
            let query = PortQueueQuery(view: .all, text: "\(number)", limit: 9)
            let totals = try await answers { try await registry.portQueue.list(query, caller: $0).total }
            #expect(totals == [1, 1, 0])
        }
    }

    @Test("A port doesn't name the other company's administrator or its request, even to a carrier's staff")
    func authors() async throws {
        let asked = try cluster.beta.request
        _ = try await registry.ports.request(of: numbers[0], to: RegistryFixture.telnyx, pin: nil, asked)
        let version = try #require(cluster.fixture.registers.local(RegisterKeys.key(numbers[0]))).version
        let entry = Versioned(try NumberRecord(decoding: version.content), version: version.number)
        #expect(
            await registry.portQueue.timeline(of: ShownPort(entry, for: asked.caller, at: .epoch), caller: asked.caller)
                .events.map(\.author) == [
                    asked.caller.actor
                ]
        )
        for reader in [try cluster.alpha.caller, verizon.caller] {
            #expect(
                await registry.portQueue.timeline(of: ShownPort(entry, for: reader, at: .epoch), caller: reader).events
                    .map(\.author) == [nil]
            )
            let history = try await registry.numbers.history(of: numbers[0], caller: reader).entries
            let feed = try await registry.changes.list(from: .beginning, limit: 1_000, caller: reader).changes
            let steps = (history.map(\.provenance) + feed.map(\.provenance)).filter { $0.operation == .requestPort }
            #expect(steps.map(\.requestID.text) == ["withheld", "withheld"])
        }
    }

    @Test("The cursor of a forked account is not its address")
    func forkCursor() async throws {
        let key = RegisterKeys.key(cluster.beta.mail)
        let earlier = try #require(cluster.fixture.registers.store.registers[key])
        var draft = AccountDraft()
        draft.isDisabled = true
        _ = try await cluster.beta.registry.accounts.change(cluster.beta.mail, draft, cluster.beta.request)
        cluster.fixture.registers.fork(key, to: earlier)
        await registry.runDueWork()
        let cursors = try registry.forks.keys(caller: cluster.alpha.caller).map(\.cursor)
        #expect(cursors.map { $0.contains("beta") } == [false])
    }

    @Test("A list continues past another member's rows, and no cursor names one")
    func paging() async throws {
        let other = RegistryFixture.number("\(home)2122200129")
        _ = try await registry.numbers.allocate(other, to: nil, changes: .none, telnyx)
        _ = try await registry.portOrders.place(
            PortOrderDraft(numbers: [other], dueAt: nil, reference: "PO-1"),
            verizon
        )
        for number in numbers {
            _ = try await registry.portOrders.place(
                PortOrderDraft(numbers: [number], dueAt: nil, reference: "PO-1"),
                telnyx
            )
        }
        let pages = try await answers {
            try await registry.portQueue.page(.init(limit: 1), from: nil, caller: $0)
        }
        #expect(pages.map(\.entries.count) == [1, 1, 0])
        #expect(pages.map { $0.next != nil } == [true, true, false])
    }

    @Test("Only the two companies of a port list its reversal")
    func reversals() async throws {
        _ = try await registry.ports.handOver(numbers[0], to: RegistryFixture.telnyx, verizon)
        _ = try await registry.portReversals.request(.number(numbers[0]), cause: .other, verizon)
        let counts = try await answers {
            try await registry.portReversals.list(limit: 1, caller: $0).items.count
        }
        #expect(counts == [1, 1, 0])
    }

    @Test("Only its own company lists a block request, is told of it, and sees its forked values")
    func blockRequests() async throws {
        let draft = BlockRequestDraft(areaCode: try #require(AreaCode("\(home.code)-212")), purpose: "A hospital")
        let sent = cluster.alpha.outbox.entries.count
        let id = try await registry.blockRequests.ask(draft, for: nil, telnyx).record.id
        let told = cluster.alpha.outbox.entries.dropLast(sent).map { entry -> MailAddress? in
            if case .mail(let mail, _) = entry.recipient { mail } else { nil }
        }
        #expect(told == [cluster.beta.mail])
        let pages = try await answers { try await registry.blockRequests.list(of: nil, limit: 1, caller: $0) }
        #expect(pages.map(\.items.count) == [0, 1, 0] && pages[0].next == nil)

        let key = RegisterKeys.key(id)
        let open = try #require(cluster.fixture.registers.store.registers[key])
        _ = try await registry.blockRequests.withdraw(id, telnyx)
        cluster.fixture.registers.fork(key, to: open)
        await registry.runDueWork()
        let fields = try await answers { registry.forks.fork(key, caller: $0).values.map(\.fields.count) }
        #expect(fields == [[0, 0], [1, 1], [0, 0]])
    }

    @Test("A merger's preview doesn't tell a stranger about ports")
    func mergers() async throws {
        _ = try await registry.ports.request(of: numbers[0], to: nil, pin: nil, telnyx)
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        let plans = try await answers { try await registry.dryRun().mergers.start(scope, request($0)).record }
        #expect(plans.map { $0.planned[.numbers] } == [4, 4, 4])
        #expect(plans.map { $0.conflicts.contains { $0.kind == .portBetweenCarriers } } == [true, true, false])
        var merger = plans[0]
        merger.planned[.customers] = 7
        let customers = try await answers { merger.shown(to: $0).planned[.customers] }
        #expect(customers == [7, 0, 0])
    }

    @Test("The route feed has every number, and shows the losing company no more than its carrier")
    func routes() async throws {
        let routing = try PortRouting.Changes(reachability: "sip:desk@telnyx.example")
        _ = try await registry.ports.request(of: numbers[0], to: nil, pin: nil, routing: routing, telnyx)
        func profiles(_ caller: Caller) async throws -> Set<RouteProfile> {
            var (found, count, cursor, hasMore) = (Set<RouteProfile>(), 0, RouteCursor(), true)
            while hasMore {
                let page = try #require(
                    try await registry.routes.page(after: cursor, timeout: .zero, caller: caller)
                )
                found.formUnion(page.profiles)
                (count, hasMore) = (count + page.numbers.count, page.hasMore)
                cursor = try #require(RouteCursor(page.cursor))
            }
            #expect(count >= numbers.count)
            return found
        }
        let (losing, gaining) = (try await profiles(verizon.caller), try await profiles(telnyx.caller))
        #expect(try await answers(profiles) == [losing, gaining, gaining])
    }

    @Test("A webhook for all carriers is its company's own")
    func hooks() async throws {
        let draft = HookDraft(address: try #require(WebAddress("https://beta.example/events")), ocn: nil)
        let hook = try await registry.hooks.add(draft, cluster.beta.request).hook.record
        #expect(hook.company == "beta")
        let counts = try await answers { try registry.hooks.list(visibleTo: $0).count }
        #expect(counts == [0, 1, 0])
        let refusals = try await answers { caller in
            await refusal { try await registry.hooks.change(hook.id, HookEdit(state: .paused), request(caller)) }
        }
        #expect(refusals == [.denied(.otherOCN), nil, .denied(.otherOCN)])
    }

    @Test("A retry from before a carrier was sold doesn't show what has become of another company's API key")
    func retriedKey() async throws {
        let cluster = try await SharedCluster(RegistryFixture())
        let (keys, first) = (cluster.alpha.registry.apiKeys, try cluster.alpha.request)
        let draft = APIKeyDraft(name: "desk", role: .carrier, ocn: RegistryFixture.verizon)
        let id = try await keys.make(draft, first).key.record.id
        try await cluster.list([RegistryFixture.verizon], with: "beta")
        let retry = RegistryRequest(id: first.id, caller: try cluster.alpha.caller)
        #expect(try await keys.make(draft, retry).key.record.name == "desk")
        _ = try await keys.change(id, name: "private", scopes: nil, expiresAt: nil, cluster.beta.request)
        #expect(await refusal { try await keys.make(draft, retry) } == .denied(.otherOCN))
    }

    @Test("Only its own company reads a node's messages, and has it make backups and checks")
    func nodes() async throws {
        let node = cluster.beta.registry
        let refused = try await answers { caller -> Int in
            let refusals: [Refusal?] = [
                await refusal { try node.cluster.startBackup(caller: caller) },
                await refusal { try node.cluster.backupReport(caller: caller) },
                await refusal { try node.cluster.startAudit(caller: caller) },
                await refusal { try node.cluster.fileCheck(starts: true, caller: caller) },
                await refusal { try node.messages.outbox(for: caller) },
                await refusal { try await node.messages.list(for: caller) },
            ]
            return refusals.count { $0 == .denied(.otherNode) }
        }
        #expect(refused == [6, 0, 6])
    }
}
