import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("What the losing side learns about a port", .inEachCountry)
struct PortVerdictTests: MergerFixture {
    let owned: OwnedNumber
    /// Two of Acme's numbers, and three desk phones of Bolt, which has no users.
    private let numbers = (1...5).map { "\(home)212736000\($0)" }

    init() async throws {
        owned = try await OwnedNumber()
        try await allocate(numbers[1], #"{"customer": "acme"}"#)
        for number in numbers[2...] { try await allocate(number, #"{"customer": "bolt", "type": "landline"}"#) }
    }

    private func order(_ details: String = "", dueIn hours: Int = 300) async throws -> Reply {
        let due = api.core.clock.now.adding(milliseconds: Int64(hours) * 3_600_000)
        return try await api.placeOrder(
            as: owned.telnyx,
            #"{\#(details) "numbers": \#(numbers), "dueAt": "\#(due)"}"#
        )
    }

    @Test(arguments: [
        (#""accountNumber": "0-ACME","#, "match", "other-customer"),
        (#""name": "ACME, Inc.","#, "match", "other-customer"),
        (#""name": "Acme", "accountNumber": "7","#, "wrong-account", "other-customer"),
        (#""name": "Zed","#, "wrong-name", "wrong-name"), (#""name": "Acmé","#, "match", "other-customer"),
        ("", "unchecked", "unchecked"), (#""name": "Zed", "accountNumber": "acme","#, "match", "other-customer"),
        (#""name": "Acme", "accountNumber": "bolt","#, "wrong-account", "other-customer"),
    ])
    func verdict(details: String, acme: String, bolt: String) async throws {
        let placed = try await order(details)
        let path = "/v1/port-orders/" + (placed["id"]?.string ?? "")
        let shown = try await api.must(.get, path, as: owned.verizon)
        #expect(shown["numbers"]?.elements?.map { $0["verdict"]?.string } == [acme, acme, bolt, bolt, bolt])
        #expect(!placed.text.contains("verdict"))
        let desk = try await api.makeKey(#""ocn": "9104", "role": "carrier", "scopes": ["listPorts"],"#, as: root).token
        for token in [owned.telnyx, root, desk] {
            #expect(try await !api.must(.get, path, as: token).text.contains("verdict"))
        }
    }

    @Test("Beside the right account number, another name is only a hint")
    func sharedWord() async throws {
        let id = try #require(try await api.must(.get, OwnedNumber.path, as: owned.verizon)["customer"]?.string)
        try await api.must(.patch, "/v1/customers/" + id, as: owned.verizon, #"{"name": "Acme Dental"}"#)
        let path =
            "/v1/port-orders/"
            + (try await order(#""name": "Town Dental", "accountNumber": "acme","#)["id"]?.string ?? "")
        let shown = try await api.must(.get, path, as: owned.verizon)
        #expect(shown["numbers"]?.elements?.first?["verdict"] == "match")
        #expect(shown["verdictDetail"]?.string?.contains("The name differs") == true)
    }

    @Test("The rest of an order keeps its verdict after the matching numbers are approved one by one")
    func rest() async throws {
        let silence = "Without an answer, 3 numbers are not ported, for lack of the right account number."
        let path = "/v1/port-orders/" + (try await order(#""accountNumber": "acme","#)["id"]?.string ?? "")
        #expect(
            try await api.must(.get, path, as: owned.verizon)["verdictDetail"]?.string
                == "2 numbers belong to Acme and match. 3 numbers belong to another customer. " + silence
        )
        for number in numbers[..<2] {
            try await api.must(.post, path + "/approve", as: owned.verizon, #"{"numbers": ["\#(number)"]}"#)
        }
        #expect(
            try await api.must(.get, path, as: owned.verizon)["verdictDetail"]?.string
                == "3 numbers belong to another customer. " + silence
        )
    }

    @Test("Numbers without a customer are compared by their references")
    func references() async throws {
        for number in numbers {
            try await api.must(
                .patch,
                "/v1/numbers/" + number,
                as: owned.verizon,
                #"{"customer": null, "reference": "\#(number == numbers[4] ? 8 : 7)"}"#
            )
        }
        let path = "/v1/port-orders/" + (try await order(#""accountNumber": "7","#)["id"]?.string ?? "")
        #expect(
            try await api.must(.get, path, as: owned.verizon)["verdictDetail"]
                == "4 numbers match the account number. 1 number belongs to another account. Without an answer, 1 number is not ported, for lack of the right account number."
        )
    }

    @Test("A single port has a verdict too")
    func single() async throws {
        let path = OwnedNumber.path + "/port"
        #expect(try await api.must(.post, path, as: owned.telnyx, #"{"accountNumber": "bolt"}"#)["verdict"] == nil)
        #expect(try await api.must(.get, path, as: owned.verizon)["verdict"] == "wrong-account")
    }

    private func advance(to hour: Int) {
        let zone = api.core.registry.ports.calendar(of: RegistryFixture.number(numbers[2])).zone
        let local = Int(zone.reading(api.core.clock.now).millisecondsSinceEpoch / 1_000 % 86_400)
        api.core.clock.advance(seconds: .init(86_400 - local + hour * 3_600))
    }

    /// How many hours each call waits.
    private func waits() async -> [Int] {
        let notices = await api.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        let calls = notices.filter { if case .voice = $0.address { true } else { false } }
        let now = api.core.clock.now.millisecondsSinceEpoch / 3_600_000
        #expect(notices.filter { !calls.contains($0) }.allSatisfy { $0.notBefore == nil })
        return calls.map { $0.notBefore.map { Int($0.millisecondsSinceEpoch / 3_600_000 - now) } ?? 0 }
    }

    @Test(
        "A customer gets one call, which waits for the morning if the port does",
        arguments: [(22, 300, 10), (3, 300, 5), (14, 300, 0), (22, 12, 0)]
    )
    func calls(hour: Int, dueIn: Int, wait: Int) async throws {
        advance(to: hour)
        _ = try await order(dueIn: dueIn)
        #expect(await waits() == [wait])
    }

    @Test("Calls about a single port wait for the morning too, but a warning about a PIN does not")
    func singleCalls() async throws {
        advance(to: 22)
        let path = "/v1/numbers/" + numbers[2]
        try await api.must(.post, path + "/port", as: owned.telnyx, "{}")
        try await api.must(.post, path + "/port/cancel", as: owned.telnyx, "{}")
        try await api.must(.post, path + "/pin", as: owned.verizon, "{}")
        #expect(await waits().sorted() == [0, 10, 10])
    }

    @Test("A carrier that declines subscribers' ports can still use their PINs")
    func declined() async throws {
        let pin = try await owned.pin(as: owned.acme)
        let peer = await api.lagging()
        let manager = try await api.makeKey(#""ocn": "073H", "role": "ocnManager","#, as: root).token
        try await api.must(.patch, "/v1/ocns/073H", as: manager, #"{"declinesSubscriberPorts": true}"#)
        let refused = try await peer.ask(
            .post,
            OwnedNumber.path + "/port",
            as: owned.acme,
            #"{"ocn": "073H", "pin": "\#(pin)"}"#
        )
        #expect(refused.status == 422 && refused.text.contains("contact that carrier"), "\(refused.text)")
        #expect(try await owned.port(with: pin)["state"] == "completed")
    }
}
