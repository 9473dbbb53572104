import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("How subscribers and customers' users get in", .inEachCountry)
struct SubscriberAccountTests {
    let api: APIFixture
    let path = "/v1/numbers/\(home)2127360001"
    let ann = "/v1/accounts/ann@acme.example"
    let customer: String

    private struct UnexpectedAnswer: Error {}

    init() async throws {
        api = try await APIFixture()
        customer = try await api.makeCustomer(as: api.core.verizonToken)
        _ = try await api.ask(.post, path + "/allocate", as: api.core.verizonToken, #"{"customer": "\#(customer)"}"#)
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    private func record() async throws -> NumberRecord {
        let number = RegistryFixture.number("\(home)2127360001")
        guard case .held(let entry) = try await api.core.registry.numbers.show(number, caller: nil) else {
            throw UnexpectedAnswer()
        }
        return entry.record
    }

    /// Checks whether a port order and a single port with this PIN have to wait.
    private func expectHold(_ isHeld: Bool, pin: Reply) async throws {
        let pin = try #require(pin["pin"]?.string, "\(pin.text)")
        let soon = api.core.clock.now.adding(milliseconds: 3_600_000)
        let order = #"{"numbers": ["\#(home)2127360001"], "pin": "\#(pin)", "dueAt": "\#(soon)", "dryRun": true}"#
        let check = try await api.ask(.post, "/v1/port-ins", as: telnyx, order)
        #expect(check.text.contains("hold period") == isHeld, "\(check.text)")
        let port = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "\#(pin)"}"#)
        #expect(port["state"] == .string(isHeld ? "pending" : "completed"), "\(port.text)")
    }

    @Test("A reset of a number that has no password sends nothing, and looks like any other from outside")
    func noAccount() async throws {
        let other = "/v1/numbers/\(home)2127360002"
        _ = try await api.ask(.post, other + "/allocate", as: verizon)
        let asked = try await api.ask(.post, path + "/reset")
        #expect(asked.status == 202 && api.lastCode == nil)
        #expect(try await api.ask(.get, path).headers[.eTag] == #""2""#, "the version moves as it does with an account")
        try await api.inviteAndAccept(other)
        #expect(try await api.ask(.post, other + "/reset").text == asked.text)
    }

    @Test("A reset code that an earlier release sent to a number without a password opens nothing")
    func storedCode() async throws {
        var stored = try await record()
        stored.accessCode = OneTimeCode(purpose: .passwordReset, hash: [1], expiresAt: .latest)
        let id = api.core.registry.records.identifiers.requestID()
        let context = CommandContext(requestID: id, caller: stored.subscriber, now: api.core.clock.now, node: 1)
        let set = SetPassword(context: context, proof: .accessCode, comparedHash: [1], isCorrect: true, newHash: [2])
        guard case .write(let next) = set.decide(current: stored, version: 1) else { throw UnexpectedAnswer() }
        #expect(next.password == nil && next.accessCode?.triesLeft == OneTimeCode.tries - 1)
    }

    @Test("A stranger's reset requests neither hold up nor replace an invitation")
    func invitation() async throws {
        _ = try await api.ask(.post, path + "/reset")
        #expect(try await api.ask(.post, path + "/invite", as: verizon)["code"]?.string != nil)
        api.core.clock.advance(seconds: 120)
        _ = try await api.ask(.post, path + "/reset")
        #expect(try await api.redeemLastCode(at: path).status == 200)
    }

    @Test("Replacing a subscriber's password by a code starts the hold period", arguments: [nil, "/reset", "/invite"])
    func subscriberHold(way: String?) async throws {
        try await api.inviteAndAccept(path)
        #expect(try await record().portProtection.passwordResetAt == nil)
        if let way {
            api.core.clock.advance(seconds: 120)
            let asked = try await api.ask(.post, path + way, as: verizon)
            #expect(asked.status < 300 && asked["code"]?.string == nil, "no code is shown for an account in use")
            #expect(try await api.redeemLastCode(at: path).status == 200)
            let reset = try await record()
            #expect(reset.portProtection.passwordResetAt == reset.provenance.time)
        }
        let session = try await api.logIn("number", "\(home)2127360001")
        try await expectHold(
            way != nil,
            pin: try await api.ask(.post, path + "/pin", as: session, #"{"mode": "generate"}"#)
        )
    }

    @Test(
        "A PIN from a customer's user is held for a week after that user's reset",
        arguments: [nil, 0, 8],
        [true, false]
    )
    func customerHold(daysSinceReset: Int?, isForAll: Bool) async throws {
        _ = try await api.addUser("ann@acme.example", to: customer, as: verizon)
        try await api.inviteAndAccept(ann)
        if let daysSinceReset {
            _ = try await api.ask(.post, ann + "/reset")
            #expect(try await api.redeemLastCode(at: ann).status == 200)
            api.core.clock.advance(days: daysSinceReset)
        }
        let session = try await api.logIn("mail", "ann@acme.example")
        let pin =
            isForAll
            ? try await api.ask(.post, "/v1/customers/\(customer)/pin", as: session)
            : try await api.ask(.post, path + "/pin", as: session, #"{"mode": "generate"}"#)
        try await expectHold(daysSinceReset == 0, pin: pin)
    }

    @Test("No code is shown for a customer's user who has a password")
    func userInUse() async throws {
        _ = try await api.addUser("ann@acme.example", to: customer, as: verizon)
        try await api.inviteAndAccept(ann)
        let again = try await api.ask(.post, ann + "/invite", as: verizon)
        #expect(again["code"] == .null && again["isDelivered"] == .bool(true))
    }

    @Test("A carrier does not learn whose account has an address, and the person is told what to do")
    func otherCarriersUser() async throws {
        _ = try await api.addUser("ann@acme.example", to: customer, as: verizon)
        try await AccountTests.make(api, "boss@verizon.example", role: "ocnManager")
        let own = try await api.makeCustomer(as: telnyx)
        _ = try await api.addUser("bob@acme.example", to: own, as: telnyx)
        var answers: Set<String> = []
        for mail in ["boss@verizon.example", "ann@acme.example", "bob@acme.example"] {
            let reply = try await api.addUser(mail, to: own, as: telnyx)
            #expect(reply.code == "exists")
            answers.insert(reply.text)
        }
        #expect(answers.count == 1)
        let message = try #require(api.core.outbox.entries.first)
        #expect(message.event == .addressInUse(carrier: "Telnyx LLC"))
        let address = try #require(MailAddress("ann@acme.example"))
        #expect(message.recipient == .mail(address, name: "Ann"))
        for verb in ["invite", "disable", "enable"] {
            let foreign = try await api.ask(.post, "\(ann)/\(verb)", as: telnyx)
            let missing = try await api.ask(.post, "/v1/accounts/nobody@acme.example/\(verb)", as: telnyx)
            #expect(foreign.status == 404 && foreign.text == missing.text, "\(verb)")
        }
    }

    @Test("A sign-up gives an email address one number at a time, with its password in the same version")
    func signUp() async throws {
        let accounts = api.core.registry.accounts
        let mail = try #require(MailAddress("sam@mailbox.example"))
        func signUp(_ number: String) async throws -> Versioned<NumberRecord> {
            let wanted = Subscription(
                number: RegistryFixture.number(number),
                registrar: RegistryFixture.verizon,
                contact: mail
            )
            _ = try? await accounts.requestSubscription(wanted, from: RequestOrigin())
            return try await accounts.subscribe(
                wanted,
                code: try #require(api.lastCode),
                password: APIFixture.password,
                changes: .none,
                id: try #require(Numbering.RequestID(number)),
                from: RequestOrigin()
            )
        }
        let first = try await signUp("\(home)2127360011")
        #expect(first.version == 1)
        let session = try await api.logIn("number", "\(home)2127360011")
        guard case .denied(.quotaReached) = await refusal(of: { try await signUp("\(home)2127360012") }) else {
            throw UnexpectedAnswer()
        }
        #expect(try await api.ask(.post, "/v1/numbers/\(home)2127360011/release", as: session).status == 200)
        _ = try await signUp("\(home)2127360012")
    }
}
