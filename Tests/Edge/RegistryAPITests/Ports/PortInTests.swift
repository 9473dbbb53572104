import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("One request ports from any carriers", .inEachCountry)
struct PortInTests: MergerFixture {
    let owned: OwnedNumber
    private let third: String
    /// Three of Verizon's customer Acme, and two of T-Mobile.
    private let numbers = (1...5).map { "\(home)212736000\($0)" }

    init() async throws {
        owned = try await OwnedNumber()
        third = try await owned.thirdCarrier()
        for number in numbers[1...2] { try await allocate(number, #"{"customer": "acme"}"#) }
        for number in numbers[3...] { try await allocate(number, as: third) }
    }

    private func portIn(_ members: String = "", _ list: [String]? = nil, as token: String? = nil, key: String? = nil)
        async throws -> Reply
    {
        try await api.ask(
            .post,
            "/v1/port-ins",
            as: token ?? owned.telnyx,
            #"{\#(members) "numbers": \#(list ?? numbers)}"#,
            key: key
        )
    }

    private func column(_ name: String, _ reply: Reply) -> [String?] {
        (reply["groups"]?.elements ?? []).map { $0[name]?.string }
    }

    private func count(_ path: String) async throws -> Int? {
        try await api.must(.get, path, as: owned.telnyx)["items"]?.elements?.count
    }

    @Test("Each carrier and PIN gets one port or order, which a retry finds even after the numbers have moved")
    func groups() async throws {
        let pin = try #require(try await api.must(.post, OwnedNumber.path + "/pin", as: owned.verizon)["pin"]?.string)
        let members =
            #""pins": [{"numbers": ["\#(numbers[0])"], "pin": "\#(pin)"}], "accountNumber": "acme", "routing": {"customer": "Acme Two"}, "addCustomer": true,"#
        let preview = try await portIn(members + #""dryRun": true,"#)
        #expect(
            column("kind", preview) == ["port", "order", "order"]
                && column("losing", preview) == ["9104", "9104", "6529"],
            "\(preview.text)"
        )
        #expect(
            column("accountNumber", preview) == ["acme", "acme", nil]
                && column("silence", preview) == [nil, "approves", "approves"]
        )
        #expect(preview.text.ranges(of: #""routingNumbers":["\#(home)3129990000"]"#).count == 3)
        #expect(try await [count("/v1/customers"), count("/v1/port-queue")] == [0, 0])

        let placed = try await portIn(members, key: "k")
        #expect(
            placed.status == 201 && column("state", placed) == ["completed", "requested", "requested"]
                && !placed.text.contains(pin)
        )
        await api.passDueDate()
        let again = try await portIn(members, key: "k")
        #expect(
            column("order", again) == column("order", placed)
                && column("state", again) == ["completed", "completed", "completed"],
            "\(again.text)"
        )
        let customer = try #require(
            try await api.must(.get, "/v1/customers", as: owned.telnyx)["items"]?.elements?.first?["id"]?.string
        )
        #expect(try await [count("/v1/customers"), count("/v1/numbers?customer=" + customer)] == [1, 5])
    }

    @Test("Without a due date, an order with a PIN waits for just its hold period", arguments: [1, 2])
    func earliest(issued: Int) async throws {
        let id = try #require(try await api.must(.get, OwnedNumber.path, as: owned.verizon)["customer"]?.string)
        var pin = ""
        for _ in 0..<issued {
            pin = try await api.must(.post, "/v1/customers/\(id)/pin", as: owned.verizon, "{}")["pin"]?.string ?? ""
        }
        let placed = try await api.must(.post, "/v1/port-ins", as: owned.telnyx, #"{"pin": "\#(pin)"}"#)
        #expect(
            column("dueAt", placed) == ["\(api.core.clock.now.adding(days: issued - 1).adding(milliseconds: 300_000))"]
                && column("state", placed) == ["approved"]
        )
    }

    @Test("A number that is not portable stops everything unless it is left out", arguments: ["2127360099", "12 x"])
    func obstacle(extra: String) async throws {
        #expect(
            try await portIn(#""accounts": [{"losing": "6592", "accountNumber": "B"}],"#, numbers + [extra]).status
                == 422
        )
        let stopped = try await portIn("", numbers + [extra])
        #expect(
            column("state", stopped) == ["not-placed", "not-placed"] && stopped["notPortable"]?.elements?.count == 1
        )
        let placed = try await portIn(
            #""leaveOut": true, "accounts": [{"losing": "6529", "accountNumber": "B"}],"#,
            numbers + [extra]
        )
        #expect(
            column("state", placed) == ["requested", "requested"] && column("accountNumber", placed) == [nil, "B"]
        )
    }

    @Test("The first carrier's account number doesn't reach the next one if its own numbers are left out")
    func account() async throws {
        try await api.must(.post, "/v1/numbers/\(numbers[0])/port", as: third, "{}")
        let placed = try await portIn(#""leaveOut": true, "accountNumber": "B","#, [numbers[0]] + numbers[3...])
        #expect(column("losing", placed) == ["6529"] && column("accountNumber", placed) == [nil], "\(placed.text)")
    }

    @Test("A mistyped customer is refused even if its number is the only one of its carrier")
    func mistypedCustomer() async throws {
        try await api.must(.post, "/v1/customers", as: owned.telnyx, #"{"name": "Dental"}"#)
        let members =
            #""routing": {"customer": "Dental"}, "numberRouting": [{"numbers": ["\#(numbers[3])"], "customer": "Dentl"}],"#
        let refused = try await portIn(members, Array(numbers[...3]))
        #expect(refused.status == 422 && refused.text.contains("Dentl"), "\(refused.text)")
    }

    @Test("A request ID is good for one list")
    func reusedID() async throws {
        try #require(try await portIn("", Array(numbers[..<2]), key: "k").status == 201)
        for list in [numbers, Array(numbers[3...])] { #expect(try await portIn("", list, key: "k").status >= 400) }
        #expect(try await count("/v1/port-queue") == 1)
    }

    @Test("One PIN is not tried at two carriers, and a list stops at five wrong ones")
    func wrongPINs() async throws {
        #expect(try await portIn(#""pin": "7Q4M-K2XD-9F3T","#).status == 422)
        let list = (10...16).map { "\(home)21273600\($0)" }
        for number in list { try await allocate(number) }
        let pins = list.map { #"{"numbers": ["\#($0)"], "pin": "7Q4M-K2XD-\#($0.suffix(4))"}"# }.joined(separator: ",")
        #expect(column("state", try await portIn(#""pins": [\#(pins)],"#, list)) == list.map { _ in "refused" })
        #expect(api.core.registry.records.tables.ocn(RegistryFixture.telnyx)?.record.portAttempts?.failures == 5)
    }

    @Test("A customer ports only its own numbers, one by one and without a due date")
    func customer() async throws {
        let members = #""ocn": "073H", "leaveOut": true,"#
        #expect(
            try await portIn(members + #""dueAt": "\#(api.core.clock.now.adding(days: 9))","#, as: owned.acme).status
                == 422
        )
        let placed = try await portIn(members, as: owned.acme)
        #expect(
            column("kind", placed) == ["port", "port", "port"] && placed["notPortable"]?.elements?.count == 2,
            "\(placed.text)"
        )
        #expect(try await portIn(members, as: third).status == 403)
    }
}
