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

@Suite("A write that takes a number's last route is refused")
struct LastRouteTests {
    let api: APIFixture
    var verizon: String { api.core.verizonToken }
    var telnyx: String { api.core.telnyxToken }
    var root: String { api.core.administratorToken }
    private let path = "/v1/numbers/+12127360001"
    let noLRN = #"{"routingNumber": ""}"#
    let lrn = #"{"routingNumber": "+13129990000"}"#

    /// Telnyx has ported in a number, and routes it only by its customer's SIP address.
    init() async throws {
        api = try await APIFixture()
        for name in ["one", "two"] {
            try await api.must(.post, "/v1/customers", as: telnyx, #"{"name": "\#(name)", "reference": "\#(name)"}"#)
        }
        try await api.must(.post, path + "/allocate", as: verizon)
        try await api.core.setDefaultLRNs(false)
        let address = #""reachability": "sip:pbx.example.net""#
        try await api.must(.post, path + "/port/hand-over", as: root, #"{"ocn": "073H", "routing": {\#(address)}}"#)
        try await api.must(.patch, path, as: telnyx, #"{"customer": "one", \#(address)}"#)
    }

    func warnings(_ reply: Reply) -> [String] {
        reply["warnings"]?.elements?.compactMap { $0["code"]?.string } ?? []
    }

    private func hasAddress() async throws -> Bool {
        try await api.must(.get, path, as: telnyx).text.contains("sip:pbx")
    }

    /// The request, its dry run and its retry are refused, with the command that sets a route.
    private func expectGuarded(_ method: HTTPRequest.Method, _ path: String, as token: String, _ body: String)
        async throws
    {
        for query in ["?dryRun=true", "", ""] {
            let reply = try await api.ask(method, path + query, as: token, body, key: "guarded")
            #expect(
                reply.status == 422
                    && reply.text.contains(
                        /`e164 (ocn update \w+ --lrn |number update \S+ --set routingNumber=)NUMBER`/
                    ),
                "\(reply.text)"
            )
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

    @Test("A rejected row names its remedy", arguments: ["two": "keepReachability", "three": "addCustomers"])
    func remedy(customer: String, remedy: String) async throws {
        let file: String = "number,customer\n+12127360001,\(customer)"
        let reply: Reply = try await api.ask(
            .post,
            "/v1/numbers/import",
            as: telnyx,
            file,
            headers: [.contentType: "text/csv"]
        )
        #expect(reply["problems"]?.elements?.map { $0["remedy"]?.string } == [remedy], "\(reply.text)")
    }

    @Test("The refusal of a handover suggests only what the gaining carrier can do")
    func handOver() async throws {
        let other: String = "/v1/numbers/+12127360002"
        try await api.must(.post, other + "/allocate", as: verizon)
        let reply: Reply = try await api.ask(.post, other + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        #expect(reply.text.contains("e164 ocn update 073H") && !reply.text.contains("give the port"), "\(reply.text)")
    }

    @Test("The refusal of a block names the carrier that needs an LRN", arguments: [false, true])
    func strandedCarrier(isPortingIn: Bool) async throws {
        if isPortingIn {
            try await api.must(.post, path + "/port", as: verizon, "{}")
        } else {
            try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        }
        let reply: Reply = try await api.ask(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "073H"}"#)
        #expect(
            reply.text.contains("Carrier 9104 must set a default LRN first (`e164 ocn update 9104"),
            "\(reply.text)"
        )
    }

    @Test("A flag beside a number's fields must be true or false")
    func flag() async throws {
        let reply = try await api.ask(.patch, path, as: telnyx, #"{"notes": "x", "keepReachability": {}}"#)
        #expect(reply.status == 422 && reply["field"] == "keepReachability")
    }

    @Test("An update of one number", arguments: [#"{"customer": "two"}"#, #"{"reachability": null}"#])
    func single(body: String) async throws {
        try await expectGuarded(.patch, path, as: telnyx, body)
        #expect(try await hasAddress())
    }

    @Test("A node that has missed the loss of the other route", arguments: [false, true])
    func lagging(isNumberFirst: Bool) async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        let stale = await api.lagging()
        var steps = [("/v1/ocns/073H", noLRN), (path, #"{"reachability": null}"#)]
        if isNumberFirst { steps.reverse() }
        #expect(warnings(try await api.must(.patch, steps[0].0, as: telnyx, steps[0].1)).isEmpty)
        let reply = try await stale.ask(.patch, steps[1].0, as: telnyx, steps[1].1)
        #expect(reply.status == 422, "\(reply.text)")
    }

    @Test("A job says when an LRN takes over, and no address is kept for a number without a customer")
    func noCustomer() async throws {
        try await api.must(.patch, path, as: telnyx, lrn)
        #expect(
            warnings(try await update(inJob: true, #""customer": "", "keepReachability": true"#)) == ["address-removed"]
        )
    }

    @Test("A pending order keeps the default LRN that it started with")
    func pendingOrder() async throws {
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        let id = try await api.placeOrder(as: telnyx, order)["id"]?.string ?? ""
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        #expect(warnings(try await api.must(.get, "/v1/port-orders/" + id, as: telnyx)).isEmpty)
        await api.passDueDate()
        #expect(try await api.must(.get, "/v1/numbers/+12127360002/route", as: root)["lrn"] == "+13129990000")
    }

    @Test("A bulk update or a job, unless it keeps the address", arguments: [false, true])
    func bulk(isJob: Bool) async throws {
        #expect(try await update(inJob: isJob, #""customer": "two""#).text.contains("without a route"))
        let kept = try await update(inJob: isJob, #""customer": "two", "keepReachability": true"#)
        #expect(try await hasAddress() && warnings(kept).isEmpty && kept["counts"]?["done"]?.integer == 1)
    }

    @Test(
        "A new customer gets the address only if asked, and the answer says when an LRN takes over",
        arguments: [
            (#""keepReachability": true"#, true), (#""reachability": "sip:pbx.example.net""#, true),
            (#""routingNumber": "+13129990000""#, false),
        ]
    )
    func newCustomer(member: String, isKept: Bool) async throws {
        let reply = try await api.must(.patch, path, as: telnyx, #"{"customer": "two", \#(member)}"#)
        #expect(try await hasAddress() == isKept)
        #expect(warnings(reply) == (isKept ? [] : ["address-removed"]))
    }

    @Test("Two requests can't each remove one of two routes")
    func race() async throws {
        try await api.must(.patch, path, as: telnyx, lrn)
        async let first = api.ask(.patch, path, as: telnyx, noLRN).status
        async let second = api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#).status
        #expect(try await [first, second].sorted() == [200, 422])
    }

    @Test("Undoing the job that gave the number its address")
    func undo() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        let job =
            #"{"operation": "update", "numbers": ["+12127360001"], "fields": {"reachability": "sip:pbx.example"}}"#
        try #require(try await api.ask(.post, "/v1/orders", as: telnyx, job, key: "job").status == 200)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        let undo = try await api.must(.post, "/v1/orders", as: telnyx, #"{"operation": "undo", "undoes": "job"}"#)
        await api.core.registry.jobs.waitForJobs()
        let results = try await api.must(.get, "/v1/orders/\(undo["id"]?.string ?? "")", as: telnyx)
        #expect(try await hasAddress() && results.text.contains("without a route"), "\(results.text)")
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

    @Test("A merger between carriers without LRNs", arguments: [#", "blocks": ["1212737-0"]"#, ""])
    func merger(blocks: String) async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: verizon)
        try await expectGuarded(
            .post,
            "/v1/mergers",
            as: root,
            #"{"from": "9104", "to": "073H"\#(blocks)}"#
        )
    }

    @Test("A reversal to a carrier that has lost the block")
    func reversal() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "073H"}"#)
        try await expectGuarded(.post, path + "/port/reverse", as: root, "{}")
    }

    @Test("A number that is reclaimed without a route gets a warning")
    func reclaim() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        #expect(warnings(try await api.must(.post, path + "/release", as: telnyx)).isEmpty)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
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

    @Test("A node that has never heard of a number doesn't take its route", arguments: [false, true])
    func unheardOf(isBlock: Bool) async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737-0", "ocn": "073H"}"#)
        let source = isBlock ? "/v1/blocks/1212737-0" : "/v1/ocns/073H"
        try await api.must(.patch, source, as: telnyx, lrn)
        let stale = await api.lagging()
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: telnyx)
        let reply = try await stale.ask(.patch, source, as: telnyx, noLRN)
        #expect(reply.status == 503, "\(reply.text)")
    }

    @Test("A reversal without a route can be requested, and approved once it has one")
    func requestedReversal() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "073H"}"#)
        try await api.must(.post, path + "/port/reverse", as: telnyx, "{}")
        #expect(try await api.ask(.post, path + "/port/reverse", as: verizon, "{}").text.contains("without a route"))
        try await api.must(.patch, "/v1/ocns/9104", as: verizon, lrn)
        #expect(try await api.must(.post, path + "/port/reverse", as: verizon, "{}")["state"] == "completed")
    }

    @Test("Keeping the value of a fork that has no route gets a warning")
    func fork() async throws {
        let (registers, key) = (api.core.registers, RegisterKeys.key(RegistryFixture.number("+12127360001")))
        let routed = try #require(registers.store.registers[key])
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
        registers.fork(key, to: routed)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        await api.core.registry.runDueWork()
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
        try await api.must(.post, isOrder ? "/v1/port-ins" : path + "/port", as: verizon, isOrder ? order : "{}")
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
        "Changes to two records can't take a route together",
        arguments: [[0, 1], [1, 0], [2, 1], [1, 2]]
    )
    func twoRecords(steps: [Int]) async throws {
        let (carrier, block) = ("/v1/ocns/073H", "/v1/blocks/1212737-0")
        try await api.must(.patch, carrier, as: telnyx, lrn)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737-0", "ocn": "073H"}"#)
        try await api.must(.patch, block, as: telnyx, lrn)
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: telnyx)
        let changes: [(key: String, method: HTTPRequest.Method, path: String, body: String)] = [
            ("n12127360001", .patch, path, #"{"reachability": null}"#), ("o073H", .patch, carrier, noLRN),
            ("b1212737-0", .patch, block, noLRN),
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

    @Test("A change with an unknown outcome holds up its own carrier until its node has settled it")
    func unfinished() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        api.core.registers.beforeNextWrite(prefix: "o073H") { api.core.registers.prepare(.unknown(isWritten: false)) }
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: telnyx, noLRN).status >= 500)
        #expect(try await api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#).status == 503)
        try await api.must(.patch, "/v1/ocns/9104", as: verizon, #"{"routingNumber": "+13129980000"}"#)
        await api.core.registry.runDueWork()
        try await api.must(.patch, path, as: telnyx, #"{"reachability": null}"#)
    }

    @Test("A node that freezes in its turn keeps it, however long that lasts")
    func frozen() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        let overlapping = Mutex<Int?>(nil)
        api.core.registers.beforeNextWrite(prefix: "o073H") {
            api.core.clock.advance(days: 1)
            await api.core.registry.runDueWork()
            let status = try? await api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#).status
            overlapping.withLock { $0 = status }
        }
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        #expect(overlapping.withLock { $0 } == 503)
        #expect(try await hasAddress())
    }

    @Test("A claim lasts for as long as its node is a member", arguments: [2, 9])
    func absentNode(node: Int) async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        _ = MemoryRegisters(beside: api.core.registers, node: NodeID(2))
        let claim = "route-claims\nclaim 16 0 0 \(UInt64.max) withdraws 073H \(node)\n"
        let change = Change(remembered: nil) { _ in Array(claim.utf8) }
        _ = await api.core.registers.propose(RegisterKeys.key(routeClaims: 0), change, timeout: .seconds(1))
        await api.core.registry.runDueWork()
        let reply = try await api.ask(.patch, path, as: telnyx, #"{"reachability": null}"#)
        #expect(reply.text.contains("while node 2 is down") == (node == 2), "\(reply.text)")
        #expect(try await hasAddress() == (node == 2))
    }

    @Test("The retry of a change with an unknown outcome doesn't wait for its own claim")
    func retriedClaim() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        api.core.registers.beforeNextWrite(prefix: "o073H") { api.core.registers.prepare(.unknown(isWritten: false)) }
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: telnyx, noLRN, key: "k").status >= 500)
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: telnyx, noLRN, key: "k").status == 200)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, #"{"routingNumber": "+13129990001"}"#)
    }

    @Test("An order leaves out a number whose route has gone before the number was bound")
    func lateBinding() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: verizon)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        api.core.registers.beforeNextWrite(prefix: "n12127360002") { api.core.registers.prepare(.refused(.noQuorum)) }
        let id = try await api.placeOrder(as: telnyx, order)["id"]?.string ?? ""
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        api.core.clock.advance(milliseconds: 121_000)
        await api.core.registry.portOrders.workOnce()
        #expect(try await api.must(.get, "/v1/port-orders/" + id, as: telnyx).text.contains("routing is required"))
        await api.passDueDate()
        #expect(try await api.must(.get, "/v1/numbers/+12127360002", as: root)["ocn"] == "9104")
    }

    @Test("An order that relies on a block takes turns with changes to that block")
    func orderOfBlock() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "9104"}"#)
        let transfer = Mutex<Int?>(nil)
        let move =
            { try await api.ask(.post, "/v1/blocks/1212736-0/transfer", as: root, #"{"ocn": "073H"}"#).status }
            as @Sendable () async throws -> Int
        api.core.registers.beforeNextWrite(prefix: "n12127360001") {
            let status = try? await move()
            transfer.withLock { $0 = status }
        }
        let order = #"{"numbers": ["+12127360001"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        try await api.placeOrder(as: verizon, order)
        #expect(transfer.withLock { $0 } == 503)
        #expect(try await move() == 422)
    }

    @Test("Routes stay while a merger takes blocks out of their CO code", .timeLimit(.minutes(Hang.minutes)))
    func runningMerger() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "9104"}"#)
        for line in 1...2 { try await api.must(.post, "/v1/numbers/+1212737000\(line)/allocate", as: verizon) }
        let third = #"{"ocn": "6529", "company": "Third", "routingNumber": "+14159990000"}"#
        try await api.must(.post, "/v1/ocns", as: root, third)
        try await api.must(.post, "/v1/numbers/+12127370002/port/hand-over", as: root, #"{"ocn": "6529"}"#)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        let key = RegisterKey("n12127370001")
        api.core.registers.pause(key)
        defer { api.core.registers.resume(key) }
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "9104", "to": "073H", "blocks": ["1212737-0"]}"#)
        await api.core.registers.arrival(key)
        api.core.registers.admitNewChanges(of: key)
        let back = try await api.ask(.post, "/v1/numbers/+12127370002/port", as: verizon, "{}")
        #expect(back["field"] == "routing", "\(back.text)")
        try await api.must(.patch, "/v1/ocns/9104", as: verizon, #"{"routingNumber": "+12129990000"}"#)
        for carrier in ["073H", "9104"] {
            let reply = try await api.ask(.patch, "/v1/ocns/" + carrier, as: root, noLRN)
            #expect(reply.status == 422 && reply.text.contains("while a merger"), "\(reply.text)")
        }
    }

    @Test("A grant from the open pool doesn't overlook a number that another node has allocated")
    func openPool() async throws {
        let stale = await api.lagging()
        try await api.must(.post, "/v1/numbers/+12127370001/allocate", as: verizon)
        #expect(
            try await stale.ask(.post, "/v1/blocks", as: root, #"{"block": "1212737", "ocn": "073H"}"#).status == 503
        )
    }
}
