import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Routing
import Replication
import Testing

@Suite("Porting by a country's rules")
struct CountryPortingTests: CountryFixture {
    let api: APIFixture
    private let mobile = "+447400100001"

    init() async throws {
        api = try await APIFixture()
        try await addBritain()
        let kinds =
            #""kinds": {"mobile": {"routing": "76XX", "porting": {"pinDays": 30}}, "geographic": {"porting": {"simpleDays": 5, "silence": "refuses"}}}, "routing""#
        try await add(TestPlans.britain().replacing(#""routing""#, with: kinds))
        try await grant("+44 7400 100xxx")
    }

    private func request(_ number: String, _ body: String = "{}") async throws -> Reply {
        try await api.ask(.post, "/v1/numbers/\(number)/port", as: telnyx, body)
    }

    @Test("Deadlines, silence and the PIN's lifetime follow the kind of number")
    func kinds() async throws {
        try await api.core.setBritishLRNs()
        for (number, due, silence, days) in [
            (mobile, "2026-02-03", "approves", 30), (london(100), "2026-02-07", "refuses", 7),
        ] {
            try #require(try await allocate(number).verdict == "ok")
            let pin = try await api.must(.post, "/v1/numbers/\(number)/pin", as: verizon, "{}")
            #expect(pin["expires_at"]?.string == api.core.clock.now.adding(days: days).description)
            let port = try await request(number)["number"]?["port"]
            #expect(port?["dueAt"]?.string == due + "T00:00:00.000Z" && port?["silence"]?.string == silence)
        }
    }

    @Test("A landline gets no mobile prefix, neither by default nor on request")
    func prefixes() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"routingNumber": "+44 7612"}"#)
        try await take(100, 101)
        #expect(try await request(london(101), #"{"routing": {"routingNumber": "7612"}}"#).verdict == "field")
        let requested = try await request(london(101))
        #expect(requested["field"] == "routing" && !requested.text.contains("+447612"))
        try #require(try await allocate(mobile).verdict == "ok")
        let table = RouteTable(cluster: "")
        try await handOver(mobile)
        try await follow(into: table)
        #expect(try await show("/v1/numbers/\(mobile)/route", "rn") == "7612")
        let served = table.entry(of: RegistryFixture.number(mobile), at: api.core.clock.now).route
        #expect(served.routingPrefix?.text == "7612")
        #expect(
            try await api.ask(.post, path(100) + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)["field"]
                == "routing"
        )
    }

    @Test("A plan that keeps a carrier's prefix for mobiles is refused if its landlines would lose their route")
    func planTakesRoute() async throws {
        let plan = { (kind: String) in
            TestPlans.britain().replacing(
                #""routing""#,
                with: #""kinds": {"\#(kind)": {"routing": "76XX"}}, "routing""#
            )
        }
        try await add(plan("geographic"))
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"routingNumber": "+44 7612"}"#)
        try await take(100)
        try await handOver(london(100))

        #expect(try await api.ask(.post, "/v1/countries", as: root, plan("mobile")).text.contains("without a route"))
    }

    private func release() async throws {
        try #require(try await allocate(mobile, #"{"cnam": "FORMER"}"#).verdict == "ok")
        try await api.must(.post, "/v1/numbers/\(mobile)/release", as: verizon)
    }

    @Test(
        "A released or unregistered number ports if its carrier approves, and never by silence",
        arguments: [false, true],
        [false, true]
    )
    func idle(isReleased: Bool, isApproved: Bool) async throws {
        let path = "/v1/numbers/" + mobile
        if isReleased { try await release() }
        #expect(try await request(mobile, #"{"routing": {"routingNumber": "7612"}}"#).status == 202)
        #expect(try await show(path + "/route", "ocn", "blockHolder") == "- 9104")
        #expect(try await allocate(mobile).verdict == (isReleased ? "aging" : "port-pending"))
        if isApproved { try await api.must(.post, path + "/port/approve", as: verizon, "{}") }
        let table = RouteTable(cluster: "")
        try await follow(into: table)
        // No node stores the port's end before the number's own period is over too.
        api.core.clock.advance(days: 40)
        #expect(
            table.entry(of: RegistryFixture.number(mobile), at: api.core.clock.now).route.routingPrefix?.text
                == (isApproved ? "7612" : nil)
        )
        #expect(try await allocate(mobile).verdict == (isApproved ? "taken" : "ok"))
        #expect(try await show(path, "ocn", "state", "cnam") == (isApproved ? "073H" : "9104") + " assigned -")
    }

    @Test("An order takes released and unregistered numbers too, and then needs approval", arguments: [false, true])
    func idleOrder(isApproved: Bool) async throws {
        let numbers = [mobile, "+447400100002", "+447400100003"]
        try await release()
        try #require(try await allocate(numbers[1]).verdict == "ok")
        let body =
            #"{"numbers": \#(numbers), "dueAt": "\#(api.core.clock.now.adding(days: 39))", "routing": {"routingNumber": "7612"}}"#
        let placed = try await api.must(.post, "/v1/port-ins", as: telnyx, body)
        #expect(placed.column("code", of: "warnings") == ["not-in-service"])
        let order = "/v1/port-orders/" + (try #require(placed.order))
        try await api.must(.post, order + "/move", as: telnyx, #"{"dueAt": "\#(api.core.clock.now.adding(days: 49))"}"#)
        #expect(try await api.must(.get, order, as: verizon)["warnings"] == placed["warnings"])
        #expect(try await allocate(numbers[2]).verdict == "port-pending")
        if isApproved { try await api.must(.post, order + "/approve", as: verizon, "{}") }
        api.core.clock.advance(days: 35)
        for _ in 0..<3 { await api.core.registry.portOrders.workOnce() }
        let free = try await api.must(.get, "/v1/available?areaCode=44-7400&limit=4", as: verizon).text
        #expect(numbers.map { free.contains(#""\#($0)""#) } == [!isApproved, false, !isApproved], "\(free)")
        await api.passDueDate()
        for number in numbers {
            let kept = number == numbers[1] ? "9104 -" : "- -"
            #expect(try await show("/v1/numbers/\(number)/route", "ocn", "rn") == (isApproved ? "073H 7612" : kept))
        }
    }

    @Test(
        "An order that is canceled while it is being placed leaves no port pending",
        .timeLimit(.minutes(Hang.minutes))
    )
    func canceledWhilePlacing() async throws {
        try await api.core.setBritishLRNs()
        let (registers, numbers) = (api.core.registers, [london(100), london(101)])
        let keys = numbers.map { RegisterKey("n" + $0.dropFirst()) }
        // The check reads both numbers, and then the write to the first one waits.
        registers.pause(keys[1])
        let draft = PortOrderDraft(numbers: numbers.map { RegistryFixture.number($0) }, dueAt: nil)
        async let placed = api.core.registry.portOrders.place(
            draft,
            RegistryFixture.request("o", api.core.telnyxCaller)
        )
        await registers.arrival(keys[1])
        registers.pause(keys[0])
        registers.resume(keys[1])
        await registers.arrival(keys[0])
        registers.admitNewChanges(of: keys[0])
        for id in try await list("id", "/v1/port-queue?side=gaining", as: telnyx) {
            try await api.must(.post, "/v1/port-orders/\(id)/cancel", as: telnyx, "{}")
        }
        await api.core.registry.portOrders.workOnce()
        registers.resume(keys[0])
        #expect(try await show("/v1/port-orders/" + (placed.order?.record.id.uuid ?? ""), "state") == "cancelled")
    }

    @Test("A released number's port outlasts an erasure, and its reversal leaves the number in service")
    func erasureAndReversal() async throws {
        try await api.core.setBritishLRNs()
        let path = "/v1/numbers/" + mobile
        try await release()
        #expect(try await request(mobile, #"{"routing": {"cnam": "NEXT"}}"#).status == 202)
        try await api.must(.post, path + "/erase", as: root, "{}")
        try await api.must(.post, path + "/port/approve", as: verizon, #"{"dueAt": "\#(api.core.clock.now)"}"#)
        #expect(try await show(path, "ocn", "cnam") == "073H NEXT")
        for token in [verizon, telnyx] { try await api.must(.post, path + "/port/reverse", as: token, "{}") }
        #expect(try await show(path, "ocn", "state", "cnam") == "9104 assigned -")
    }

    @Test("Other numbers that are not in service can't be requested")
    func limits() async throws {
        try await release()
        api.core.clock.advance(days: 5)
        try await api.must(.post, path(100) + "/reserve", as: verizon)
        try await grant("1212736-0")
        for (number, verdict) in [
            (mobile, "aging"), (london(100), "state"), (london(500), "not-assigned"), ("+12127360001", "not-assigned"),
        ] {
            #expect(try await request(number).verdict == verdict, "\(number)")
        }
    }
}
