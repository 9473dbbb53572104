import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Logging in")
struct LogInTests {
    static let jane = mail("jane@verizon.example")
    static let password = "correct horse battery"

    static func mail(_ text: String) -> MailAddress {
        guard let mail = MailAddress(text) else { preconditionFailure("\(text) is no mail address") }
        return mail
    }

    /// A carrier's account that has accepted its invitation.
    static func account(
        _ fixture: RegistryFixture,
        _ mail: MailAddress = jane,
        role: Role = .carrier
    ) async throws {
        var draft = AccountDraft()
        draft.name = "Jane Doe"
        draft.role = role
        draft.ocn = .some(role == .systemAdministrator ? nil : RegistryFixture.verizon)
        let make = RegistryFixture.request("make-\(mail)", fixture.administrator)
        _ = try await fixture.registry.accounts.make(mail, draft, make)
        let invite = RegistryFixture.request("invite-\(mail)", fixture.administrator)
        let issued = try await fixture.registry.accounts.invite(mail, invite)
        #expect(!issued.isReplay)
        let code = try #require(issued.code)
        try await fixture.registry.accounts.setPassword(
            of: .account(mail),
            code: code.text,
            to: password,
            from: RequestOrigin()
        )
    }

    static func logIn(
        _ fixture: RegistryFixture,
        _ name: LogInName = .account(jane),
        _ password: String = password
    ) async throws -> NewSession {
        try await fixture.registry.sessions.logIn(name, password: password, from: RequestOrigin(client: "test"))
    }

    static func token(_ fixture: RegistryFixture, _ name: LogInName = .account(jane)) async throws -> Substring {
        try await logIn(fixture, name).token.text[...]
    }

    @Test("A correct password gives the account's role until logout")
    func life() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let token = try await Self.token(fixture)
        let shown = try await fixture.registry.sessions.authentication(by: token)
        #expect(shown.caller.role == .carrier && shown.caller.ocn == RegistryFixture.verizon)
        #expect(shown.caller.actor == "jane@verizon.example" && shown.caller.scopes == nil)
        let id = try #require(shown.session)
        let request = RegistryFixture.request("out", shown.caller)
        _ = try await fixture.registry.sessions.end(id, request)
        await #expect(throws: AuthenticationError.revoked) {
            try await fixture.registry.sessions.authentication(by: token)
        }
    }

    @Test("A session is valid on every node immediately, and outlives the node that created it")
    func everyNode() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let token = try await Self.token(fixture)
        // A node of the same cluster that has not received any updates yet.
        let other = fixture.anotherNode()
        #expect(try await other.sessions.authentication(by: token).caller.role == .carrier)
        // One that starts now and loads its tables.
        let third = fixture.anotherNode()
        await third.start()
        #expect(try await third.sessions.authentication(by: token).caller.role == .carrier)
    }

    @Test("All login failures look the same, cost one hash computation, and are decided on the record")
    func indistinguishable() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let disabled = Self.mail("disabled@verizon.example")
        try await Self.account(fixture, disabled)
        var draft = AccountDraft()
        draft.isDisabled = true
        _ = try await fixture.registry.accounts.change(
            disabled,
            draft,
            RegistryFixture.request("disable", fixture.administrator)
        )
        let invited = Self.mail("invited@verizon.example")
        draft = AccountDraft()
        draft.name = "X"
        draft.ocn = RegistryFixture.verizon
        _ = try await fixture.registry.accounts.make(
            invited,
            draft,
            RegistryFixture.request("invited", fixture.administrator)
        )
        let names: [(LogInName, String)] = [
            (.account(Self.jane), "wrong"), (.account(Self.jane), ""), (.account(disabled), Self.password),
            (.account(invited), ""), (.account(Self.mail("nobody@verizon.example")), Self.password),
            (.number(RegistryFixture.number("+12122200123")), Self.password),
            (.account(Self.jane), String(repeating: "x", count: 5_000)),
        ]
        for (name, password) in names {
            let computations = fixture.hasher.computationCount
            let proposals = fixture.registers.proposalCount
            #expect(
                await refusal { try await Self.logIn(fixture, name, password) } == .wrongCredentials,
                "\(name) \(password)"
            )
            #expect(fixture.hasher.computationCount == computations + 1, "\(name) \(password)")
            #expect(fixture.registers.proposalCount == proposals + 1, "\(name) \(password)")
        }
    }

    @Test("P6: after five wrong passwords, every node rejects the correct one until the lockout ends")
    func lockOut() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        for _ in 0..<5 {
            #expect(await refusal { try await Self.logIn(fixture, .account(Self.jane), "wrong") } == .wrongCredentials)
        }
        let others = [fixture.registry, fixture.anotherNode()]
        for node in others {
            #expect(
                await refusal {
                    try await node.sessions.logIn(.account(Self.jane), password: Self.password, from: RequestOrigin())
                } == .wrongCredentials
            )
        }
        // The account holder is notified.
        guard case .wrongPasswords(let until)? = fixture.outbox.entries.first?.event else { throw Unexpected() }
        #expect(until == fixture.clock.now.adding(milliseconds: 60_000))
        fixture.clock.advance(seconds: 60)
        for node in others {
            _ = try await node.sessions.logIn(.account(Self.jane), password: Self.password, from: RequestOrigin())
        }
    }

    @Test("P6: concurrent guesses on several nodes count as five, and a correct one among them is rejected")
    func flood() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let opened = await withTaskGroup(of: Bool.self) { group in
            for index in 0..<60 {
                let node = fixture.anotherNode()
                // The right one is among the last.
                let password = index == 59 ? Self.password : "wrong \(index)"
                if index == 59 { _ = await group.next() }
                group.addTask {
                    (try? await node.sessions.logIn(.account(Self.jane), password: password, from: RequestOrigin()))
                        != nil
                }
            }
            return await group.reduce(into: 0) { if $1 { $0 += 1 } }
        }
        let failures = fixture.registry.records.tables.account(Self.jane)?.record.passwordAttempts.failures
        // If the correct password was decided before the fifth wrong one, the login rightly succeeded.
        #expect(failures == 5 || opened == 1)
        #expect((failures ?? 99) <= 5)
    }

    @Test("Login attempts are limited per minute, for each client address and for each account")
    func rates() async throws {
        let fixture = try await RegistryFixture()
        func attempt(_ address: String?, _ name: String) async -> String {
            let reason = await refusal {
                try await fixture.registry.sessions.logIn(
                    .account(Self.mail(name)),
                    password: "wrong",
                    from: RequestOrigin(address: address)
                )
            }
            return reason?.code ?? "opened"
        }
        var codes: [String] = []
        for index in 0..<31 { codes.append(await attempt("192.0.2.1", "user\(index)@a.example")) }
        #expect(codes == Array(repeating: "wrong-credentials", count: 30) + ["rate-limited"])
        #expect(await attempt("192.0.2.2", "x@a.example") == "wrong-credentials")
        codes = []
        for index in 0..<11 { codes.append(await attempt("198.51.100.\(index)", "one@a.example")) }
        #expect(codes == Array(repeating: "wrong-credentials", count: 10) + ["rate-limited"])
        fixture.clock.advance(seconds: 6)
        #expect(await attempt("203.0.113.1", "one@a.example") == "wrong-credentials")
        #expect(await attempt("203.0.113.1", "one@a.example") == "rate-limited")
    }

    @Test("Without a quorum, a password is never reported as wrong")
    func noQuorum() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        fixture.registers.setQuorumReachable(false)
        #expect(await failure { try await Self.logIn(fixture) } == .unavailable(.noQuorum))
    }

    @Test(
        "Sessions end when idle, after twelve hours, on a password or account status change, and on request"
    )
    func ends() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let registry = fixture.registry
        func isOpen(_ token: Substring) async -> Bool {
            (try? await registry.sessions.authentication(by: token)) != nil
        }
        var token = try await Self.token(fixture)
        fixture.clock.advance(seconds: 3_599)
        #expect(await isOpen(token))
        fixture.clock.advance(seconds: 1)
        await #expect(throws: AuthenticationError.expired) { try await registry.sessions.authentication(by: token) }

        token = try await Self.token(fixture)
        let caller = try await registry.sessions.authentication(by: token).caller
        try await registry.accounts.changePassword(
            from: Self.password,
            to: "another good password",
            by: caller,
            from: RequestOrigin()
        )
        #expect(await !isOpen(token))

        let opened = try await Self.logIn(fixture, .account(Self.jane), "another good password")
        try await registry.sessions.endAll(RegistryFixture.request("everywhere", opened.caller))
        #expect(await !isOpen(opened.token.text[...]))

        let last = try await Self.logIn(fixture, .account(Self.jane), "another good password")
        var draft = AccountDraft()
        draft.isDisabled = true
        _ = try await registry.accounts.change(Self.jane, draft, RegistryFixture.request("stop", fixture.administrator))
        #expect(await !isOpen(last.token.text[...]))
        draft.isDisabled = false
        _ = try await registry.accounts.change(Self.jane, draft, RegistryFixture.request("go", fixture.administrator))
        #expect(await !isOpen(last.token.text[...]))
    }

    @Test("Activity extends a session by an hour, up to twelve hours, and is saved at most every five minutes")
    func lastUse() async throws {
        var limits = RegistryFixture.limits
        limits.recordsUse = true
        let fixture = try await RegistryFixture(limits: limits)
        try await Self.account(fixture)
        let token = try await Self.token(fixture)
        let caller = try await fixture.registry.sessions.authentication(by: token).caller
        func lastUse() -> Timestamp? {
            try? fixture.registry.sessions.list(of: caller).first?.record.lastUsedAt
        }
        let born = fixture.clock.now
        for minutes in stride(from: 50, to: 720, by: 50) {
            fixture.clock.advance(seconds: 3_000)
            #expect(try await fixture.registry.sessions.authentication(by: token).caller.role == .carrier, "\(minutes)")
            try await poll { lastUse() == fixture.clock.now }
        }
        #expect(fixture.clock.now < born.adding(milliseconds: 43_200_000))
        fixture.clock.advance(seconds: 3_000)
        await #expect(throws: AuthenticationError.expired) {
            try await fixture.registry.sessions.authentication(by: token)
        }
    }

    @Test("Anything other than an exact session token is rejected")
    func badTokens() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let token = try await Self.token(fixture)
        var changed = String(token.dropLast())
        changed += token.hasSuffix("0") ? "1" : "0"
        for text in ["e164s_", "e164s__", changed, token + "x", token.uppercased(), "e164s_\(token.dropFirst(7))"] {
            await #expect(throws: AuthenticationError.unknownToken, "\(text)") {
                try await fixture.registry.sessions.authentication(by: text[...])
            }
        }
    }

    @Test("No secret appears in any record or in any value's description")
    func noSecrets() async throws {
        let fixture = try await RegistryFixture()
        try await Self.account(fixture)
        let opened = try await Self.logIn(fixture)
        guard case .invitation(_, _, let code, _)? = fixture.outbox.entries.last?.event else { throw Unexpected() }
        let secrets = [Self.password, opened.token.text, String(opened.token.text.suffix(52)), code]
        let everything = await fixture.registers.scan(prefix: "", after: nil, limit: 10_000)
        for entry in everything {
            for version in await fixture.registers.history(entry.key, 1...1_000) {
                let text = String(decoding: version.content, as: UTF8.self)
                for secret in secrets { #expect(!text.contains(secret), "\(entry.key)") }
            }
        }
        let descriptions = "\(opened) \(String(describing: AccessCode(code))) \(fixture.outbox.entries)"
        for secret in secrets { #expect(!descriptions.contains(secret)) }
    }

    @Test("An API key works while its owner could still create it, and its last use is saved once an hour")
    func keysOfAccounts() async throws {
        var limits = RegistryFixture.limits
        limits.recordsUse = true
        let fixture = try await RegistryFixture(limits: limits)
        try await Self.account(fixture)
        let caller = try await fixture.registry.sessions.authentication(by: try await Self.token(fixture)).caller
        let draft = APIKeyDraft(name: "mine", role: .carrier, ocn: RegistryFixture.verizon)
        let made = try await fixture.registry.apiKeys.make(draft, RegistryFixture.request("key", caller))
        let token = try #require(made.token)
        #expect(made.key.record.owner == Self.jane)
        #expect(try fixture.registry.apiKeys.authenticate(token.text).account == Self.jane)
        func lastUse() -> Timestamp? { fixture.registry.records.tables.apiKey(token.id)?.record.lastUsedAt }
        try await poll { lastUse() == fixture.clock.now }
        // The administrator's key was used as well.
        let administratorID = String(fixture.administrator.actor.dropFirst("key:".count))
        try await poll { fixture.registry.records.tables.apiKey(administratorID)?.record.lastUsedAt != nil }
        let first = fixture.clock.now
        fixture.clock.advance(seconds: 3_599)
        let before = fixture.registers.proposalCount
        for _ in 0..<10 { _ = try fixture.registry.apiKeys.authenticate(token.text) }
        #expect(fixture.registers.proposalCount == before && lastUse() == first)
        fixture.clock.advance(seconds: 1)
        for _ in 0..<10 { _ = try fixture.registry.apiKeys.authenticate(token.text) }
        try await poll { lastUse() == fixture.clock.now }
        #expect(fixture.registers.proposalCount == before + 1)
        var stop = AccountDraft()
        stop.isDisabled = true
        _ = try await fixture.registry.accounts.change(
            Self.jane,
            stop,
            RegistryFixture.request("stop", fixture.administrator)
        )
        #expect(throws: AuthenticationError.revoked) { try fixture.registry.apiKeys.authenticate(token.text) }
    }
}
