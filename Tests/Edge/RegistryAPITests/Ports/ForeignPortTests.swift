import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Routing
import Testing

@Suite("Ports, routes and mergers outside +1")
struct ForeignPortTests: CountryFixture {
    let api: APIFixture
    private let table = RouteTable(cluster: "")

    init() async throws {
        api = try await APIFixture()
        try await addBritain()
    }

    private func follow() async throws { try await follow(into: table) }

    /// Returns the route table's carrier or block holder, rn and rn-context, and checks that the API gives the same.
    private func route(_ line: Int, _ location: SourceLocation = #_sourceLocation) async throws -> String {
        let route = table.entry(of: RegistryFixture.number(london(line)), at: api.core.clock.now).route
        let parts = [
            (route.ocn ?? route.blockHolder)?.description, route.routingPrefix?.text, route.routingPrefix?.context,
        ]
        let carrier = route.ocn == nil ? "blockHolder" : "ocn"
        let text = parts.map { $0 ?? "-" }.joined(separator: " ")
        #expect(try await show(path(line) + "/route", carrier, "rn", "rnContext") == text, sourceLocation: location)
        return text
    }

    private func setPrefix(_ prefix: String, of path: String) async throws {
        try await api.must(.patch, path, as: root, #"{"routingNumber": "\#(prefix)"}"#)
    }

    @Test("A number is found, refused to another carrier, ported over Easter and routed with its prefix")
    func easter() async throws {
        let search = "/v1/available?areaCode=44-20&endsWith=124"
        #expect(try await list("number", search) == [london(124)])
        #expect(try await list("number", search, as: telnyx).isEmpty)
        #expect(try await allocate(london(124), as: telnyx).verdict == "block-held")
        try await take(124)
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"routingNumbers": {"44-2": "+44 512345"}}"#)
        // The policy's holidays apply only under +1.
        try await set("porting.holidays", "2026-04-07")

        // Noon in UTC on the day before Good Friday. The next business day is Tuesday, in summer time.
        api.core.clock.advance(days: 61)
        let reply = try await api.must(.post, path(124) + "/port", as: telnyx, "{}")
        #expect(reply["number"]?["port"]?["dueAt"]?.string == "2026-04-07T23:00:00.000Z")
        try await follow()
        api.core.clock.advance(seconds: (5 * 24 + 11) * 3_600 - 1)
        #expect(try await route(124) == "9104 - -")
        api.core.clock.advance(seconds: 1)
        #expect(try await route(124) == "073H 512345 +44")
        #expect(try await show(path(124), "ocn", "ported_from") == "073H 9104")
    }

    @Test("Deadlines follow the plan's days and the number's time zone", arguments: [("551", "06"), ("664", "08")])
    func deadlines(area: String, hour: String) async throws {
        try await add(TestPlans.mexico)
        try await api.core.setDefaultLRNs(in: "+52", startingWith: "559999000")
        _ = try await allocate("+52\(area)2345678")
        let port = try await api.must(.post, "/v1/numbers/+52\(area)2345678/port", as: telnyx, "{}")["number"]?["port"]
        #expect(port?["respondBy"]?.string == "2026-02-04T\(hour):00:00.000Z")
        #expect(port?["dueAt"]?.string == "2026-02-05T\(hour):00:00.000Z")
    }

    @Test("A route table follows changes to blocks and plans")
    func feed() async throws {
        try await setPrefix("+44 451", of: "/v1/blocks/" + firstBlock)
        try await follow()
        for (line, answer) in [(94, "- - -"), (95, "9104 D451 +44"), (109, "9104 D451 +44"), (110, "9104 - -")] {
            #expect(try await route(line) == answer)
        }
        try await add(TestPlans.britain().replacing("DXXX", with: "CXXX"))
        try await api.must(.post, "/v1/blocks/\(secondBlock)/reclaim", as: root)
        try await grant("+44 20 7946 012x", to: "073H")
        try await follow()
        for (line, answer) in [(109, "9104 C451 +44"), (110, "- - -"), (120, "073H - -")] {
            #expect(try await route(line) == answer)
        }
    }

    @Test("A port with a PIN can be reversed")
    func reversal() async throws {
        _ = try await allocate(london(100), #"{"routingNumber": "+44 500001", "location_zip": "SW1A 1AA"}"#)
        let pin = try #require(try await api.must(.post, path(100) + "/pin", as: verizon)["pin"]?.string)
        let body = #"{"pin": "\#(pin)", "routing": {"routingNumber": "+44 451"}}"#
        try await api.must(.post, path(100) + "/port", as: telnyx, body)
        try await follow()
        #expect(try await route(100) == "073H D451 +44")
        let id = try #require(try await api.must(.post, path(100) + "/port/reverse", as: verizon, "{}")["id"]?.string)
        try await api.must(.post, "/v1/port-reversals/\(id)/approve", as: telnyx)
        try await follow()
        #expect(try await route(100) == "9104 500001 +44")
        #expect(try await show(path(100), "location_zip") == "SW1A 1AA")
    }

    @Test("A port can't keep the losing carrier's routing prefix, unless the gaining carrier shares it")
    func losingPrefix() async throws {
        try await take(100)
        try await setPrefix("+44 500001", of: "/v1/ocns/9104")
        let body = #"{"routing": {"routingNumber": "+44 500001"}}"#
        let refused = try await api.ask(.post, path(100) + "/port", as: telnyx, body)
        #expect(refused.code == "field" && refused.text.contains("belongs to 9104"), "\(refused.text)")
        try await setPrefix("+44 500001", of: "/v1/ocns/073H")
        #expect(try await api.ask(.post, path(100) + "/port", as: telnyx, body).verdict == "ok")
    }

    @Test("The routing prefix of a carrier that was deactivated can be used by another")
    func inactivePrefix() async throws {
        try await take(100)
        try await setPrefix("+44 500001", of: "/v1/ocns/9104")
        try await api.must(.patch, "/v1/ocns/9104", as: root, #"{"status": "inactive"}"#)
        let body = #"{"routing": {"routingNumber": "+44 500001"}}"#
        #expect(try await api.ask(.post, path(100) + "/port", as: telnyx, body).verdict == "ok")
    }

    @Test("A port order has the numbers and the calendar of one country")
    func portOrder() async throws {
        try await api.core.setBritishLRNs()
        try await take(109, 110)
        _ = try await allocate("+12127360001")
        api.core.clock.advance(days: 61)
        let body =
            #"{"numbers": ["+12127360001", "\#(london(109))"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        let mixed = try await api.must(
            .post,
            "/v1/port-ins",
            as: telnyx,
            body.replacing("{", with: #"{"dryRun": true, "#)
        )
        #expect(mixed["groups"]?.elements?.map { $0["numbers"] } == [["+12127360001"], [.string(london(109))]])
        let order = try await api.orderPort(of: [london(109), london(110)], as: telnyx)
        #expect(try await show(order, "respondBy") == "2026-04-07T23:00:00.000Z")
        try await api.must(.post, order + "/approve", as: verizon, "{}")
        await api.passDueDate()
        #expect(try await list("number", "/v1/numbers?limit=10", as: telnyx) == [london(109), london(110)])
    }

    // MARK: - Mergers

    private func merge(_ block: String?) async throws -> Reply {
        let blocks = block.map { #", "blocks": ["\#($0)"]"# } ?? ""
        let reply = try await api.ask(.post, "/v1/mergers", as: root, #"{"from": "9104", "to": "073H"\#(blocks)}"#)
        await api.core.registry.mergers.workOnce()
        return reply
    }

    @Test("A merger moves ranges with their numbers, and keeps their routes", arguments: [true, false])
    func merger(isWhole: Bool) async throws {
        try await take(95, 109, 110)
        try await setPrefix("+44 500001", of: "/v1/ocns/9104")
        try await setPrefix("+44 500002", of: "/v1/ocns/073H")
        try await setPrefix("+44 500003", of: "/v1/blocks/" + secondBlock)
        try await upload("/v1/blocks/import?country=GB", "block,ocn,availability\n\(firstBlock),9104,closed")
        try await follow()
        var before: [(line: Int, route: String)] = []
        for line in [95, 100, 109, 110, 111] { before.append((line, try await route(line))) }

        let reply = try await merge(isWhole ? nil : firstBlock)
        let id = try #require(reply["id"]?.string, "\(reply.text)")
        #expect(try await show("/v1/mergers/" + id, "state") == "completed")
        try await follow()
        for (line, old) in before {
            let expected = isWhole || line < 110 ? old.replacing("9104", with: "073H") : old
            #expect(try await route(line) == expected, "\(line)")
        }
        #expect(try await show("/v1/blocks/" + firstBlock, "ocn", "availability") == "073H closed")
        #expect(try await allocate(london(111), as: telnyx).verdict == (isWhole ? "ok" : "block-held"))
    }

    @Test("A merger of a range around a block doesn't part the block from its numbers")
    func mergerOfRange() async throws {
        try await take(100)
        _ = try await merge("+44 20 7946 0xxx")
        let holder = try await show("/v1/blocks/" + firstBlock, "ocn")
        #expect(try await show(path(100), "ocn") == holder)
    }

    @Test("A list that still names a carrier that was bought doesn't undo the merger")
    func listAfterMerger() async throws {
        let path = "/v1/blocks/import?country=GB&unknownOCNs=reject"
        let list = "Range,Status,Provider\n20 7946 1,Allocated,Verizon New York Inc"
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"company": "Buyer Ltd"}"#)
        try await grant("+44 20 7946 2xxx", to: "073H")
        #expect(try await upload(path, list).tally == [1, 0, 0])
        _ = try await merge(nil)
        #expect(try await upload(path, list + "\n20 7946 2,Allocated,Buyer Ltd").tally == [0, 2, 0])
        #expect(try await show("/v1/blocks/442079461000-442079461999", "ocn") == "073H")
    }
}
