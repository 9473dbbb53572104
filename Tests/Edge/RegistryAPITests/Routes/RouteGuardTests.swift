import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A working number keeps its route")
struct RouteGuardTests {
    private let api: APIFixture
    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }
    private var root: String { api.core.administratorToken }
    private let number = "+12127360001"
    private let british = "+442079460150"
    private let block = "/v1/blocks/1212736-0"
    private let range = "/v1/blocks/442079460100-442079460199"

    /// Verizon has a block with an LRN and a number in each of two countries. No carrier has a default.
    init() async throws {
        api = try await APIFixture()
        try await api.core.setDefaultLRNs(false)
        try await api.must(.post, "/v1/countries", as: root, TestPlans.britain())
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6529", "company": "T-Mobile", "declinesSubscriberPorts": false}"#
        )
        for (path, number, lrn) in [(block, number, "+12129990000"), (range, british, "+44512345")] {
            try await api.must(.post, "/v1/blocks", as: root, #"{"block": "\#(path.dropFirst(11))", "ocn": "9104"}"#)
            try await api.must(.patch, path, as: verizon, body(lrn))
            try await api.must(.post, "/v1/numbers/\(number)/allocate", as: verizon)
        }
    }

    private func body(_ lrn: String) -> String { #"{"routingNumber": "\#(lrn)"}"# }
    private func lrn(_ number: String) async throws -> String? {
        try await api.ask(.get, "/v1/numbers/\(number)/route").json?["lrn"]?.string
    }
    private func warnings(_ reply: Reply) -> [String] {
        reply.json?["warnings"]?.elements?.compactMap { $0["code"]?.string } ?? []
    }
    private func order(_ more: String = "") -> String {
        #"{"numbers": ["\#(number)"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"\#(more)}"#
    }

    private func setDefaultLRNs() async throws {
        try await api.core.setDefaultLRNs(true)
        try await api.must(.patch, "/v1/ocns/6529", as: root, body("+14159990000"))
    }

    private func merge(_ members: String) async throws {
        try await api.must(.post, "/v1/mergers", as: root, "{\(members)}")
        await api.core.registry.mergers.workOnce()
    }

    @Test("A former holder keeps its LRN, and only it can change or clear that")
    func keptLRN() async throws {
        let moved = try await api.must(.post, block + "/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(moved.json?["keptRoutingNumbers"] == ["9104": "+12129990000"])
        try await api.must(.patch, block, as: telnyx, body("+13129990000"))
        #expect(try await lrn(number) == "+12129990000")
        #expect(
            try await api.must(.patch, block, as: verizon, body("+12129990001")).json?["routingNumber"]
                == "+13129990000"
        )
        #expect(try await lrn(number) == "+12129990001")
        #expect(try await api.ask(.patch, block, as: verizon, body("")).status == 422)
        try await setDefaultLRNs()
        try await api.must(.patch, block, as: verizon, body(""))
        #expect(try await api.ask(.patch, block, as: verizon, body("+12129990001")).status == 403)
    }

    @Test("A transfer that strands a number without an LRN is refused")
    func stranded() async throws {
        try await api.must(.patch, block, as: verizon, body(""))
        let reply = try await api.ask(.post, block + "/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(reply.status == 422 && reply.text.contains(number), "\(reply.text)")
    }

    @Test("A block's new holder does not get the switch whose LRN is in that block")
    func homeBlock() async throws {
        try await api.must(.patch, block, as: verizon, body("+12127360999"))
        try await api.must(.post, block + "/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(try await api.ask(.patch, block, as: telnyx, body("+12127360999")).text.contains("belongs to 9104"))
    }

    @Test("An order's list can have the losing carrier's references for its customers")
    func strangers() async throws {
        try await setDefaultLRNs()
        let rows = #", "numberRouting": [{"numbers": ["\#(number)"], "customer": "1001"}]"#
        #expect(
            warnings(try await api.must(.post, "/v1/port-ins", as: telnyx, order(rows))).contains(
                "losing-carriers-values"
            )
        )
    }

    @Test("A node that is catching up allocates nothing in a block that may have moved")
    func returningNode() async throws {
        let stale = await api.lagging()
        _ = try await api.ask(
            .post,
            "/v1/blocks/import?moveInService=true",
            as: root,
            "NPA,NXX,X,OCN\n212,736,0,073H\n",
            headers: [.contentType: "text/csv"]
        )
        api.core.registers.setBehind(true)
        #expect(try await stale.ask(.post, "/v1/numbers/+12127360002/allocate", as: verizon).code == "not-ready")
    }

    @Test("One carrier's changes to a port's routing don't keep the other from answering, and none is applied twice")
    func flood() async throws {
        try await setDefaultLRNs()
        let port = "/v1/numbers/\(number)/port"
        api.core.clock.advance(seconds: 500)
        #expect(try await api.ask(.post, port, as: telnyx, "{}", key: "first").status == 202)
        for _ in 0..<62 { try await api.must(.post, port + "/routing", as: telnyx, body("+13129990000")) }
        #expect(try await api.ask(.post, port + "/routing", as: telnyx, body("")).status == 429)
        try await api.must(.post, port + "/reject", as: verizon, #"{"cause": "not-authorised"}"#)
        // The rejection has evicted the request, and the allocation before it is now over ten minutes old.
        api.core.clock.advance(seconds: 200)
        #expect(try await api.ask(.post, port, as: telnyx, "{}", key: "first").status == 429)
    }

    @Test("A list that still names a merger's seller leaves the block with the buyer")
    func oldList() async throws {
        try await merge(#""from": "9104", "to": "073H", "blocks": ["1212736-0"]"#)
        let report = try await api.ask(
            .post,
            "/v1/blocks/import",
            as: root,
            "NPA,NXX,X,OCN\n212,736,0,9104\n",
            headers: [.contentType: "text/csv"]
        )
        #expect(report.json?["unchanged"]?.integer == 1)
        #expect(try await api.must(.get, block, as: root).json?["ocn"] == "073H")
    }

    @Test(
        "A number, a block and a port refuse the same LRNs",
        arguments: [
            ("+445123456", "a form that"), ("+16465550100", "country code, +44"), ("+44599999", "belongs to 6529"),
        ]
    )
    func oneRule(lrn: String, reason: String) async throws {
        try await api.must(.patch, "/v1/ocns/6529", as: root, body("+44599999"))
        let replies = [
            try await api.ask(.patch, "/v1/numbers/" + british, as: verizon, body(lrn)),
            try await api.ask(.post, "/v1/numbers/+442079460151/allocate", as: verizon, body(lrn)),
            try await api.ask(
                .post,
                "/v1/orders",
                as: verizon,
                #"{"operation": "update", "numbers": ["\#(british)"], "fields": \#(body(lrn))}"#
            ),
            try await api.ask(.patch, range, as: verizon, body(lrn)),
            try await api.ask(.post, "/v1/numbers/\(british)/port", as: telnyx, #"{"routing": \#(body(lrn))}"#),
        ]
        for reply in replies { #expect(reply.text.contains(reason), "\(reply.text)") }
    }

    @Test("A block's prefix is its holder's, a buyer can use the seller's, and sharing a default gets a warning")
    func owners() async throws {
        let port = "/v1/numbers/\(british)/port"
        #expect(
            try await api.ask(.post, port, as: telnyx, #"{"routing": \#(body("+44512345"))}"#).text.contains(
                "belongs to 9104"
            )
        )
        #expect(warnings(try await api.must(.patch, "/v1/ocns/6529", as: root, body("+44512345"))) == ["shared-lrn"])
        #expect(warnings(try await api.must(.patch, "/v1/ocns/6529", as: root, body("+44599999"))) == [])
        try await merge(#""from": "6529", "to": "073H""#)
        try await api.must(.post, port, as: telnyx, #"{"routing": \#(body("+44599999"))}"#)
    }

    @Test("A pending port keeps the seller's default LRN through a merger", arguments: [true, false])
    func pendingPort(isOrder: Bool) async throws {
        try await setDefaultLRNs()
        try await api.must(
            .post,
            isOrder ? "/v1/port-ins" : "/v1/numbers/\(number)/port",
            as: telnyx,
            isOrder ? order() : "{}"
        )
        try await merge(#""from": "073H", "to": "6529""#)
        await api.passDueDate()
        #expect(try await lrn(number) == "+13129990000")
    }

    @Test("A rival's request doesn't take away the LRN that a number was ported with")
    func rivalRequest() async throws {
        try await setDefaultLRNs()
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, body(""))
        try await api.must(.post, "/v1/numbers/\(number)/port", as: verizon, "{}")
        #expect(try await lrn(number) == "+13129990000")
    }

    @Test("The preview of a reversal counts the route that it changes")
    func reversal() async throws {
        try await setDefaultLRNs()
        let port = "/v1/numbers/\(number)/port"
        try await api.must(.post, port + "/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        let preview = try await api.must(.post, port + "/reverse?preview=true&dryRun=true", as: root, "{}")
        #expect(preview.json?["routes"]?["changed"]?.integer == 1, "\(preview.text)")
        #expect(try await lrn(number) == "+13129990000")
    }

    @Test("A route has the SIP addresses that a switch gets, in its order, but not for the public")
    func addresses() async throws {
        let (path, entries) = (
            "/v1/numbers/" + number, "20 10 sip sip:second.example.net|10 10 sip sip:first.example.net"
        )
        try await api.must(.patch, path, as: verizon, #"{"reachability": "\#(entries)"}"#)
        let expected: JSONValue = ["sip:first.example.net", "sip:second.example.net"]
        #expect(try await api.must(.get, path + "/route", as: telnyx)["sipAddresses"] == expected)
        let list = try await api.must(.post, "/v1/routes", as: telnyx, #"{"numbers": ["\#(number)"]}"#)
        #expect(list["items"]?.elements?.first?["sipAddresses"] == expected)
        #expect(try await !api.ask(.get, path + "/route").text.contains("sip"))
        try await api.must(.post, path + "/suspend", as: verizon)
        #expect(try await api.must(.get, path + "/route", as: telnyx)["sipAddresses"] == nil)
    }

    @Test("A default LRN is no route for a port in another country")
    func abroad() async throws {
        try await setDefaultLRNs()
        for (number, expected) in [(number, []), (british, ["routing"])] {
            let check: Reply = try await api.must(.get, "/v1/numbers/\(number)/portability", as: telnyx)
            #expect(check["obstacles"]?.elements?.compactMap { $0["field"]?.string } == expected)
            #expect(check["isEligible"] == .bool(expected.isEmpty))
            let reply = try await api.ask(.post, "/v1/numbers/\(number)/port", as: telnyx, "{}")
            #expect(reply.status == (expected.isEmpty ? 202 : 422))
        }
    }

    @Test("A carrier gets a number that it didn't ask for only once it has agreed")
    func agreement() async throws {
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6006", "company": "New", "routingNumber": "+19079990000"}"#
        )
        #expect(try await api.must(.get, "/v1/ocns/6006", as: root)["declinesSubscriberPorts"] == .bool(true))
        let handOver = "/v1/numbers/\(number)/port/hand-over"
        let refused = try await api.ask(.post, handOver, as: verizon, #"{"ocn": "6006"}"#)
        #expect(refused.status == 422 && refused.text.contains("e164 ocn update 6006 --subscriber-ports"))
        try await api.must(.post, handOver + "?dryRun=true", as: root, #"{"ocn": "6006"}"#)
        let stale = await api.lagging()
        try await api.must(.patch, "/v1/ocns/6006", as: root, #"{"declinesSubscriberPorts": false}"#)
        try await stale.must(.post, handOver, as: verizon, #"{"ocn": "6006"}"#)
    }

    @Test("A port without a route is refused, which uses up no PIN")
    func required() async throws {
        let port = "/v1/numbers/\(number)/port"
        let pin = try await api.must(.post, "/v1/numbers/\(number)/pin", as: verizon).json?["pin"]?.string ?? ""
        try await api.must(.post, "/v1/numbers/\(british)/port", as: telnyx, #"{"routing": \#(body("+44500000"))}"#)
        for (path, token, body) in [
            (port, telnyx, "{}"), (port, telnyx, #"{"pin": "\#(pin)"}"#),
            (port + "/hand-over", verizon, #"{"ocn": "073H"}"#),
            ("/v1/port-ins", telnyx, order()), ("/v1/numbers/\(british)/port/routing", telnyx, body("")),
        ] {
            let reply = try await api.ask(.post, path, as: token, body)
            #expect((reply.group?["problem"] ?? reply.json)?["field"] == "routing", "\(path)")
        }
        try await api.must(
            .post,
            port,
            as: telnyx,
            #"{"pin": "\#(pin)", "routing": {"reachability": "sip:sbc.example.net"}}"#
        )
    }

    @Test("An order's rows don't carry the losing carrier's values into the port")
    func export() async throws {
        try await setDefaultLRNs()
        let customer =
            try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme"}"#).json?["id"]?.string ?? ""
        let values =
            #""routingNumber": "+12129990005", "reachability": "sip:old.example.net", "customer": "\#(customer)""#
        try await api.must(.patch, "/v1/numbers/" + number, as: verizon, "{\(values)}")
        let body = order(#", "numberRouting": [{"numbers": ["\#(number)"], "cnam": "NEW", \#(values)}]"#)
        let placed = try await api.ask(.post, "/v1/port-ins", as: telnyx, body, key: "o")
        #expect(warnings(placed) == ["losing-carriers-values"])
        let retried = try await api.placeOrder(as: telnyx, body, key: "o")
        #expect(
            retried["id"]?.string == placed.order && retried["numbers"]?.elements?.first?["routing"] == ["cnam": "NEW"]
        )
    }

    @Test("An export still works after some of its numbers have left the losing carrier", arguments: ["6529", "073H"])
    func staleExport(holder: String) async throws {
        try await setDefaultLRNs()
        let customer = try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme"}"#)["id"]?.string ?? ""
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        try await api.must(.post, "/v1/numbers/+12127360002/port/hand-over", as: verizon, #"{"ocn": "\#(holder)"}"#)
        let numbers = #"["\#(number)", "+12127360002", "+12127360003"]"#
        let row = #"{"numbers": \#(numbers), "routingNumber": "+12129990000", "customer": "\#(customer)"}"#
        let body = order(#", "leaveOut": true, "numberRouting": [\#(row)]"#).replacing(
            #"["\#(number)"]"#,
            with: numbers
        )
        let placed = try await api.must(.post, "/v1/port-ins", as: telnyx, body)
        #expect(warnings(placed).contains("losing-carriers-values") && !placed.text.contains(customer))
    }

    @Test("An export's SIP address is ignored after its number has gone to a third carrier, unless it is won back")
    func formerAddress() async throws {
        try await setDefaultLRNs()
        let address = #""reachability": "sip:old.example.net""#
        try await api.must(.patch, "/v1/numbers/" + number, as: verizon, "{\(address)}")
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: verizon, #"{"ocn": "6529"}"#)
        let body = order(#", "dryRun": true, "numberRouting": [{"numbers": ["\#(number)"], \#(address)}]"#)
        for (gaining, isIgnored) in [(telnyx, true), (verizon, false)] {
            let reply = try await api.must(.post, "/v1/port-ins", as: gaining, body)
            #expect(warnings(reply).contains("losing-carriers-values") == isIgnored, "\(reply.text)")
        }
    }

    @Test("The digits of a pooled block lead to the CO code's holder, so they are no route for its numbers")
    func pooledBlock() async throws {
        let code = "/v1/blocks/1212736"
        try await api.must(.patch, block, as: verizon, body(""))
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736", "ocn": "9104"}"#)
        #expect(try await !api.must(.get, "/v1/numbers?route=none", as: verizon).text.contains(number))
        #expect(try await api.ask(.post, code + "/transfer", as: root, #"{"ocn": "073H"}"#).status == 422)
        let away = #"{"ocn": "6529", "routing": {"reachability": "sip:sbc.example.net"}}"#
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: root, away)
        try await api.must(.post, code + "/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(try await api.ask(.post, "/v1/numbers/\(number)/port", as: verizon, "{}")["field"] == "routing")
    }

    @Test("An export doesn't carry the losing carrier's LRN to the new holder of that LRN's block")
    func exportAfterTransfer() async throws {
        try await setDefaultLRNs()
        try await api.must(.patch, "/v1/ocns/9104", as: root, body("+12127360999"))
        try await api.must(.post, block + "/transfer", as: root, #"{"ocn": "073H"}"#)
        let rows = #", "numberRouting": [{"numbers": ["\#(number)"], "routingNumber": "+12127360999"}]"#
        #expect(
            warnings(try await api.must(.post, "/v1/port-ins", as: telnyx, order(rows))).contains(
                "losing-carriers-values"
            )
        )
    }

    @Test(
        "An ambiguous customer, or a mistyped exception to the order's customer, is refused",
        arguments: [("Twin", ""), ("Apx", #""customer": "Acme""#)]
    )
    func doubtfulCustomer(name: String, common: String) async throws {
        for name in ["Acme", "Twin", "Twin"] {
            try await api.must(.post, "/v1/customers", as: telnyx, #"{"name": "\#(name)"}"#)
        }
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        let rows = #", "routing": {\#(common)}, "numberRouting": [{"numbers": ["\#(number)"], "customer": "\#(name)"}]"#
        let both = order(rows).replacing("[", with: #"["+12127360002", "#, maxReplacements: 1)
        let reply = try await api.ask(.post, "/v1/port-ins", as: telnyx, both)
        #expect(reply.order == nil && reply.text.contains(name), "\(reply.text)")
    }

    @Test("A list moves only the blocks whose numbers keep a route")
    func requiredInLists() async throws {
        try await api.must(.patch, block, as: verizon, body(""))
        for query in ["&dryRun=true", ""] {
            let report = try await api.ask(
                .post,
                "/v1/blocks/import?moveInService=true" + query,
                as: root,
                "NPA,NXX,X,OCN\n212,736,0,073H\n212,736,1,073H\n",
                headers: [.contentType: "text/csv"]
            )
            #expect(report.text.contains("1 number in service"), "\(report.text)")
        }
        #expect(try await api.must(.get, block, as: root)["ocn"] == "9104")
        #expect(try await api.must(.get, "/v1/blocks/1212736-1", as: root)["ocn"] == "073H")
    }

    @Test("A requested block is not granted if numbers in it would lose their route")
    func grantedRequest() async throws {
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: verizon)
        let id =
            try await api.must(.post, "/v1/block-requests", as: telnyx, #"{"areaCode": "212", "purpose": "Growth"}"#)[
                "id"
            ]?.string ?? ""
        let reply = try await api.ask(.post, "/v1/block-requests/\(id)/grant", as: root, #"{"block": "1212737-0"}"#)
        #expect(reply.status == 422 && reply.text.contains("without a route"))
    }

    @Test("A merger's blocks wait for an order of the buyer that can no longer be changed")
    func lastMinuteOrder() async throws {
        try await setDefaultLRNs()
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: verizon, #"{"ocn": "6529"}"#)
        let id = try await api.placeOrder(as: telnyx, order())["id"]?.string ?? ""
        try await api.must(.post, "/v1/port-orders/\(id)/approve", as: root, "{}")
        api.core.clock.advance(seconds: 14 * 86_400 - 30)
        try await merge(#""from": "9104", "to": "073H""#)
        #expect(try await api.must(.get, block, as: root)["ocn"] == "9104")
        for _ in 0..<3 {
            api.core.clock.advance(seconds: 60)
            await api.core.registry.runDueWork()
        }
        #expect(try await api.must(.get, block, as: root)["ocn"] == "073H")
        #expect(try await lrn(number) == "+13129990000")
    }
}
