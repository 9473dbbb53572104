import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("What legal holds and ended ports still need")
struct LastingNeedsTests {
    private let api: APIFixture
    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }
    private var root: String { api.core.administratorToken }
    private let path = "/v1/numbers/+12127360001"
    private let other = "/v1/numbers/+12127370001"
    private let hold = #"{"locks": ["legal_hold"]}"#
    private var due: String { #""dueAt": "\#(api.core.clock.now.adding(days: 14))""# }
    private var customer = ""
    private var third = ""

    /// Verizon has a customer with two numbers in different blocks.
    init() async throws {
        api = try await APIFixture()
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6529", "company": "T-Mobile", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        third =
            try await api.must(.post, "/v1/api-keys", as: root, #"{"name": "k", "ocn": "6529"}"#)["token"]?.string ?? ""
        customer = try await addCustomer(as: verizon)
        for path in [path, other] {
            try await api.must(
                .post,
                path + "/allocate",
                as: verizon,
                #"{"customer": "\#(customer)", "cnam": "JANE", "notes": "pays late"}"#
            )
        }
    }

    private func addCustomer(as token: String) async throws -> String {
        try #require(try await api.must(.post, "/v1/customers", as: token, #"{"name": "Acme"}"#)["id"]?.string)
    }

    private func merge(_ source: String, _ more: String = "") async throws {
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "\#(source)", "to": "6529"\#(more)}"#)
        await api.core.registry.mergers.workOnce()
    }

    private func handOver() async throws {
        try await api.must(.post, path + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
    }

    private func heldCount() async throws -> Int? {
        try await api.must(.get, "/v1/legal-holds", as: root)["items"]?.elements?.count
    }

    @Test(
        "A hold starts on a released number, shows in every state, and yields only to an override",
        arguments: ["legal_hold", "registry_update"]
    )
    func lastingHold(lock: String) async throws {
        #expect(try await heldCount() == 0)
        try await api.must(.post, path + "/release", as: verizon)
        try await api.must(.post, path + "/lock", as: root, #"{"locks": ["\#(lock)"]}"#)
        api.core.clock.advance(days: 100)
        #expect(try await api.must(.get, path, as: root)["lock"] == ["legal_hold"])
        #expect(try await heldCount() == 1)
        #expect(try await api.must(.post, path + "/allocate", as: telnyx)["lock"] == ["legal_hold"])
        #expect(try await api.ask(.get, "/v1/legal-holds", as: telnyx).status == 403)
        for query in ["", "?dryRun=true"] {
            #expect(try await api.ask(.post, path + "/erase" + query, as: root).text.contains("legal hold"))
        }
        #expect(
            try await api.ask(.post, path + "/erase", as: root, headers: [.known("Override-Hold"): "true"]).json?[
                "erased"
            ] == [
                "formerSubscribers"
            ]
        )
        try await api.must(
            .post,
            "/v1/orders",
            as: root,
            #"{"operation": "unlock", "numbers": ["+12127360001"], "locks": ["\#(lock)"]}"#
        )
        #expect(try await heldCount() == 0)
    }

    @Test(
        "An update lock and a hold of its own are lifted separately",
        arguments: [["legal_hold", "registry_update"], ["registry_update", "legal_hold"]]
    )
    func separateLocks(names: [String]) async throws {
        for name in names { try await api.must(.post, path + "/lock", as: root, #"{"locks": ["\#(name)"]}"#) }
        for _ in 0..<2 {
            let record = try await api.must(.post, path + "/unlock", as: root, #"{"locks": ["\#(names[0])"]}"#)
            #expect(record["lock"] == [.string(names[1])])
        }
    }

    @Test("A subscriber isn't told of a hold")
    func quietHold() async throws {
        for step in ["/lock", "/unlock"] { try await api.must(.post, path + step, as: root, hold) }
        #expect(await api.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices).isEmpty)
    }

    @Test("A row of a port order loses only the losing carrier's SIP address")
    func mixedAddresses() async throws {
        for host in ["old", "present"] {
            try await api.must(.patch, path, as: verizon, #"{"reachability": "sip:\#(host).example.net"}"#)
        }
        let rows =
            #""numberRouting": [{"numbers": ["+12127360001"], "reachability": "sip:old.example.net|sip:new.example.net"}]"#
        let order = try await api.placeOrder(
            as: telnyx,
            #"{"numbers": ["+12127360001"], \#(due), \#(rows)}"#
        )
        #expect(order.text.contains("new.example.net") && !order.text.contains("old.example.net"))
    }

    @Test("A hold keeps who acted and who had the number")
    func people() async throws {
        try await AccountTests.make(api, "jo@verizon.example", role: "carrier")
        let session = try await AccountTests.logIn(api, "jo@verizon.example")
        for path in [path, other] { try await api.must(.post, path + "/release", as: session) }
        try await api.must(.post, "/v1/accounts/jo@verizon.example/disable", as: root)
        try await api.must(.delete, "/v1/customers/" + customer, as: verizon)
        try await api.must(.post, path + "/lock", as: root, hold)
        api.core.clock.advance(days: 2)
        await api.core.registry.erasures.applyRetention(days: 1)
        let records = ["/v1/accounts/jo@verizon.example/erase", "/v1/customers/\(customer)/erase"]
        for record in records { #expect(try await api.ask(.post, record, as: root).code == "locked") }
        try await api.must(.post, path + "/unlock", as: root, hold)
        for record in records { #expect(try await api.must(.post, record, as: root)["erased"] != []) }
    }

    @Test("A held number ports with its planned customer, and its new carrier can route it")
    func heldPort() async throws {
        try await api.must(.post, path + "/lock", as: root, hold)
        let next = try await addCustomer(as: telnyx)
        try await api.must(.post, path + "/port", as: telnyx, #"{"routing": {"customer": "\#(next)"}}"#)
        await api.passDueDate()
        let routed = try await api.must(.patch, path, as: telnyx, #"{"routingNumber": "+13129990000"}"#)
        #expect(routed["customer"]?.string == next && routed["lock"] == ["legal_hold"])
    }

    @Test("A former carrier's notes can be erased once the port can't be reversed")
    func notes() async throws {
        try await handOver()
        for remaining in [1, 0] {
            #expect(
                try await api.must(.post, path + "/erase", as: root)["remainingVersions"]?.integer == .init(remaining)
            )
            let history = try await api.must(.get, path + "/history", as: root).text
            #expect(history.contains("pays late") == (remaining == 1) && history.contains("JANE"))
            api.core.clock.advance(days: 8)
        }
    }

    @Test("An erasure leaves a rejected port and order their routing")
    func rejectedRouting() async throws {
        let (routing, cause) = (#""routing": {"reachability": "sip:sbc.example.net"}"#, #"{"cause": "not-authorised"}"#)
        try await api.must(.post, path + "/port", as: telnyx, "{\(routing)}")
        let id =
            try await api.placeOrder(
                as: telnyx,
                #"{"numbers": ["+12127370001"], \#(due), \#(routing)}"#
            )["id"]?.string ?? ""
        for port in [path + "/port", "/v1/port-orders/" + id] {
            try await api.must(.post, port + "/reject", as: verizon, cause)
        }
        #expect(try await api.must(.post, path + "/erase", as: root)["remainingVersions"] != 0)
        #expect(try await api.ask(.post, "/v1/port-orders/\(id)/erase", as: root).status == 422)
        api.core.clock.advance(days: 2)
        await api.core.registry.erasures.applyRetention(days: 1)
        #expect(try await api.must(.post, path + "/port/resubmit", as: telnyx).text.contains("sbc.example.net"))
        #expect(
            try await api.must(.post, "/v1/port-orders/\(id)/resubmit", as: telnyx, "{\(due)}").text.contains(
                "sbc.example.net"
            )
        )
        try await api.must(.post, "/v1/port-orders/\(id)/erase", as: root)
    }

    @Test("A corrected order doesn't give a removed customer's number to another customer")
    func removedCustomer() async throws {
        let (common, own) = (try await addCustomer(as: telnyx), try await addCustomer(as: telnyx))
        let routing =
            #""routing": {"customer": "\#(common)"}, "numberRouting": [{"numbers": ["+12127360001"], "customer": "\#(own)"}]"#
        let id =
            try await api.placeOrder(
                as: telnyx,
                #"{"numbers": ["+12127360001", "+12127370001"], \#(due), \#(routing)}"#
            )["id"]?.string ?? ""
        try await api.must(.post, "/v1/port-orders/\(id)/reject", as: verizon, #"{"cause": "not-authorised"}"#)
        #expect(try await api.must(.delete, "/v1/customers/" + own, as: telnyx).text.contains("port-needs-customer"))
        try await api.must(.post, "/v1/port-orders/\(id)/resubmit", as: telnyx, "{\(due)}")
        await api.passDueDate()
        #expect(try await api.must(.get, path, as: telnyx)["customer"] == .null)
        #expect(try await api.must(.get, other, as: telnyx)["customer"]?.string == common)
    }

    @Test("A refused removal of a customer disables none of its users")
    func refusedRemoval() async throws {
        let id = try await addCustomer(as: telnyx)
        try await api.must(
            .post,
            "/v1/accounts",
            as: telnyx,
            #"{"mail": "cat@acme.example", "name": "Cat", "role": "customer", "customer": "\#(id)"}"#
        )
        _ = try await api.ask(.patch, "/v1/customers/" + id, as: telnyx, #"{"name": "Apex"}"#, key: "k")
        #expect(try await api.ask(.delete, "/v1/customers/" + id, as: telnyx, key: "k").status == 422)
        #expect(try await api.must(.get, "/v1/accounts/cat@acme.example", as: root)["disabled"] == false)
    }

    @Test("The users of a split customer move to the buyer when the seller removes the customer")
    func splitUsers() async throws {
        try await api.must(
            .post,
            "/v1/accounts",
            as: verizon,
            #"{"mail": "cat@acme.example", "name": "Cat", "role": "customer", "customer": "\#(customer)"}"#
        )
        try await merge("9104", #", "blocks": ["1212737"]"#)
        try await api.must(.post, path + "/release", as: verizon)
        try await api.must(.delete, "/v1/customers/" + customer, as: verizon)
        let user = try await api.must(.get, "/v1/accounts/cat@acme.example", as: root)
        #expect(user["ocn"] == "6529" && user["disabled"] == false)
    }

    @Test("A buyer answers the seller's reversals and restores its canceled ports", arguments: [true, false])
    func buyer(isAskedBefore: Bool) async throws {
        try await handOver()
        for step in ["", "/cancel"] { try await api.must(.post, other + "/port" + step, as: telnyx, "{}") }
        if !isAskedBefore { try await merge("073H") }
        let id = try await api.must(.post, path + "/port/reverse", as: verizon, "{}")["id"]?.string ?? ""
        if isAskedBefore { try await merge("073H") }
        try await api.must(.post, "/v1/port-reversals/\(id)/approve", as: third)
        #expect(try await api.must(.get, path, as: verizon)["customer"]?.string == customer)
        #expect(try await api.ask(.post, other + "/port/resubmit", as: telnyx).status == 403)
        try await api.must(.post, other + "/port/resubmit", as: third)
    }

    @Test("A reversal brings back a customer that a merger has moved")
    func mergedCustomer() async throws {
        try await handOver()
        try await merge("9104", #", "blocks": ["1212737"]"#)
        try await api.must(.post, path + "/port/reverse", as: root, "{}")
        await api.core.registry.runDueWork()
        #expect(try await api.must(.get, path, as: verizon)["customer"]?.string == customer)
        #expect(try await api.must(.get, "/v1/customers/" + customer, as: verizon)["name"] == "Acme")
    }

    @Test("Only an administrator lifts or overrides a hold, and an override shows beforehand and in the history")
    func override() async throws {
        try await api.must(.post, path + "/release", as: verizon)
        try await api.must(.post, path + "/lock", as: root, hold)
        #expect(try await api.ask(.post, path + "/unlock", as: verizon, hold).status == 403)
        for query in ["?dryRun=true", ""] {
            let report = try await api.ask(
                .post,
                path + "/erase" + query,
                as: root,
                headers: [.known("Override-Hold"): "true"]
            )
            #expect(report.json?["warnings"]?.elements?.first?["code"] == "hold-overridden")
        }
        #expect(try await api.must(.get, path + "/history", as: root).text.contains("legal hold overridden"))
    }

    @Test("The retry of a rejection leaves the number's next port alone", arguments: [false, true], [false, true])
    func retriedAnswer(wasOrder: Bool, isOrder: Bool) async throws {
        for (inOrder, rival) in [(wasOrder, telnyx), (isOrder, third)] {
            try await api.must(
                .post,
                inOrder ? "/v1/port-ins" : path + "/port",
                as: rival,
                inOrder ? #"{"numbers": ["+12127360001"], \#(due)}"# : "{}"
            )
            let reply = try await api.ask(
                .post,
                path + "/port/reject",
                as: verizon,
                #"{"cause": "not-authorised"}"#,
                key: "k"
            )
            #expect(reply.status == 200 && !reply.text.contains(#""gaining":"6529""#), "\(reply.text)")
        }
        #expect(try await api.must(.get, path + "/port", as: verizon)["state"] == "pending")
    }
}
