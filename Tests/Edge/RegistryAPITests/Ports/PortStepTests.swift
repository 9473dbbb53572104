import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A step of a port does what it seems to do", .inEachCountry)
struct PortStepTests: MergerFixture {
    let owned: OwnedNumber
    /// Two of Acme's numbers, and two of Bolt, which has no users.
    private let numbers = (1...4).map { "\(home)212736000\($0)" }
    private let start: Timestamp

    init() async throws {
        owned = try await OwnedNumber()
        start = owned.api.core.clock.now
        try await allocate(numbers[1], #"{"customer": "acme"}"#)
        for number in numbers[2...] { try await allocate(number, #"{"customer": "bolt"}"#) }
    }

    private func day(_ count: Int) -> String { start.adding(days: count).description }

    private func order() async throws -> String {
        let body = #"{"accountNumber": "acme", "numbers": \#(numbers), "dueAt": "\#(day(12))"}"#
        return "/v1/port-orders/"
            + (try await api.placeOrder(as: owned.telnyx, body)["id"]?.string ?? "")
    }

    @discardableResult
    private func approve(_ path: String, first count: Int, as token: String? = nil) async throws -> [String?]? {
        let reply = try await api.ask(
            .post,
            path + "/approve",
            as: token ?? owned.verizon,
            #"{"numbers": \#(numbers[..<count])}"#,
            key: "k"
        )
        return reply["numbers"]?.elements?.map { $0["state"]?.string }
    }

    @discardableResult
    private func move(_ path: String, to count: Int, as token: String) async throws -> Reply {
        try await api.ask(.post, path + "/move", as: token, #"{"dueAt": "\#(day(count))"}"#)
    }

    private func ported() async throws -> [String] {
        await api.passDueDate()
        return try numbers.filter { try record($0).ocn == RegistryFixture.telnyx }
    }

    private func warning(_ code: String, in reply: Reply) -> String? {
        reply["warnings"]?.elements?.first { $0["code"]?.string == code }?["detail"]?.string
    }

    // MARK: - Answers

    @Test("A request for an earlier date lets the losing carrier choose no other")
    func proposalOnDefaultDate() async throws {
        let path = "/v1/numbers/\(numbers[1])/port"
        try await api.must(.post, path, as: owned.telnyx, #"{"simple": false}"#)
        try await api.must(.post, path + "/approve", as: owned.verizon)
        try await move(path, to: 2, as: owned.telnyx)
        let reply = try await api.ask(.post, path + "/approve", as: owned.verizon, #"{"dueAt": "\#(day(0))"}"#)
        #expect(reply["field"]?.string == "dueAt")
        #expect(try record(numbers[1]).ocn == RegistryFixture.verizon)
    }

    @Test("A port whose date passed in a dispute gets another day, even if the approval names that date")
    func disputeOutlastsDate() async throws {
        let path = try await order()
        try await api.must(.post, path + "/dispute", as: owned.verizon, #"{"cause": "general"}"#)
        api.core.clock.advance(seconds: 14 * 86_400)
        let reply = try await api.must(.post, path + "/approve", as: owned.verizon, #"{"dueAt": "\#(day(12))"}"#)
        let due = try #require(reply["dueAt"]?.string.flatMap { Timestamp($0) })
        #expect(due > api.core.clock.now.adding(milliseconds: 11 * 3_600_000))
    }

    @Test("Resubmitting a rejected number leaves the dispute of the others alone")
    func resubmissionInDispute() async throws {
        let (path, first) = (try await order(), #""numbers": \#(numbers[..<1])"#)
        try await api.must(.post, path + "/reject", as: owned.verizon, #"{"cause": "not-authorised", \#(first)}"#)
        try await api.must(.post, path + "/dispute", as: owned.verizon, #"{"cause": "general"}"#)
        api.core.clock.advance(seconds: 7 * 3_600)
        let again = try await api.must(.post, path + "/resubmit", as: owned.telnyx, "{\(first)}")
        #expect(again["numbers"]?.elements?.map { $0["number"]?.string } == [numbers[0]])
        #expect(try await api.must(.get, path, as: owned.telnyx)["status"]?.string == "conflict")
    }

    @Test("The routing that resumes a port through its only number is that number's own")
    func routingOfResumption() async throws {
        let (path, own) = (try await order(), "/v1/numbers/\(numbers[0])/port")
        try await api.must(.post, own + "/routing", as: owned.telnyx, #"{"cnam": "FIRST"}"#)
        try await api.must(.post, path + "/cancel", as: owned.telnyx, #"{"numbers": \#(numbers[1...])}"#)
        try await api.must(.post, path + "/dispute", as: owned.verizon, #"{"cause": "general"}"#)
        api.core.clock.advance(seconds: 7 * 3_600)
        try await api.must(.post, own + "/resubmit", as: owned.telnyx, #"{"routing": {"cnam": "SECOND"}}"#)
        let port = try await api.must(.get, path, as: owned.telnyx)
        #expect(port["numbers"]?.elements?.first?["routing"]?["cnam"]?.string == "SECOND")
        #expect(port["routing"]?["cnam"]?.string == nil)
    }

    @Test("Approving the matching numbers rejects the others, and a program can still reject them itself")
    func matching() async throws {
        let path = try await order()
        for _ in 0..<2 {
            #expect(try await approve(path, first: 2) == ["approved", "approved", "rejected", "rejected"])
        }
        for list in [numbers[2...], []] {
            try await api.must(
                .post,
                path + "/reject",
                as: owned.verizon,
                #"{"cause": "not-authorised", "numbers": \#(list)}"#
            )
        }
        try await api.must(
            .post,
            "/v1/numbers/\(numbers[3])/port/reject",
            as: owned.verizon,
            #"{"cause": "not-authorised"}"#
        )
        #expect(try await ported() == Array(numbers[..<2]))
    }

    @Test(
        "A key rejects nothing unless it can reject and see the verdict",
        arguments: ["rejectPort", "manageCustomers"]
    )
    func limitedKey(scope: String) async throws {
        let key = try await api.makeKey(
            #""ocn": "9104", "role": "carrier", "scopes": ["approvePort", "\#(scope)"],"#,
            as: root
        )
        #expect(
            try await approve(order(), first: 2, as: key.token) == ["approved", "approved", "requested", "requested"]
        )
    }

    // MARK: - Dates

    @Test(
        "The agreed date stands until the losing carrier accepts an earlier one",
        arguments: ["silence", "decline", "withdraw", "accept", "approve"]
    )
    func earlier(answer: String) async throws {
        let path = try await order()
        try await approve(path, first: 4)
        let asked = try await move(path, to: 1, as: owned.telnyx)
        #expect(
            asked["state"] == "approved" && asked["dueAt"]?.string == day(12)
                && asked["proposedDueAt"]?.string == day(1)
        )
        #expect(warning("date-proposed", in: asked) != nil)
        #expect(try record(numbers[0]).port?.proposedDueAt == start.adding(days: 1))
        #expect(await api.core.registry.portQueue.counts(for: api.core.verizonCaller)?.attention == 1)
        #expect(try await move(path, to: 2, as: owned.verizon).status == 422)
        switch answer {
        case "decline": try await move(path, to: 12, as: owned.verizon)
        case "withdraw": try await move(path, to: 12, as: owned.telnyx)
        case "accept": try await move(path, to: 1, as: owned.verizon)
        case "approve": try await api.must(.post, path + "/approve", as: owned.verizon, "{}")
        default: api.core.clock.advance(days: 2)
        }
        #expect(try await api.must(.get, path, as: owned.telnyx)["proposedDueAt"] == nil)
        #expect(try await ported() == numbers)
        #expect(
            try record(numbers[0]).port?.changedAt
                == start.adding(days: ["accept", "approve"].contains(answer) ? 1 : 12)
        )
    }

    @Test("An approval that names its numbers accepts no earlier date")
    func namedNumbers() async throws {
        let path = try await order()
        try await api.must(.post, path + "/approve", as: owned.verizon, #"{"numbers": ["\#(numbers[0])"]}"#)
        try await move(path, to: 1, as: owned.telnyx)
        #expect(try await approve(path, first: 4) == Array(repeating: "approved", count: 4))
        #expect(try await api.must(.get, path, as: owned.telnyx)["dueAt"]?.string == day(12))
    }

    // MARK: - Rows

    private func portIn(_ rows: [String]) async throws -> Reply {
        let details = zip(numbers, rows).map { #"{"numbers": ["\#($0)"], \#($1)}"# }.joined(separator: ",")
        return try await api.ask(
            .post,
            "/v1/port-ins",
            as: owned.telnyx,
            #"{"numbers": \#(numbers), "numberDetails": [\#(details)]}"#,
            key: "k"
        )
    }

    @Test("Each account is a group with its own details and date, also in a retry")
    func accounts() async throws {
        let date = String(day(20).prefix(10))
        let rows = [
            #""accountNumber": "acme""#, #""accountNumber": "0-ACME", "name": "Acme", "postalCode": "10025""#,
            #""accountNumber": "bolt", "dueAt": "\#(date)""#,
        ]
        for _ in 0..<2 {
            let placed = try await portIn(rows)
            let groups = try #require(placed["groups"]?.elements, "\(placed.text)")
            try #require(groups.map { $0["accountNumber"]?.string } == ["acme", "bolt", nil])
            #expect(groups[1]["dueAtLocal"]?.string?.hasPrefix(date + " 22:00") == true)
            let first = try await api.must(
                .get,
                "/v1/port-orders/" + (groups[0]["order"]?.string ?? ""),
                as: owned.verizon
            )
            #expect(first["verdict"] == "match" && first["name"] == "Acme" && first["postalCode"] == "10025")
        }
        #expect(try await !ported().contains(numbers[2]))
    }

    @Test("Rows that disagree about an account place nothing")
    func disagreement() async throws {
        let refused = try await portIn(["Acme", "Bolt"].map { #""accountNumber": "7", "name": "\#($0)""# })
        #expect(refused.status == 422 && refused.text.contains("one name for each account"))
    }

    @Test("A row's account number reaches no second carrier")
    func twoCarriers() async throws {
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6529", "company": "Third", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        try await api.must(.post, "/v1/numbers/\(numbers[3])/port/hand-over", as: root, #"{"ocn": "6529"}"#)
        let refused = try await portIn(numbers.map { _ in #""accountNumber": "7""# })
        #expect(refused.status == 422 && refused.text.contains("one losing carrier for each account"))
    }

    // MARK: - Notices

    @Test("Each reader of a notice gets its own advice")
    func advice() async throws {
        let contact = #"{"contacts": [{"name": "Desk", "mail": "desk@example.net"}]}"#
        try await api.must(.patch, "/v1/ocns/9104", as: root, contact)
        let path = try await order()
        try await approve(path, first: 4)
        try await move(path, to: 1, as: owned.telnyx)
        let notices = await api.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        func advice(_ name: String) -> [ContactAddress: PortAdvice?] {
            Dictionary(
                uniqueKeysWithValues: notices.filter { $0.event.name == name }.map { ($0.address, $0.advice) }
            )
        }
        let (requested, proposed) = (advice("port-order-requested"), advice("port-order-date-proposed"))
        let desk = ContactAddress.mail(try #require(MailAddress("desk@example.net")))
        let user = ContactAddress.mail(try #require(MailAddress("cat@acme.example")))
        guard case .answer(_, .approves, mismatches: 2)? = requested[desk]??.step,
            case .stopOnline? = requested[user]??.step,
            case .stopThrough? = requested[.voice(RegistryFixture.number(numbers[2]))]??.step,
            case .answerDate? = proposed[desk]??.step
        else {
            Issue.record("\(requested) \(proposed)")
            return
        }
        #expect(proposed.count == 1 && requested[desk]??.link?.path == String(path.dropFirst(3)))
    }
}
