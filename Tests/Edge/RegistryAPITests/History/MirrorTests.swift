import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import Replication
import Testing

@Suite("The change feed, lists and webhooks agree with GET")
struct MirrorTests {
    let api: APIFixture
    let numbers = (1...3).map { "+1212736000\($0)" }

    init() async throws {
        api = try await APIFixture()
        for number in numbers { _ = try await api.ask(.post, "/v1/numbers/\(number)/allocate", as: verizon) }
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }
    private var registry: Registry { api.core.registry }

    /// Places an order for all the numbers, and returns its ID.
    private func place() async throws -> String {
        let list = numbers.map { "\"\($0)\"" }.joined(separator: ", ")
        let body = #"{"numbers": [\#(list)], "dueAt": "2026-02-14T22:00-05:00", "reference": "PO-77"}"#
        return try #require(try await api.placeOrder(as: telnyx, body)["id"]?.string)
    }

    private func step(_ id: String, _ step: String, as token: String, _ body: String = "{}") async throws {
        let reply = try await api.ask(.post, "/v1/port-orders/\(id)/\(step)", as: token, body)
        try #require(reply.status == 200, "\(reply.text)")
    }

    private func feed(as token: String) async throws -> [JSONValue] {
        try #require(try await api.ask(.get, "/v1/changes?kind=number", as: token)["items"]?.elements)
    }

    /// Returns the data of a number's webhook events of one kind, oldest first.
    private func events(_ kind: NumberEvent.Kind, of number: String) async throws -> [JSONValue] {
        let versions = await registry.hooks.versions(after: 0, since: .epoch, limit: 1_000).versions
        return try versions.filter { $0.record.number.description == number }.flatMap { version in
            try version.record.events(after: version.former).filter { $0.kind == kind }.compactMap { event in
                try JSONValue(parsing: Array(HookEventBody.text(event, version).utf8))["data"]
            }
        }
    }

    private func steps(of number: String) async throws -> [String] {
        try await events(.port, of: number).map { data in
            let port = data["port"]
            return [data["operation"], port?["state"], port?["dueAt"]].map { $0?.string?.prefix { $0 != "T" } ?? "" }
                .joined(separator: " ")
        }
    }

    /// Reads the feed and the list before `GET`, which would otherwise repair what they lack.
    private func expectAgreement(sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let fed = try await feed(as: verizon).compactMap { $0["record"] }
        let listed = try #require(try await api.ask(.get, "/v1/numbers", as: verizon)["items"]?.elements)
        for record in fed + listed {
            let reply = try await api.ask(.get, "/v1/numbers/\(record["number"]?.string ?? "")", as: verizon)
            #expect(try JSONValue(parsing: Array(reply.text.utf8)) == record, sourceLocation: sourceLocation)
        }
    }

    @Test("Each step of a port order is a version and an event, with the order's ID and reference")
    func everyStep() async throws {
        let id = try await place()
        try await expectAgreement()
        try await step(id, "approve", as: verizon, #"{"numbers": ["\#(numbers[0])"]}"#)
        try await expectAgreement()
        try await step(id, "reject", as: verizon, #"{"numbers": ["\#(numbers[1])"], "cause": "not-authorised"}"#)
        try await step(id, "move", as: telnyx, #"{"dueAt": "2026-02-12T22:00-05:00"}"#)
        try await expectAgreement()
        #expect(try await events(.port, of: numbers[0]).last?["port"]?["proposedDueAt"] == "2026-02-13T03:00:00.000Z")
        try await step(id, "move", as: verizon, #"{"dueAt": "2026-02-12T22:00-05:00"}"#)
        try await step(id, "cancel", as: telnyx, #"{"numbers": ["\#(numbers[2])"]}"#)
        for days in [6, 30] {
            api.core.clock.advance(seconds: days * 86_400)
            while await registry.portOrders.workOnce() > 0 {}
            try await expectAgreement()
        }
        #expect(
            try await steps(of: numbers[0]) == [
                "requestPort requested 2026-02-15", "approvePort approved 2026-02-15",
                "requestPort approved 2026-02-15", "requestPort approved 2026-02-13",
                "completePort completed 2026-02-13",
            ]
        )
        #expect(try await steps(of: numbers[1]).dropFirst() == ["rejectPort rejected 2026-02-15"])
        #expect(try await steps(of: numbers[2]).last == "cancelPort cancelled 2026-02-13")
        for data in try await events(.port, of: numbers[0]) {
            #expect(data["port"]?["order"] == .string(id) && data["port"]?["orderReference"] == .string("PO-77"))
        }
        let notices = await registry.messages.noticeCauses(since: .epoch, seen: [])
        #expect(notices.isEmpty, "the order sends one notice for all of its numbers")
    }

    @Test("The reference reaches only the order's carriers and administrators, and goes when the order is erased")
    func reference() async throws {
        let id = try await place()
        for path in ["/v1/changes", "/v1/numbers", "/v1/numbers/export?format=ndjson", "/v1/numbers/\(numbers[0])"] {
            #expect(try await api.ask(.get, path, as: verizon).text.contains(#""orderReference":"PO-77""#), "\(path)")
        }
        let record = try #require(await registry.hooks.versions(after: 0, since: .epoch, limit: 99).versions.last)
            .record
        let auditor = Caller(role: .auditor, actor: "auditor@example.net")
        #expect(registry.portOrderBook.reference(of: record, for: api.core.telnyxCaller) == "PO-77")
        #expect(registry.portOrderBook.reference(of: record, for: auditor) == nil)
        #expect(registry.portOrderBook.reference(of: record, for: nil) == nil)
        try await step(id, "cancel", as: telnyx)
        let order = try #require(record.port?.order)
        _ = try await registry.erasures.erase(
            portOrder: order,
            RegistryFixture.request("erase", api.core.administrator)
        )
        #expect(try await !api.ask(.get, "/v1/changes", as: verizon).text.contains("PO-77"))
    }

    @Test("Emails name the order, and only the carriers get its reference")
    func email() async throws {
        let contacts = #"{"contacts": [{"name": "Desk", "mail": "desk@verizon.example"}]}"#
        try #require(
            try await api.ask(.patch, "/v1/ocns/9104", as: api.core.administratorToken, contacts).status == 200
        )
        let id = try await place()
        let notices = await registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        #expect(notices.count == 1 + numbers.count)
        for notice in notices {
            guard case .port(.requested, let ordered) = notice.event else {
                Issue.record("unexpected \(notice.event)"); continue
            }
            let isDesk = if case .mail = notice.address { true } else { false }
            #expect(notice.cause.contains(id) && ordered.reference == (isDesk ? "PO-77" : nil))
        }
    }

    @Test("At startup, a node updates the numbers of open orders that lack a step")
    func openOrders() async throws {
        let id = try await place()
        api.core.clock.advance(seconds: 6 * 86_400)
        #expect(try await api.ask(.get, "/v1/port-orders/" + id, as: telnyx)["state"] == .string("approved"))
        #expect(await registry.portOrders.copyOpenOrders())
        try await expectAgreement()
    }

    @Test("A node with a stale order does not take a number back to an earlier step")
    func staleOrder() async throws {
        let id = try await place()
        func latest() async throws -> NumberRecord {
            try #require(await registry.hooks.versions(after: 0, since: .epoch, limit: 99).versions.last).record
        }
        let order = try #require(try await latest().port?.order)
        var earlier: [PortRecord] = []
        let sooner = #"{"dueAt": "2026-02-12T22:00-05:00"}"#
        for (name, token, body) in [("approve", verizon, "{}"), ("move", telnyx, sooner), ("approve", verizon, "{}")] {
            if let entry = try? await registry.portOrders.show(order, caller: api.core.administrator) {
                earlier.append(entry.record)
            }
            try await step(id, name, as: token, body)
            let record = try await latest()
            #expect(earlier.allSatisfy { record.following($0) == record })
        }
        #expect(earlier.count == 3)
    }

    @Test("Updating the numbers in the background does not fail the next If-Match on the order")
    func ifMatch() async throws {
        let path = "/v1/port-orders/" + (try await place())
        let approved = try await api.ask(.post, path + "/approve", as: verizon)
        #expect(await registry.portOrders.workOnce() == 1)
        let tag = try #require(approved.headers[.eTag])
        #expect(try await api.ask(.post, path + "/cancel", as: telnyx, headers: [.ifMatch: tag]).status == 200)
    }

    @Test("The losing carrier can still reject one number after it approved the order")
    func rejectAfterApproval() async throws {
        try await step(try await place(), "approve", as: verizon)
        let path = "/v1/numbers/\(numbers[0])/port/reject"
        let reply = try await api.ask(.post, path, as: verizon, #"{"cause": "not-authorised"}"#)
        #expect(reply["number"]?["port"]?["state"] == .string("rejected"), "\(reply.text)")
    }

    enum FirstReader: CaseIterable {
        case background, get, feed
    }

    @Test("The end of a reservation or aging period is a version and an event", arguments: FirstReader.allCases)
    func expiration(first: FirstReader) async throws {
        let (aging, reserved) = (numbers[0], "+12127360009")
        #expect(try await api.ask(.post, "/v1/numbers/\(aging)/release", as: verizon).status == 200)
        #expect(try await api.ask(.post, "/v1/numbers/\(reserved)/reserve", as: verizon)["version"] == .number("1"))
        await registry.numbers.expireDue()
        #expect(try await api.ask(.get, "/v1/numbers/\(reserved)", as: verizon)["state"] == .string("reserved"))
        api.core.clock.advance(seconds: 400 * 86_400)
        switch first {
        case .background: await registry.numbers.expireDue()
        case .get: for number in [aging, reserved] { _ = try await api.ask(.get, "/v1/numbers/\(number)") }
        case .feed: #expect(try await feed(as: verizon).count { $0["record"]?["state"] == .string("available") } == 2)
        }
        for (number, version) in [(aging, "3"), (reserved, "2")] {
            let event = try #require(try await events(.update, of: number).last)
            #expect(event["state"] == .string("available") && event["version"] == .number(version))
            let record = try #require(try await feed(as: verizon).first { $0["key"] == .string(number) }?["record"])
            let reply = try await api.ask(.get, "/v1/numbers/\(number)", as: verizon)
            for name in ["state", "ocn", "version"] { #expect(record[name] == reply[name]) }
            #expect(record["assignee"] == .null && reply.headers[.eTag] == "\"\(version)\"")
        }
    }

    @Test("A number is available even if its expiration cannot be stored")
    func unstoredExpiration() async throws {
        _ = try await api.ask(.post, "/v1/numbers/\(numbers[0])/release", as: verizon)
        api.core.clock.advance(seconds: 400 * 86_400)
        api.core.registers.prepare(.refused(.noQuorum))
        let reply = try await api.ask(.get, "/v1/numbers/\(numbers[0])", as: verizon)
        #expect(reply["state"] == .string("available") && reply["version"] == .number("2"), "\(reply.text)")
    }

    @Test("A node with a wrong clock stores no expiration, and its feed keeps the version's state")
    func wrongClock() async throws {
        _ = try await api.ask(.post, "/v1/numbers/\(numbers[0])/release", as: verizon)
        api.core.registers.setTimeCertain(false)
        api.core.clock.advance(seconds: 400 * 86_400)
        await registry.numbers.expireDue()
        let record = try #require(try await feed(as: verizon).last?["record"])
        #expect(record["state"] == .string("aging") && record["version"] == .number("2"))
    }
}
