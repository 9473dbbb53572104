import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Carrier mergers")
struct MergerTests: MergerFixture {
    let owned: OwnedNumber
    private let third: String

    init() async throws {
        owned = try await OwnedNumber()
        third = try await owned.thirdCarrier()
    }

    private func plan(_ blocks: String...) async throws -> Reply {
        try await api.must(.post, "/v1/mergers?dryRun=true", as: root, Self.body(blocks))
    }

    private func conflicts(_ reply: Reply) -> [String] {
        reply["conflicts"]?.elements?.compactMap { $0["kind"]?.string } ?? []
    }

    @Test("Numbers in every state move with their fields, locks and PIN, and nobody is told of a port")
    func everyState() async throws {
        try await api.core.setDefaultLRNs(false)
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"routingNumber": "+13129990000"}"#)
        let verizon = owned.verizon
        let steps = ["suspend", "release", "lock", "quarantine"]
        for (index, step) in steps.enumerated() {
            try await allocate("+1212736001\(index)", #"{"reference": "000471", "notes": "kept"}"#)
            try await api.must(
                .post,
                "/v1/numbers/+1212736001\(index)/\(step)",
                as: step == "quarantine" ? root : verizon
            )
        }
        try await api.must(.post, "/v1/numbers/+12127360014/reserve", as: verizon)
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "9104"}"#)
        let pin = try await owned.pin(as: owned.acme)
        let numbers = [OwnedNumber.number] + (0...4).map { "+1212736001\($0)" }
        let before = try numbers.map(record)
        let released = api.core.clock.now
        api.core.clock.advance(seconds: 600)

        let plan = try await plan()
        #expect(plan.status == 200 && plan["state"]?.string == "planned" && plan["id"] == .null)
        #expect(
            plan["planned"] == ["blocks": 1, "numbers": 6, "customers": 2, "users": 1, "ports": 0, "portOrders": 0]
        )
        #expect(try numbers.map(record) == before, "a dry run changes nothing")

        let merger = try await merge()
        #expect(merger["moved"] == plan["planned"] && merger["remaining"]?["numbers"] == 0, "\(merger.text)")
        for var old in before {
            let new = try record("\(old.number)")
            #expect(new.provenance.operation == .mergeCarriers)
            (old.ocn, old.originalOCN, old.allocatedBy) = (RegistryFixture.telnyx, RegistryFixture.telnyx, nil)
            old.customer = old.customer.flatMap { CustomerID("073H-\($0.code)") }
            (old.provenance, old.tenure) = (new.provenance, new.tenure)
            #expect(new.tenure?.change == .sameOwner)
            #expect(new == old)
        }
        #expect(try await api.must(.get, "/v1/blocks/1212736-0", as: root)["ocn"]?.string == "073H")
        #expect(await api.noticeNames(since: released.adding(milliseconds: 1)) == [])

        // The release keeps its date, and is now the receiving carrier's to report.
        let report = try await api.must(.get, "/v1/reports/disconnected", as: owned.telnyx)
        #expect(report.text.contains("+12127360011") && report.text.contains("\(released)"), "\(report.text)")
        let port = try await api.must(.post, OwnedNumber.path + "/port", as: third, #"{"pin": "\#(pin)"}"#)
        #expect(port.text.contains("completed"), "\(port.text)")

        let again = try await merge()
        #expect(again["moved"]?["numbers"] == 0 && again["moved"]?["customers"] == 0, "\(again.text)")
    }

    @Test("A customer's users keep their session, and erasing the customer later leaves no copy behind")
    func customers() async throws {
        try await api.core.setDefaultLRNs(false)
        let old = try #require(try record(OwnedNumber.number).customer)
        try await api.must(.post, "/v1/customers", as: owned.telnyx, #"{"name": "Other", "reference": "bolt"}"#)
        #expect(conflicts(try await merge()) == ["duplicate-reference"])

        let moved = try await api.must(.get, "/v1/customers/073H-\(old.code)", as: owned.telnyx)
        #expect(moved["name"]?.string == "Acme" && moved["reference"]?.string == "acme")
        #expect(try await api.must(.get, "/v1/customers", as: owned.verizon)["items"]?.elements?.isEmpty == true)
        #expect(try await api.ask(.post, OwnedNumber.path + "/lock", as: owned.acme).status == 200)
        let versions = await api.core.registers.history(RegisterKeys.key(old), 1...9)
        #expect(!versions.contains { String(decoding: $0.content, as: UTF8.self).contains("Acme") })
    }

    @Test(
        "A customer with numbers on both sides of a partial merger stays at both carriers until its last number moves"
    )
    func splitCustomer() async throws {
        try await api.core.setDefaultLRNs(false)
        try await allocate("+12127370001", #"{"customer": "acme"}"#)
        let first = try await merge("1212736")
        #expect(conflicts(first) == ["split-customer", "block-not-held"], "\(first.text)")
        #expect(first["moved"]?["customers"] == 1 && first["moved"]?["users"] == 0, "\(first.text)")
        #expect(try record("+12127370001").ocn == RegistryFixture.verizon)
        #expect(try await api.ask(.post, "/v1/numbers/+12127370001/lock", as: owned.acme).status == 200)
        #expect(try await api.ask(.post, OwnedNumber.path + "/pin", as: owned.acme).status == 403)

        #expect(try await merge("1212737-0")["moved"]?["users"] == 1)
        #expect(try record("+12127370001").customer == record(OwnedNumber.number).customer)
        #expect(try await api.ask(.post, OwnedNumber.path + "/lock", as: owned.acme).status == 200)
        let left = try await api.must(.get, "/v1/customers", as: owned.verizon)["items"]?.elements
        #expect(left?.map { $0["name"] } == ["Bolt"])
    }

    @Test("No number's LRN changes at any moment, whatever it inherits", arguments: [[], ["1212737-1", "1212738"]])
    func routing(blocks: [String]) async throws {
        for (ocn, lrn) in [("9104", "+12127360000"), ("073H", "+12127380000")] {
            try await api.must(.patch, "/v1/ocns/" + ocn, as: root, #"{"routingNumber": "\#(lrn)"}"#)
        }
        // Telnyx's own number lies in a block that is about to become Telnyx's.
        try await allocate("+12127371009", as: owned.telnyx)
        let holders = [
            ("1212737", "9104"), ("1212738", "9104"), ("1212738-5", "073H"), ("1212739", "6529"), ("1212739-2", "9104"),
        ]
        for (block, ocn) in holders {
            try await api.must(.post, "/v1/blocks", as: root, #"{"block": "\#(block)", "ocn": "\#(ocn)"}"#)
        }
        try await api.must(.patch, "/v1/blocks/1212737", as: owned.verizon, #"{"routingNumber": "+12127370000"}"#)
        let own = ["+12127371001", "+12127372001", "+12127381001", "+12127392001"]
        for number in own { try await allocate(number) }
        try await allocate("+12127371002", #"{"routing_number": "+14152200000"}"#)
        let vacant = ["+12127371500", "+12127372500", "+12127381500", "+12127385500", "+12127392500"]
        let all = (own + vacant + [OwnedNumber.number, "+12127371002", "+12127371009"]).map(RegistryFixture.number)
        let routes = api.core.registry.routes
        let before = all.map { routes.route(of: $0).lrn }

        // Stop the merger after the numbers have moved and before the first block does.
        let block = RegisterKeys.key(RegistryFixture.block(blocks.first ?? "1212738-5"))
        api.core.registers.pause(block)
        try await api.must(.post, "/v1/mergers", as: root, Self.body(blocks))
        await api.core.registers.arrival(block)
        #expect(try record(own[0]).ocn == RegistryFixture.telnyx)
        #expect(all.map { routes.route(of: $0).lrn } == before)
        // The old carrier still holds the block, and allocates from it.
        try await allocate("+12127371003")
        api.core.registers.resume(block)
        await api.core.registry.mergers.workOnce()

        #expect(all.map { routes.route(of: $0).lrn } == before)
        let late = routes.route(of: RegistryFixture.number("+12127371003"))
        #expect(late.ocn == RegistryFixture.telnyx && late.lrn == before[0] && !late.isPorted)
        #expect(try record(own[0]).routingNumber == nil, "it inherits from its block again")
        #expect(try record(own[1]).ocn == (blocks.isEmpty ? RegistryFixture.telnyx : RegistryFixture.verizon))
    }

    @Test("Pending ports continue with the receiving carrier, and those between the two carriers end quietly")
    func pendingPorts() async throws {
        let (verizon, telnyx) = (owned.verizon, owned.telnyx)
        // Each pair is a single port and a port order: out to the third carrier, in from it, and both ways between the two.
        let ports = [(verizon, third), (third, verizon), (verizon, telnyx), (telnyx, verizon)]
        var orders: [String] = []
        for (index, (losing, gaining)) in ports.enumerated() {
            for number in ["+1212736010\(index)", "+1212736020\(index)"] {
                try await allocate(number, #"{"reference": "kept"}"#, as: losing)
            }
            try await api.must(.post, "/v1/numbers/+1212736010\(index)/port", as: gaining, "{}")
            orders.append(try await api.orderPort(of: ["+1212736020\(index)"], as: gaining))
        }
        let notices = await api.noticeNames()
        let merger = try await merge()
        #expect(merger["moved"] == merger["planned"] && merger["moved"]?["ports"] == 2, "\(merger.text)")
        #expect(merger["moved"]?["portOrders"] == 2 && merger["conflicts"]?.elements?.first?["count"] == 4)
        #expect(await api.noticeNames() == notices)

        #expect(try await api.ask(.post, orders[0] + "/approve", as: verizon, "{}").code == "not-holder")
        try await api.must(.post, orders[0] + "/approve", as: telnyx, "{}")
        try await api.must(.post, "/v1/numbers/+12127360100/port/approve", as: telnyx, "{}")
        await api.passDueDate()
        for kind in 1...2 {
            let records = try (0..<4).map { try record("+12127360\(kind)0\($0)") }
            #expect(records.map { $0.ocn?.description } == ["6529", "073H", "073H", "073H"])
            #expect(records.map(\.reference) == [nil, nil, "kept", "kept"])
            #expect(records[0].portedFrom == RegistryFixture.telnyx)
        }
    }

    @Test("A port-out order on both sides of a partial merger prevents it")
    func splitOrder() async throws {
        try await allocate("+12127370001")
        _ = try await api.orderPort(of: [OwnedNumber.number, "+12127370001"], as: third)
        #expect(try await plan("1212736")["conflicts"]?.elements?.first?["blocking"] == true)
        let refused = try await api.ask(.post, "/v1/mergers", as: root, Self.body(["1212736"]))
        #expect(refused.code == "field" && refused.text.contains("port order"), "\(refused.text)")
        #expect(try await merge("1212736", "1212737")["moved"]?["portOrders"] == 1)
    }

    @Test("Another node finishes an interrupted merger, with exact counts")
    func takeover() async throws {
        for index in 2...6 { try await allocate("+1212736000\(index)") }
        let (registers, key) = (api.core.registers, RegisterKeys.key(RegistryFixture.number("+12127360004")))
        let other = await api.core.peer(NodeID(2))
        registers.pause(key)
        let started = try await api.ask(.post, "/v1/mergers", as: root, Self.body([]), key: "merger")
        await registers.arrival(key)
        #expect(try await api.ask(.post, "/v1/mergers", as: root, Self.body([]))["id"] == started["id"])
        #expect(try await api.ask(.post, "/v1/mergers", as: root, #"{"from": "073H", "to": "9104"}"#).code == "field")
        registers.setQuorumReachable(false)
        registers.resume(key)
        await api.core.registry.mergers.workOnce()
        registers.setQuorumReachable(true)

        await other.registry.mergers.workOnce()
        #expect(try record("+12127360005").ocn == RegistryFixture.verizon, "the first node is not overdue yet")
        api.core.clock.advance(seconds: 31)
        await other.registry.mergers.workOnce()
        let end = try await api.ask(.post, "/v1/mergers", as: root, Self.body([]), key: "merger")
        #expect(end["id"] == started["id"] && end["state"]?.string == "completed" && end["node"] == 2, "\(end.text)")
        #expect(end["moved"]?["numbers"] == 6 && end["moved"] == end["planned"], "\(end.text)")
    }

    @Test("A record counts once even if its write was retried")
    func retriedWrites() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212738", "ocn": "9104"}"#)
        for number in ["+12127360100", "+12127360200"] { try await allocate(number, as: third) }
        try await api.must(.post, "/v1/numbers/+12127360100/port", as: owned.verizon, "{}")
        _ = try await api.orderPort(of: ["+12127360200"], as: owned.verizon)
        api.core.registers.retryEveryWrite()
        let merger = try await merge()
        #expect(
            merger["moved"] == ["blocks": 1, "numbers": 1, "customers": 2, "users": 1, "ports": 1, "portOrders": 1],
            "\(merger.text)"
        )
    }

    @Test("Only an unrestricted administrator merges, and only into another active carrier")
    func refusals() async throws {
        let restricted = try await api.makeKey(#""role": "systemAdministrator", "scopes": ["manageOCNs"],"#, as: root)
        for token in [owned.verizon, owned.telnyx, restricted.token, try await owned.auditor()] {
            #expect(try await api.ask(.post, "/v1/mergers?dryRun=true", as: token, Self.body([])).status == 403)
            #expect(try await api.ask(.get, "/v1/mergers", as: token).status == 403)
        }
        let bodies = [
            (#"{"from": "9104", "to": "9104"}"#, "field"), (#"{"from": "9104", "to": "0341"}"#, "ocn-inactive"),
            (#"{"from": "1111", "to": "073H"}"#, "ocn-unknown"),
            // An empty list must not be taken for the whole carrier.
            (#"{"from": "9104", "to": "073H", "blocks": []}"#, "field"),
        ]
        for (body, code) in bodies { #expect(try await api.ask(.post, "/v1/mergers", as: root, body).code == code) }
    }
}
