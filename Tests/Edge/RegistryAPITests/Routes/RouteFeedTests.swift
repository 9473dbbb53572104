import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Routing
import Testing

@Suite("The route feed")
struct RouteFeedTests {
    private let api: APIFixture
    private let table = RouteTable(cluster: "")
    private let numbers = (1...7).map { RegistryFixture.number("+1212736000\($0)") }

    /// Allocates the numbers. Pages are tiny, so that a snapshot takes several.
    init() async throws {
        var limits = RegistryFixture.limits
        limits.routePageRecords = 6
        limits.routeChanges = 2
        api = try await APIFixture(limits: limits)
        for number in numbers {
            try await post("/v1/numbers/\(number)/allocate", #"{"reachability": "sip:\#(number)@a.example"}"#)
        }
    }

    @discardableResult
    private func post(_ path: String, _ body: String = "{}", as token: String? = nil) async throws -> JSONValue? {
        let reply = try await api.ask(.post, path, as: token ?? api.core.verizonToken, body)
        try #require(reply.status < 300, "\(reply.text)")
        return reply.json
    }

    /// Applies the next page, and returns whether more follow.
    @discardableResult
    private func step(timeout: Duration = .zero) async throws -> Bool {
        let cursor = try #require(RouteCursor(table.cursor))
        let page = try await api.core.registry.routes.page(
            after: cursor,
            timeout: timeout,
            caller: api.core.telnyxCaller
        )
        guard let page else { throw CancellationError() }
        table.apply(page)
        return page.hasMore
    }

    @Test("A suspended number keeps its carrier, but switches don't get its SIP address until it is resumed")
    func suspended() async throws {
        for (step, hasAddress) in [("suspend", false), ("resume", true)] {
            try await post("/v1/numbers/\(numbers[0])/\(step)")
            try await catchUp()
            #expect(compare().first == "9104")
            #expect(table.entry(of: numbers[0], at: api.core.clock.now).addresses.isEmpty != hasAddress)
        }
    }

    private func catchUp() async throws { while try await step() {} }

    /// Checks that the table answers as the node does, and returns the numbers' carriers.
    @discardableResult
    private func compare(_ location: SourceLocation = #_sourceLocation) -> [String?] {
        numbers.map { number in
            let (own, node) = (
                table.entry(of: number, at: api.core.clock.now), api.core.registry.routes.entry(of: number)
            )
            #expect(own.route == node.route && own.type == node.type, sourceLocation: location)
            #expect(Array(own.addresses) == SIPAddresses.pack(node.reachability, of: number), sourceLocation: location)
            return own.route.ocn?.description
        }
    }

    @Test("A change to a number that the snapshot has passed is not missed")
    func changeDuringSnapshot() async throws {
        while table.numberCount == 0 { try await step() }
        #expect(!table.isComplete && table.numberCount < numbers.count)
        try await post("/v1/numbers/\(numbers[0])/release")
        try await post("/v1/blocks", #"{"block": "1212736", "ocn": "9104"}"#, as: api.core.administratorToken)
        try await catchUp()
        #expect(compare()[0] == nil && table.isComplete)
        #expect(table.entry(of: numbers[0], at: api.core.clock.now).route.routedBy == .coCode)
    }

    @Test("An unanswered port request switches when it does on a node, without another page")
    func scheduledPort() async throws {
        try await post("/v1/numbers/\(numbers[0])/port", as: api.core.telnyxToken)
        try await catchUp()
        for _ in 0..<(14 * 24) where compare()[0] == "9104" { api.core.clock.advance(seconds: 3_600) }
        #expect(compare()[0] == "073H")
    }

    @Test("A port order's numbers switch at its due time, except one that left it", arguments: [false, true])
    func portOrder(isLoadedLate: Bool) async throws {
        let list = numbers.prefix(5).map { "\"\($0)\"" }.joined(separator: ",")
        let body = #"{"numbers": [\#(list)], "dueAt": "\#(api.core.clock.now.adding(days: 1))"}"#
        let placed = try await post("/v1/port-ins", body, as: api.core.telnyxToken)
        let id = try #require(placed?["groups"]?.elements?.first?["order"]?.string)
        try await post("/v1/port-orders/\(id)/approve")
        try await post("/v1/port-orders/\(id)/cancel", #"{"numbers": ["\#(numbers[4])"]}"#, as: api.core.telnyxToken)
        if !isLoadedLate { try await catchUp() }
        api.core.clock.advance(seconds: 86_399)
        await api.core.registry.portOrders.workOnce()
        try await catchUp()
        #expect(Set(compare()) == ["9104"])
        api.core.clock.advance(seconds: 1)
        #expect(compare() == ["073H", "073H", "073H", "073H", "9104", "9104", "9104"])
    }

    @Test("A cursor from an unknown store, or from beyond the end of the log, starts a new snapshot")
    func foreignCursor() async throws {
        for cursor in ["00000000000000ff-3~00000000000000ff-3~~n12127360005,", "0000000000000007-999999"] {
            var page = RoutePage()
            page.cursor = cursor
            table.apply(page)
            try await step()
            #expect(table.cursor.hasPrefix("~0000000000000007-"))
            try await catchUp()
            compare()
        }
        for cursor in ["x", "~", "~~~", "~0000000000000007-1~x~"] {
            #expect(
                try await api.ask(.get, "/v1/routes/feed?cursor=" + cursor, as: api.core.telnyxToken).code == "field"
            )
        }
    }

    @Test("A snapshot covers numbers in several sections of the keys")
    func sections() async throws {
        let admin = api.core.administratorToken
        var others: [String] = []
        for (area, start) in [("1-303", "+1303736"), ("1-917", "+1917736")] {
            _ = try await api.ask(.post, "/v1/area-codes", as: admin, #"{"areaCode": "\#(area)", "status": "open"}"#)
            others += (1...4).map { "\(start)100\($0)" }
        }
        for number in others { try await post("/v1/numbers/\(number)/allocate") }
        try await catchUp()
        #expect(table.numberCount == numbers.count + others.count)
    }

    @Test("No page of a snapshot waits for a change", .timeLimit(.minutes(Hang.minutes)))
    func noWaiting() async throws {
        while !table.isComplete { try await step(timeout: .seconds(3_600)) }
        #expect(table.numberCount == numbers.count)
    }

    @Test("The scope readRoutes grants the route feed and nothing else")
    func scope() async throws {
        let token = try await api.makeKey(#""scopes": ["readRoutes"],"#, as: api.core.telnyxToken).token
        let reply = try await api.ask(.get, "/v1/routes/feed", as: token)
        #expect(try reply.bytes.withUnsafeBytes { try RoutePage(bytes: $0) }.areas.count > 0)
        let number = "/v1/numbers/\(numbers[0])"
        for path in [
            number, number + "/history", "/v1/numbers", "/v1/changes", "/v1/snapshots/latest", "/v1/cluster",
            "/v1/api-keys", "/v1/port-queue", "/v1/customers",
        ] {
            #expect(try await api.ask(.get, path, as: token).status == 403, "\(path)")
        }
        #expect(try await api.ask(.post, "/v1/numbers/+12127360100/allocate", as: token, "{}").status == 403)
        let other = try await api.makeKey(#""scopes": ["showNumber"],"#, as: api.core.telnyxToken).token
        #expect(try await api.ask(.get, "/v1/routes/feed", as: other).status == 403)
        #expect(try await api.ask(.get, "/v1/routes/feed").status == 401)
    }
}
