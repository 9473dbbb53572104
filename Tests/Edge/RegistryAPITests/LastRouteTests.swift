import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Synchronization
import Testing
import Wire

@Suite("A write that takes a number's last route says so, or is refused")
struct LastRouteTests {
    private let api: APIFixture
    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }
    private var root: String { api.core.administratorToken }
    private let path = "/v1/numbers/+12127360001"
    private let noLRN = #"{"routingNumber": ""}"#
    private let lrn = #"{"routingNumber": "+13129990000"}"#

    /// Telnyx has ported in a number, and routes it only by its customer's SIP address.
    init() async throws {
        api = try await APIFixture()
        for name in ["one", "two"] {
            try await api.must(.post, "/v1/customers", as: telnyx, #"{"name": "\#(name)", "reference": "\#(name)"}"#)
        }
        try await api.must(.post, path + "/allocate", as: verizon)
        try await api.must(.post, path + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        try await api.must(.patch, path, as: telnyx, #"{"customer": "one", "reachability": "sip:pbx.example.net"}"#)
    }

    private func require(_ isRequired: Bool) async throws {
        try await api.must(.patch, "/v1/policy", as: root, #"{"settings": {"porting.requireRoute": "\#(isRequired)"}}"#)
    }

    private func warnings(_ reply: Reply) -> [String] {
        reply["warnings"]?.elements?.compactMap { $0["code"]?.string } ?? []
    }

    private func hasAddress() async throws -> Bool {
        try await api.must(.get, path, as: telnyx).text.contains("sip:pbx")
    }

    /// The policy refuses the request and its dry run. Without the policy, both warn, and so does a retry.
    private func expectGuarded(_ method: HTTPRequest.Method, _ path: String, as token: String, _ body: String)
        async throws
    {
        for isRequired in [true, false] {
            try await require(isRequired)
            for query in ["?dryRun=true", "", ""] {
                let reply = try await api.ask(method, path + query, as: token, body, key: "guarded")
                let isRefused = reply.status == 422 && reply.text.contains("without a route")
                #expect(isRequired ? isRefused : warnings(reply) == ["no-route"], "\(reply.text)")
            }
        }
    }

    private func update(inJob isJob: Bool, _ fields: String) async throws -> Reply {
        let body =
            #"{"operation": "update", "range": {"first": "+12127360001", "count": 1}, "job": \#(isJob), "fields": {\#(fields)}}"#
        let reply = try await api.must(.post, "/v1/orders", as: telnyx, body)
        guard isJob else { return reply }
        await api.core.registry.runDueWork()
        return try await api.must(.get, "/v1/orders/" + (reply["id"]?.string ?? ""), as: telnyx)
    }

    @Test("An update of one number", arguments: [#"{"customer": "two"}"#, #"{"reachability": null}"#])
    func single(body: String) async throws {
        try await expectGuarded(.patch, path, as: telnyx, body)
        #expect(try await !hasAddress())
    }

    @Test("A retry gets the warning again", arguments: 0..<3)
    func retry(kind: Int) async throws {
        let requests: [(HTTPRequest.Method, String, String)] = [
            (.patch, path, #"{"customer": "two"}"#),
            (
                .post, "/v1/orders",
                #"{"operation": "update", "numbers": ["+12127360001"], "fields": {"customer": "two"}}"#
            ),
            (.patch, "/v1/ocns/073H", noLRN),
        ]
        let (method, target, body) = requests[kind]
        if body == noLRN {
            try await api.must(.patch, target, as: telnyx, lrn)
            try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        }
        for _ in 0..<2 {
            #expect(warnings(try await api.ask(method, target, as: telnyx, body, key: "k")) == ["no-route"])
        }
    }

    @Test("A node that has missed the loss of the other route", arguments: [false, true], [false, true])
    func lagging(isNumberFirst: Bool, isRequired: Bool) async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await require(isRequired)
        let stale = await api.lagging()
        var steps = [("/v1/ocns/073H", noLRN), (path, #"{"reachability": null}"#)]
        if isNumberFirst { steps.reverse() }
        #expect(warnings(try await api.must(.patch, steps[0].0, as: telnyx, steps[0].1)).isEmpty)
        let reply = try await stale.ask(.patch, steps[1].0, as: telnyx, steps[1].1)
        let expected = ["no-route"] + (isNumberFirst ? ["routes-unchecked"] : [])
        #expect(isRequired ? reply.status == 422 : warnings(reply) == expected, "\(reply.text)")
    }

    @Test("A job says when an LRN takes over, and no address is kept for a number without a customer")
    func noCustomer() async throws {
        try await api.must(.patch, path, as: telnyx, lrn)
        #expect(
            warnings(try await update(inJob: true, #""customer": "", "keepReachability": true"#)) == ["address-removed"]
        )
    }

    @Test("Clearing the default LRN that a pending order relies on")
    func pendingOrder() async throws {
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        try await api.must(.post, "/v1/port-orders", as: telnyx, order)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await expectGuarded(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
    }

    @Test("A bulk update or a job, unless it keeps the address", arguments: [false, true])
    func bulk(isJob: Bool) async throws {
        try await require(true)
        #expect(try await update(inJob: isJob, #""customer": "two""#).text.contains("without a route"))
        let kept = try await update(inJob: isJob, #""customer": "two", "keepReachability": true"#)
        #expect(try await hasAddress() && warnings(kept).isEmpty && kept["counts"]?["done"]?.integer == 1)
        try await require(false)
        #expect(warnings(try await update(inJob: isJob, #""customer": "one""#)) == ["no-route"])
    }

    @Test(
        "A new customer gets the address only if asked, and the answer says when an LRN takes over",
        arguments: [
            (#""keepReachability": true"#, true), (#""reachability": "sip:pbx.example.net""#, true),
            (#""routingNumber": "+13129990000""#, false),
        ]
    )
    func newCustomer(member: String, isKept: Bool) async throws {
        try await require(true)
        let reply = try await api.must(.patch, path, as: telnyx, #"{"customer": "two", \#(member)}"#)
        #expect(try await hasAddress() == isKept)
        #expect(warnings(reply) == (isKept ? [] : ["address-removed"]))
    }

    @Test("Two requests can't each remove one of two routes")
    func race() async throws {
        try await api.must(.patch, path, as: telnyx, lrn)
        try await require(true)
        async let first = api.ask(.patch, path, as: telnyx, noLRN).status
        async let second = api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#).status
        #expect(try await [first, second].sorted() == [200, 422])
    }

    @Test("Clearing a carrier's default LRN")
    func defaultLRN() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        try await expectGuarded(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
    }

    @Test("Clearing a block's kept LRN")
    func keptLRN() async throws {
        let block = "/v1/blocks/1212737-0"
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737-0", "ocn": "073H"}"#)
        try await api.must(.patch, block, as: telnyx, lrn)
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: telnyx)
        try await api.must(.post, block + "/transfer", as: root, #"{"ocn": "9104"}"#)
        try await expectGuarded(.patch, block, as: telnyx, noLRN)
    }

    @Test("Moving the block that a pending port relies on")
    func pendingPort() async throws {
        try await api.must(.post, path + "/port", as: verizon, "{}")
        try await expectGuarded(
            .post,
            "/v1/blocks",
            as: root,
            #"{"block": "1212736-0", "ocn": "073H"}"#
        )
    }

    @Test("A merger that takes a thousands-block out of its CO code")
    func merger() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: verizon)
        try await expectGuarded(
            .post,
            "/v1/mergers",
            as: root,
            #"{"from": "9104", "to": "073H", "blocks": ["1212737-0"]}"#
        )
    }

    @Test("A reversal to a carrier that has lost the block")
    func reversal() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "073H"}"#)
        try await expectGuarded(.post, path + "/port/reverse", as: root, "{}")
    }

    @Test("A number that is reclaimed without a route gets a warning, even under the policy")
    func reclaim() async throws {
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        try await require(true)
        #expect(warnings(try await api.must(.post, path + "/release", as: telnyx)).isEmpty)
        #expect(warnings(try await api.must(.post, path + "/reclaim", as: telnyx)) == ["no-route"])
    }

    @Test("Clearing a default LRN warns that a ported number goes back to an earlier one")
    func formerLRN() async throws {
        let (carrier, other) = ("/v1/ocns/073H", "/v1/numbers/+12127360002")
        try await api.must(.patch, carrier, as: telnyx, lrn)
        try await api.must(.post, other + "/allocate", as: verizon)
        try await api.must(.post, other + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        #expect(
            warnings(try await api.must(.patch, carrier, as: telnyx, #"{"routingNumber": "+13129990001"}"#)).isEmpty
        )
        #expect(warnings(try await api.must(.patch, carrier, as: telnyx, noLRN)) == ["former-lrn"])
    }

    @Test(
        "A node that has never heard of a number doesn't take its route in silence",
        arguments: [false, true],
        [false, true]
    )
    func unheardOf(isBlock: Bool, isRequired: Bool) async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737-0", "ocn": "073H"}"#)
        let source = isBlock ? "/v1/blocks/1212737-0" : "/v1/ocns/073H"
        try await api.must(.patch, source, as: telnyx, lrn)
        try await require(isRequired)
        let stale = await api.lagging()
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: telnyx)
        let reply = try await stale.ask(.patch, source, as: telnyx, noLRN)
        #expect(isRequired ? reply.status == 422 : warnings(reply) == ["routes-unchecked"], "\(reply.text)")
    }

    @Test("Under the policy, a reversal without a route can be requested, and approved once it has one")
    func requestedReversal() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "073H"}"#)
        try await require(true)
        try await api.must(.post, path + "/port/reverse", as: telnyx, "{}")
        #expect(try await api.ask(.post, path + "/port/reverse", as: verizon, "{}").text.contains("without a route"))
        try await api.must(.patch, "/v1/ocns/9104", as: verizon, lrn)
        #expect(try await api.must(.post, path + "/port/reverse", as: verizon, "{}")["state"] == "completed")
    }

    @Test("A reversal that is left to the background says that its routes are unchecked")
    func backgroundReversal() async throws {
        api.core.registers.leaveUnannounced {
            (try? NumberRecord(decoding: $0.content))?.provenance.operation == .reversePort
        }
        #expect(warnings(try await api.must(.post, path + "/port/reverse", as: root, "{}")) == ["routes-unchecked"])
    }

    @Test("Keeping the value of a fork that has no route gets a warning, even under the policy")
    func fork() async throws {
        let (registers, key) = (api.core.registers, RegisterKeys.key(RegistryFixture.number("+12127360001")))
        let routed = try #require(registers.store.registers[key])
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        registers.fork(key, to: routed)
        await api.core.registry.runDueWork()
        try await require(true)
        let values = try await api.must(.get, "/v1/cluster/forks", as: root)["items"]?.elements?.first?["values"]
        let body = #"{"keep": "\#(values?.elements?.last?["id"]?.string ?? "")"}"#
        #expect(warnings(try await api.must(.post, "/v1/cluster/forks/resolve", as: root, body)) == ["no-route"])
    }

    @Test("An administrative number that is reclaimed without a route gets a warning")
    func freed() async throws {
        let other = "/v1/numbers/+12127360002/"
        for token in [verizon, telnyx] {
            for verb in ["administrative", "release"] { try await api.must(.post, other + verb, as: token) }
        }
        #expect(warnings(try await api.must(.post, other + "reclaim", as: telnyx)) == ["no-route"])
    }

    @Test(
        "A merger keeps or guards the route of a number that is coming back to the seller",
        arguments: [false, true],
        [false, true]
    )
    func returningNumber(isPartial: Bool, isOrder: Bool) async throws {
        try await api.must(.post, "/v1/ocns", as: root, #"{"ocn": "6529", "company": "Buyer"}"#)
        let order = #"{"numbers": ["+12127360001"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        try await api.must(.post, isOrder ? "/v1/port-orders" : path + "/port", as: verizon, isOrder ? order : "{}")
        if isPartial {
            try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736", "ocn": "9104"}"#)
            return try await expectGuarded(
                .post,
                "/v1/mergers",
                as: root,
                #"{"from": "9104", "to": "6529", "blocks": ["1212736-0"]}"#
            )
        }
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "9104", "to": "6529"}"#)
        await api.core.registry.mergers.workOnce()
        api.core.clock.advance(days: 15)
        await api.core.registry.runDueWork()
        #expect(try await api.must(.get, path, as: root)["ocn"] == "6529")
        #expect(try await api.must(.get, "/v1/numbers?ocn=6529&route=none", as: root)["items"] == [])
    }

    @Test(
        "Under the policy, changes to two records can't take a route together",
        arguments: [[0, 1], [1, 0], [2, 1], [1, 2], [1, 3]]
    )
    func twoRecords(steps: [Int]) async throws {
        let (carrier, block) = ("/v1/ocns/073H", "/v1/blocks/1212737-0")
        try await api.must(.patch, carrier, as: telnyx, lrn)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737-0", "ocn": "073H"}"#)
        try await api.must(.patch, block, as: telnyx, lrn)
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: telnyx)
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        try await require(true)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        let changes: [(key: String, method: HTTPRequest.Method, path: String, body: String)] = [
            ("n12127360001", .patch, path, #"{"reachability": null}"#), ("o073H", .patch, carrier, noLRN),
            ("b1212737-0", .patch, block, noLRN), ("qp", .post, "/v1/port-orders", order),
        ]
        let (first, second) = (changes[steps[0]], changes[steps[1]])
        let overlapping = Mutex<Int?>(nil)
        api.core.registers.beforeNextWrite(prefix: first.key) {
            let status = try? await api.ask(second.method, second.path, as: telnyx, second.body).status
            overlapping.withLock { $0 = status }
        }
        #expect(warnings(try await api.must(first.method, first.path, as: telnyx, first.body)).isEmpty)
        #expect(overlapping.withLock { $0 } == 503)
        let later = try await api.ask(second.method, second.path, as: telnyx, second.body)
        #expect(later.status == 422, "\(later.text)")
    }

    @Test("A change with an unknown outcome holds up its own carrier for two minutes")
    func unfinished() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await require(true)
        api.core.registers.beforeNextWrite(prefix: "o073H") { api.core.registers.prepare(.unknown(isWritten: false)) }
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: telnyx, noLRN).status >= 500)
        #expect(try await api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#).status == 503)
        try await api.must(.patch, "/v1/ocns/9104", as: verizon, #"{"routingNumber": "+13129980000"}"#)
        api.core.clock.advance(milliseconds: 121_000)
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
    }

    @Test("A port order keeps its route while background work binds its numbers late")
    func lateBinding() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        try await require(true)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        api.core.registers.beforeNextWrite(prefix: "n12127360002") { api.core.registers.prepare(.refused(.noQuorum)) }
        try await api.must(.post, "/v1/port-orders", as: telnyx, order)
        api.core.clock.advance(milliseconds: 121_000)
        let withdrawal = Mutex<Int?>(nil)
        api.core.registers.beforeNextWrite(prefix: "n12127360002") {
            let status = try? await api.ask(.patch, "/v1/ocns/073H", as: telnyx, noLRN).status
            withdrawal.withLock { $0 = status }
        }
        await api.core.registry.portOrders.workOnce()
        #expect(withdrawal.withLock { $0 } == 503)
    }

    @Test("A grant from the open pool doesn't overlook a number that another node has allocated")
    func openPool() async throws {
        let stale = await api.lagging()
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: verizon)
        #expect(
            warnings(
                try await stale.must(.post, "/v1/blocks?dryRun=true", as: root, #"{"block": "1212737", "ocn": "073H"}"#)
            ) == [
                "routes-unchecked"
            ]
        )
    }
}
