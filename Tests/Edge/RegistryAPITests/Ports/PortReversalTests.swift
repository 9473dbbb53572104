import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Reversing a port", .inEachCountry)
struct PortReversalTests {
    private let owned: OwnedNumber
    private var api: APIFixture { owned.api }
    private static var reverse: String { OwnedNumber.path + "/port/reverse" }

    init() async throws {
        owned = try await OwnedNumber()
        let fields = """
            {"reference": "SECRET-1", "notes": "SECRET-2", "routing_number": "\(home)2127360000",
             "reachability": "sip:sales@acme.example"}
            """
        try await api.must(.patch, OwnedNumber.path, as: owned.verizon, fields)
    }

    private func record(_ number: String = OwnedNumber.number) throws -> NumberRecord {
        let key = RegisterKeys.key(RegistryFixture.number(number))
        return try NumberRecord(decoding: try #require(api.core.registers.local(key)).version.content)
    }

    private func handOver() async throws {
        try await api.must(.post, OwnedNumber.path + "/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
        api.core.clock.advance(seconds: 60)
    }

    /// Asks for a reversal, and returns its path.
    private func ask(_ path: String = reverse, as token: String) async throws -> String {
        let asked = try await api.must(.post, path, as: token, #"{"cause": "wrong-number"}"#)
        #expect(asked["state"]?.string == "requested")
        return "/v1/port-reversals/" + (asked["id"]?.string ?? "")
    }

    @Test("The number returns as it was once both carriers agree, without its credentials", arguments: [true, false])
    func agreement(isAskedByLoser: Bool) async throws {
        let subscriber = try await owned.subscriber()
        let pin = try await owned.pin(as: owned.acme)
        var before = try record()
        try await handOver()
        try await api.must(.patch, OwnedNumber.path, as: owned.telnyx, #"{"cnam": "WRONG", "notes": "theirs"}"#)
        let laterPIN = try await owned.pin(as: owned.telnyx)
        if isAskedByLoser { try await api.must(.post, OwnedNumber.path + "/lock", as: owned.telnyx) }
        let (asker, other) = isAskedByLoser ? (owned.verizon, owned.telnyx) : (owned.telnyx, owned.verizon)

        let path = try await ask(as: asker)
        #expect(try await ask(as: asker) == path, "asking twice is not an agreement")
        #expect(try await api.ask(.post, path + "/approve", as: asker).code == "field")
        #expect(try await api.must(.post, path + "/approve?dryRun=true", as: other)["state"]?.string == "approved")
        #expect(try record().ocn == RegistryFixture.telnyx)
        let approved = try await api.ask(.post, path + "/approve", as: other, key: "approve")
        #expect(approved["state"]?.string == "completed", "\(approved.text)")
        #expect(try await api.ask(.post, path + "/approve", as: other, key: "approve").text == approved.text)

        let after = try record()
        #expect(after.provenance.operation == .reversePort && after.port?.isReversed == true)
        (before.pin, before.password, before.sessionGeneration) = (nil, nil, after.sessionGeneration)
        (before.port, before.provenance, before.requests) = (after.port, after.provenance, after.requests)
        (before.tenure, before.arrivalLRN) = (after.tenure, RegistryFixture.number("\(home)2129990000"))
        #expect(after == before)
        #expect(try await api.ask(.get, "/v1/session", as: subscriber).status == 401)
        for pin in [pin, laterPIN] { #expect(try await owned.port(with: pin).code == "wrong-pin") }
        #expect(try await api.ask(.post, OwnedNumber.path + "/port/resubmit", as: owned.root).code == "port-state")

        for page in [
            path, "/v1/port-reversals", OwnedNumber.path, OwnedNumber.path + "/history", "/v1/changes",
            "/v1/port-queue",
        ] {
            #expect(try await !api.ask(.get, page, as: owned.telnyx).text.contains("SECRET"), "\(page)")
        }
        let history = try await api.must(.get, OwnedNumber.path + "/history", as: owned.verizon).text
        #expect(history.contains("reversePort") && !history.contains("theirs") && !history.contains("WRONG"))
    }

    @Test("Both carriers, the customer and the number itself are told, and both carriers' webhooks report it")
    func notices() async throws {
        for ocn in ["9104", "073H"] {
            let contacts = #"{"contacts": [{"name": "Desk", "mail": "desk@\#(ocn.lowercased()).example"}]}"#
            try await api.must(.patch, "/v1/ocns/" + ocn, as: owned.root, contacts)
        }
        func mail(_ text: String) throws -> ContactAddress { .mail(try #require(MailAddress(text))) }
        try await handOver()
        let ported = try record()
        _ = try await ask(as: owned.verizon)
        #expect(try await owned.notified(of: "port-reversal-requested") == [mail("desk@073h.example")])
        // Asking for what the other carrier has asked for is an agreement.
        #expect(try await api.must(.post, Self.reverse, as: owned.telnyx, "{}")["state"]?.string == "completed")
        let told =
            try ["desk@9104.example", "desk@073h.example", "cat@acme.example"].map(mail) + [.voice(ported.number)]
        #expect(await owned.notified(of: "port-reversal-completed") == Set(told))
        let events = try record().events(after: ported).map { "\($0.kind) \($0.carriers)" }
        #expect(events == ["port [9104, 073H]", "release [073H]", "allocate [9104]"])
    }

    @Test("A declined, withdrawn or late request changes nothing, and an administrator needs no agreement")
    func answers() async throws {
        #expect(try await api.ask(.post, Self.reverse, as: owned.verizon, "{}").code == "port-state")
        try await handOver()
        try await api.must(
            .post,
            "/v1/ocns",
            as: owned.root,
            #"{"ocn": "6529", "company": "T-Mobile", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        let third = try await api.makeKey(#""ocn": "6529", "role": "carrier","#, as: owned.root).token
        let narrow = try await api.makeKey(#""scopes": ["listPorts", "approvePort"],"#, as: owned.telnyx).token
        for token in [third, narrow, owned.acme, try await owned.auditor()] {
            #expect(try await api.ask(.post, Self.reverse, as: token, "{}").status == 403)
        }
        let declined = try await ask(as: owned.verizon)
        #expect(try await api.ask(.get, declined, as: third).status == 404)
        #expect(try await api.ask(.post, declined + "/approve", as: third).status == 404)
        #expect(try await api.ask(.post, declined + "/cancel", as: owned.telnyx).code == "field")
        try await api.must(.post, declined + "/reject", as: owned.telnyx)
        #expect(try await api.ask(.post, declined + "/approve", as: owned.telnyx).code == "field")
        api.core.clock.advance(seconds: 1)
        try await api.must(.post, try await ask(as: owned.verizon) + "/cancel", as: owned.verizon)

        api.core.clock.advance(seconds: 1)
        let late = try await ask(as: owned.verizon)
        let queue = api.core.registry.portQueue
        #expect(await queue.counts(for: api.core.telnyxCaller)?.attention == 1)
        #expect(await queue.counts(for: api.core.verizonCaller)?.attention == 0)
        api.core.clock.advance(days: 7)
        #expect(await queue.counts(for: api.core.telnyxCaller)?.attention == 0)
        #expect(try await api.ask(.post, late + "/approve", as: owned.telnyx).code == "port-too-late")
        #expect(try await api.ask(.post, Self.reverse, as: owned.root, "{}").code == "port-too-late")
        let list = try await api.must(.get, "/v1/port-reversals", as: owned.telnyx)["items"]?.elements
        #expect(list?.map { $0["state"] } == ["expired", "withdrawn", "declined"])
        #expect(try record().ocn == RegistryFixture.telnyx)

        try await api.must(.post, OwnedNumber.path + "/port/hand-over", as: owned.telnyx, #"{"ocn": "6529"}"#)
        #expect(try await api.must(.post, Self.reverse, as: owned.root, "{}")["state"]?.string == "completed")
        #expect(try record().ocn == RegistryFixture.telnyx && record().portedFrom == RegistryFixture.verizon)
    }

    @Test("An open request about an earlier port is not taken for one about the latest", arguments: [true, false])
    func earlierPort(isAskedByLoser: Bool) async throws {
        try await api.must(
            .post,
            "/v1/ocns",
            as: owned.root,
            #"{"ocn": "6529", "company": "T-Mobile", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        try await handOver()
        let earlier = try await ask(as: isAskedByLoser ? owned.verizon : owned.telnyx)
        try await api.must(.post, OwnedNumber.path + "/port/hand-over", as: owned.telnyx, #"{"ocn": "6529"}"#)
        api.core.clock.advance(seconds: 60)

        let latest = try await ask(as: owned.telnyx)
        #expect(latest != earlier)
        #expect(try await api.must(.get, latest, as: owned.telnyx)["gaining"]?.string == "6529")
        #expect(try await api.must(.post, Self.reverse, as: owned.root, "{}")["state"]?.string == "completed")
        #expect(try record().ocn == RegistryFixture.telnyx)
    }

    @Test("Erased data and a removed customer do not come back")
    func erasure() async throws {
        let customer = try #require(try record().customer)
        try await handOver()
        try await api.must(.delete, "/v1/customers/\(customer)", as: owned.verizon)
        // The earlier versions can be erased once the number has gone to somebody else.
        let next = try await api.makeCustomer(as: owned.telnyx)
        for name in [next, ""] {
            try await api.must(.patch, OwnedNumber.path, as: owned.telnyx, #"{"customer": "\#(name)"}"#)
        }

        // The erasure arrives after the reversal has read the number's history.
        let key = RegisterKeys.key(RegistryFixture.number(OwnedNumber.number))
        let stale = ReverseNumber(
            context: CommandContext(
                requestID: try #require(RequestID("r")),
                caller: api.core.administrator,
                now: api.core.clock.now,
                node: 1
            ),
            port: try #require(CompletedPort(try record().port)),
            losingRecord: api.core.registry.records.tables.ocn(RegistryFixture.verizon)?.record,
            former: try record(),
            seen: try #require(api.core.registers.local(key)).version.number,
            hasCustomer: false
        )
        // The version before the port is erased only while the port can't be reversed.
        try await api.must(.patch, "/v1/policy", as: owned.root, #"{"settings": {"porting.reversalDays": "0"}}"#)
        try await api.must(.post, OwnedNumber.path + "/erase", as: owned.root)
        try await api.must(.patch, "/v1/policy", as: owned.root, #"{"settings": {"porting.reversalDays": "7"}}"#)
        #expect(
            stale.decide(current: try record(), version: stale.seen + 1)
                == .refuse(.versionMismatch(current: stale.seen + 1))
        )

        try await api.must(.post, try await ask(as: owned.verizon) + "/approve", as: owned.telnyx)
        let after = try record()
        #expect(after.ocn == RegistryFixture.verizon && after.routingNumber != nil)
        #expect(after.cnam == nil && after.location == nil && after.reference == nil && after.reachability.isEmpty)
        #expect(after.customer == nil)
    }

    @Test("What the gaining carrier stored by mistake can be erased after the reversal")
    func erasingTheMistake() async throws {
        try await handOver()
        try await api.must(.patch, OwnedNumber.path, as: owned.telnyx, #"{"cnam": "WRONG"}"#)
        try await api.must(.post, Self.reverse, as: owned.root, "{}")
        let eraser = try await api.makeKey(
            #""ocn": "073H", "role": "carrier", "scopes": ["eraseData"],"#,
            as: owned.root
        )
        try await api.must(.post, OwnedNumber.path + "/erase", as: eraser.token)
        #expect(try await !api.must(.get, OwnedNumber.path + "/history", as: owned.root).text.contains("WRONG"))
        #expect(try record().cnam == "ACME SALES")
    }

    @Test("One action reverses a whole order, skips what has changed, and survives a failure halfway")
    func order() async throws {
        let others = (2...4).map { "\(home)212736000\($0)" }
        for number in others {
            try await api.must(.post, "/v1/numbers/\(number)/allocate", as: owned.verizon, #"{"customer": "acme"}"#)
        }
        let order = try await api.orderPort(of: [OwnedNumber.number] + others, as: owned.telnyx)
        #expect(try await api.ask(.post, order + "/reverse", as: owned.telnyx, "{}").code == "port-state")
        await api.passDueDate()
        try await api.must(.post, "/v1/numbers/\(others[1])/lock", as: owned.root)
        let path = try await ask(order + "/reverse", as: owned.telnyx)
        try await api.must(.post, "/v1/numbers/\(others[2])/release", as: owned.telnyx)

        let (registers, key) = (api.core.registers, RegisterKeys.key(RegistryFixture.number(others[0])))
        registers.forget(key, version: 2)
        #expect(try await api.must(.post, path + "/approve", as: owned.verizon)["state"]?.string == "approved")
        api.core.clock.advance(seconds: 3_601)
        await api.core.peer(NodeID(2)).registry.portReversals.workOnce()

        let end = try await api.must(.get, path, as: owned.verizon)
        #expect(end["state"]?.string == "completed" && end["numbers"] == [.string(OwnedNumber.number)], "\(end.text)")
        #expect(end["skipped"]?.elements?.map { $0["code"] } == ["not-assigned", "not-found", "port-lock"])
        #expect(try record().reference == "SECRET-1" && record().customer != nil)

        try await api.must(.post, "/v1/numbers/\(others[1])/unlock", as: owned.root)
        try await api.must(.post, "/v1/numbers/\(others[1])/port/reverse", as: owned.root, "{}")
        #expect(try record(others[1]).customer == record().customer)
    }
}
