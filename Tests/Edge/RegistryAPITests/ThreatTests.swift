import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// The claims of `SECURITY.md` that no other suite checks in full. `ThreatModelTests` lists the tests of all claims.
@Suite("What a party cannot do")
struct ThreatTests {
    let owned: OwnedNumber
    let path = OwnedNumber.path
    var api: APIFixture { owned.api }

    init() async throws { owned = try await OwnedNumber() }

    private func addContact(_ mail: String, as token: String) async throws {
        try await api.must(.post, path + "/contact", as: token, #"{"mail": "\#(mail)"}"#)
        let code = try #require(api.lastCode)
        try await api.must(.post, path + "/contact/verify", as: token, #"{"code": "\#(code)"}"#)
    }

    private func isTaken<Value>(_ answer: Answer<Value>) -> Bool {
        if case .taken = answer.refusal { true } else { false }
    }

    @Test("A sign-up is refused for a number in service, even with a code from when the number was available")
    func signUp() async throws {
        let (accounts, number) = (api.core.registry.accounts, "\(home)2127360011")
        let wanted = Subscription(
            number: RegistryFixture.number(number),
            registrar: RegistryFixture.verizon,
            contact: try #require(MailAddress("sam@mailbox.example"))
        )
        _ = try await accounts.requestSubscription(wanted, from: RequestOrigin())
        let code = try #require(api.lastCode)
        try await api.must(.post, "/v1/numbers/\(number)/allocate", as: owned.verizon)
        let finished = await Answer.of {
            try await accounts.subscribe(
                wanted,
                code: code,
                password: APIFixture.password,
                changes: .none,
                id: try #require(Numbering.RequestID(number)),
                from: RequestOrigin()
            )
        }
        #expect(isTaken(finished), "\(finished)")
        let again = await Answer.of { try await accounts.requestSubscription(wanted, from: RequestOrigin()) }
        #expect(isTaken(again), "\(again)")
    }

    @Test("A port after a password reset by SMS is held, and is reported to the owner's contact and carrier")
    func portAfterReset() async throws {
        try await AccountTests.make(api, "boss@verizon.example", role: "ocnManager")
        let subscriber = try await owned.subscriber()
        try await addContact("owner@mailbox.example", as: subscriber)
        // After a week, the new contact is no reason for a hold period.
        api.core.clock.advance(days: 8)
        _ = try await api.ask(.post, path + "/reset")
        try #require(try await api.redeemLastCode(at: path).status == 200)
        let session = try await api.logIn("number", OwnedNumber.number)
        let pin = try await owned.pin(as: session)
        #expect(try await owned.port(with: pin)["state"] == "pending")
        let told = await owned.notified(of: "port-pending")
        for text in ["owner@mailbox.example", "boss@verizon.example"] {
            let address = ContactAddress.mail(try #require(MailAddress(text)))
            #expect(told.contains(address), "\(text)")
        }
    }

    @Test("Owners, other carriers and auditors each read only their part of a number's private data")
    func privateData() async throws {
        let other = "/v1/numbers/\(home)2127360002"
        let subscriber = try await owned.subscriber()
        let auditor = try await owned.auditor()
        try await addContact("mark-contact@mailbox.example", as: subscriber)
        let renamed = try await api.must(.patch, "/v1/customers/acme", as: owned.verizon, #"{"name": "mark-customer"}"#)
        let customer = "/v1/customers/" + (try #require(renamed["id"]?.string))
        try await api.must(.patch, path, as: owned.verizon, #"{"notes": "mark-notes"}"#)
        try await api.must(
            .post,
            other + "/allocate",
            as: owned.verizon,
            #"{"customer": "bolt", "location": "mark-other"}"#
        )
        try await api.must(.post, path + "/port", as: owned.telnyx, #"{"name": "mark-details"}"#)

        let reads = [
            path, path + "/history", path + "/port", path + "/contact", other, other + "/history", customer,
            customer + "/history", "/v1/customers", "/v1/numbers", "/v1/numbers?ocn=9104",
            "/v1/numbers/export?ocn=9104",
            "/v1/port-queue?side=losing&ocn=9104", "/v1/changes?kind=number",
        ]
        let marks = ["contact", "customer", "details", "notes", "other"]
        let readers: [(name: String, token: String, marks: [String])] = [
            ("the number's carrier", owned.verizon, marks), ("the subscriber", subscriber, ["contact"]),
            ("the customer's user", owned.acme, ["contact"]), ("the gaining carrier", owned.telnyx, ["details"]),
            ("an auditor", auditor, ["notes", "other"]),
        ]
        for reader in readers {
            var text = ""
            for read in reads { text += try await api.ask(.get, read, as: reader.token).text }
            // A customer's user may know the customer's name.
            let checked = marks.filter { $0 != "customer" || reader.token != owned.acme }
            let seen = checked.filter { text.contains("mark-" + $0) }
            #expect(seen == reader.marks, "\(reader.name)")
        }
        #expect(try await api.must(.get, path, as: auditor)["customer"] == nil)
    }
}
