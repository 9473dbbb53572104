import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("The receiving carrier of a merger takes the old carrier's place")
struct MergerSuccessorTests: MergerFixture {
    let owned: OwnedNumber
    private let third: String

    init() async throws {
        owned = try await OwnedNumber()
        third = try await owned.thirdCarrier()
    }

    private func portToThird() async throws {
        let pin = try await owned.pin(as: owned.acme)
        try await api.must(.post, OwnedNumber.path + "/port", as: third, #"{"pin": "\#(pin)"}"#)
        try #require(try record(OwnedNumber.number).ocn?.description == "6529")
        api.core.clock.advance(seconds: 60)
    }

    // MARK: - Reversals

    @Test("The successor reverses a port, and gets the number with its customer and LRN", arguments: [false, true])
    func reversal(isAskedFirst: Bool) async throws {
        try await api.must(.patch, "/v1/ocns/9104", as: root, #"{"routingNumber": "+12127360000"}"#)
        let customer = try #require(try record(OwnedNumber.number).customer)
        try await portToThird()
        let reverse = OwnedNumber.path + "/port/reverse"
        if isAskedFirst { try await api.must(.post, reverse, as: third, "{}") }
        try await merge()
        try await api.must(.patch, "/v1/ocns/9104", as: root, #"{"status": "inactive"}"#)

        let asked = try await api.must(.post, reverse, as: owned.telnyx, "{}")
        #expect(asked["losing"]?.string == "073H", "\(asked.text)")
        if !isAskedFirst { try await api.must(.post, reverse, as: third, "{}") }
        let back = try record(OwnedNumber.number)
        #expect(back.ocn == RegistryFixture.telnyx && back.cnam == "ACME SALES")
        #expect(back.customer?.description == "073H-\(customer.code)")
        #expect(api.core.registry.routes.route(of: back.number).lrn == RegistryFixture.number("+12127360000"))
        #expect(try await api.must(.get, "/v1/port-reversals", as: owned.telnyx)["items"]?.elements?.count == 1)
    }

    @Test("After a partial merger, a reversal brings the number's customer to the receiving carrier")
    func reversalAfterPartialMerger() async throws {
        try await allocate("+12127370001", #"{"customer": "acme"}"#)
        try await portToThird()
        try await merge("1212736")
        try await api.must(.post, OwnedNumber.path + "/port/reverse", as: root, "{}")
        let customer = try #require(try record(OwnedNumber.number).customer)
        #expect(try await api.must(.get, "/v1/customers/\(customer)", as: owned.telnyx)["name"]?.string == "Acme")
    }

    @Test("Each number of an order returns to the carrier that has its block", arguments: [false, true])
    func orderAcrossMergers(movesBoth: Bool) async throws {
        let numbers = [OwnedNumber.number, "+12127370001"]
        try await allocate(numbers[1], #"{"customer": "acme"}"#)
        let order = try await api.orderPort(of: numbers, as: third)
        await api.passDueDate()
        try await merge("1212736")
        if movesBoth { try await merge("1212737") }
        for token in [movesBoth ? owned.telnyx : owned.verizon, third] {
            try await api.must(.post, order + "/reverse", as: token, "{}")
        }
        #expect(try numbers.map { try record($0).customer?.ocn.description } == ["073H", movesBoth ? "073H" : "9104"])
    }

    @Test("An order that a stopped merger had moved is reversed to the carrier that it names")
    func orderOfStoppedMerger() async throws {
        let order = try await api.orderPort(of: [OwnedNumber.number], as: third)
        let orderID = try #require(Identifier(uuid: String(order.split(separator: "/")[2])))
        // The merger moves the order, and then can't go on.
        let key = RegisterKeys.key(RegistryFixture.number(OwnedNumber.number))
        api.core.registers.pause(key)
        let id = try #require(try await api.must(.post, "/v1/mergers", as: root, Self.body([]))["id"]?.string)
        await api.core.registers.arrival(key)
        try await api.must(.post, "/v1/mergers/\(id)/stop", as: root)
        api.core.registers.setQuorumReachable(false)
        api.core.registers.resume(key)
        await api.core.registry.mergers.workOnce()
        api.core.registers.setQuorumReachable(true)
        try #require(try record(OwnedNumber.number).ocn == RegistryFixture.verizon)

        await api.passDueDate()
        try #require(try record(OwnedNumber.number).port?.order == orderID)
        for token in [owned.telnyx, third] { try await api.must(.post, order + "/reverse", as: token, "{}") }
        #expect(try record(OwnedNumber.number).customer?.ocn == RegistryFixture.telnyx)
    }

    @Test("What the successor gave away before it became the successor doesn't count")
    func earlierMergerOfSuccessor() async throws {
        try await api.must(.post, "/v1/ocns", as: root, #"{"ocn": "6006", "company": "Fourth"}"#)
        try await portToThird()
        try await api.must(.post, "/v1/mergers", as: root, #"{"from": "073H", "to": "6006"}"#)
        await api.core.registry.mergers.workOnce()
        api.core.clock.advance(seconds: 60)
        try await merge()
        try await api.must(.post, OwnedNumber.path + "/port/reverse", as: root, "{}")
        #expect(try record(OwnedNumber.number).customer?.ocn == RegistryFixture.telnyx)
    }

    // MARK: - Failed ports

    @Test("The successor resubmits a rejected port and corrects a rejected order")
    func failedPorts() async throws {
        for number in ["+12127360100", "+12127360200"] { try await allocate(number, as: third) }
        let (single, cause) = ("/v1/numbers/+12127360100/port", #"{"cause": "not-authorised"}"#)
        try await api.must(.post, single, as: owned.verizon, "{}")
        let order = try await api.orderPort(of: ["+12127360200"], as: owned.verizon)
        for path in [single, order] { try await api.must(.post, path + "/reject", as: third, cause) }
        let notices = await api.noticeNames()

        let merger = try await merge()
        #expect(merger["moved"] == merger["planned"] && merger["moved"]?["portOrders"] == 1, "\(merger.text)")
        #expect(await api.noticeNames() == notices)
        try await api.must(.post, single + "/resubmit", as: owned.telnyx, "{}")
        #expect(try await api.must(.post, order + "/resubmit", as: owned.telnyx, "{}")["gaining"]?.string == "073H")
    }

    @Test("The old carrier's retry shows a moved order as it was, not what the receiving carrier did with it")
    func retryOnMovedOrder() async throws {
        let numbers = ["+12127380001", "+12127380002", "+12127380003"]
        for number in numbers { try await allocate(number, as: third) }
        let body =
            #"{"numbers": ["\#(numbers[0])", "\#(numbers[1])"], "dueAt": "\#(api.core.clock.now.adding(days: 14))"}"#
        let id = try #require(
            try await api.placeOrder(as: owned.verizon, body, key: "0")["id"]?.string
        )
        let order = "/v1/port-orders/" + id
        let requests = [
            ("/v1/port-ins", body), (order + "/routing", #"{"routing": {"cnam": "ACME"}}"#),
            (order + "/cancel", #"{"numbers": ["\#(numbers[1])"]}"#),
            ("/v1/port-ins", #"{"numbers": ["\#(numbers[2])"], "reference": "list"}"#),
            ("/v1/numbers/\(numbers[0])/port/routing", #"{"cnam": "ACME SALES"}"#),
        ]
        func send() async throws -> [Reply] {
            var replies: [Reply] = []
            for (key, (path, body)) in requests.enumerated() {
                replies.append(try await api.ask(.post, path, as: owned.verizon, body, key: "\(key)"))
                try #require(replies[key].status < 300, "\(path): \(replies[key].text)")
            }
            return replies
        }
        let first = try await send()
        api.core.clock.advance(seconds: 60)
        try await merge()
        try await api.must(.post, order + "/approve", as: third, #"{"remarks": "For the buyer"}"#)

        let again = try await send()
        for reply in again {
            #expect(!reply.text.contains("073H") && !reply.text.contains(#""approved""#), "\(reply.text)")
        }
        #expect([1, 2, 4].allSatisfy { again[$0].text == first[$0].text })
    }

    // MARK: - Customers

    @Test("A split customer's users can see and stop a port at the other carrier, and nothing more")
    func linkedUsers() async throws {
        try await allocate("+12127370001", #"{"customer": "acme"}"#)
        try await allocate("+12127360002", #"{"customer": "acme"}"#)
        let customer = try #require(try record(OwnedNumber.number).customer)
        try await merge("1212736")
        try await api.must(.post, OwnedNumber.path + "/port", as: third, "{}")
        _ = try await api.orderPort(of: ["+12127360002"], as: third)
        for event in ["port-requested", "port-order-requested"] {
            #expect(await owned.notified(of: event).contains(.mail(try #require(MailAddress("cat@acme.example")))))
        }
        for action in ["/pin", "/release"] {
            #expect(try await api.ask(.post, OwnedNumber.path + action, as: owned.acme).status == 403)
        }

        #expect(try await api.must(.get, OwnedNumber.path, as: owned.acme)["port"]?["state"]?.string == "requested")
        let overview = try await api.must(.get, "/v1/customers/\(customer)/ports", as: owned.acme)
        #expect(
            overview.text.contains(OwnedNumber.number) && overview.text.contains("+12127360002"),
            "\(overview.text)"
        )
        try await api.must(.post, "/v1/customers/\(customer)/ports/stop", as: owned.acme, "{}")
        let locks = try await api.must(.post, "/v1/customers/\(customer)/lock", as: owned.acme)
        #expect(locks["counts"]?["done"] == 3, "\(locks.text)")
        #expect(try [OwnedNumber.number, "+12127360002"].map { try record($0).portState } == [.cancelled, .cancelled])
    }

    @Test("When the rest of a split customer follows, each field has the value that either carrier set last")
    func changesToSplitCustomer() async throws {
        try await allocate("+12127370001", #"{"customer": "acme"}"#)
        let old = try #require(try record(OwnedNumber.number).customer)
        try await merge("1212736")
        let path = "/v1/customers/073H-\(old.code)"
        api.core.clock.advance(seconds: 60)
        try await api.must(.patch, path, as: owned.telnyx, #"{"reference": "T-17"}"#)
        api.core.clock.advance(seconds: 60)
        try await api.must(.patch, "/v1/customers/\(old)", as: owned.verizon, #"{"name": "Acme Holdings"}"#)
        try await merge()
        let customer = try await api.must(.get, path, as: owned.telnyx)
        #expect(customer["name"]?.string == "Acme Holdings" && customer["reference"]?.string == "T-17")
    }

    @Test("A retry gets the original response after its customer has moved, and a new request does not")
    func retries() async throws {
        let requests = [
            (HTTPRequest.Method.post, "/v1/numbers/+12127360002/allocate", #"{"customer": "acme"}"#),
            (.patch, OwnedNumber.path, #"{"customer": "bolt"}"#),
            (
                .post, "/v1/orders",
                #"{"operation": "allocate", "numbers": ["+12127360003"], "fields": {"customer": "acme"}}"#
            ),
        ]
        func statuses(_ key: String) async throws -> [Int] {
            var statuses: [Int] = []
            for (index, (method, path, body)) in requests.enumerated() {
                statuses.append(try await api.ask(method, path, as: owned.verizon, body, key: "\(key)-\(index)").status)
            }
            return statuses
        }
        let first = try await statuses("first")
        try await merge()
        #expect(try await statuses("first") == first && first.allSatisfy { $0 < 300 })
        #expect(try await statuses("second") == [422, 422, 422])
    }
}
