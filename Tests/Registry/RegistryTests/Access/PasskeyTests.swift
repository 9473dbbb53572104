import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Passkeys")
struct PasskeyTests {
    private static let secret = "a visitor's"
    private static let origin = RequestOrigin(client: "test")

    private static func challenge(_ fixture: RegistryFixture, _ secret: String = secret) -> String {
        PasskeyChallenge.make(secret, at: fixture.clock.now)
    }

    /// Jane, logged in, with a passkey.
    private static func jane(_ fixture: RegistryFixture, _ key: SoftwareKey) async throws -> Caller {
        try await LogInTests.account(fixture)
        let token = try await LogInTests.token(fixture)
        let caller = try await fixture.registry.sessions.authentication(by: token).caller
        let request = RegistryFixture.request("add", caller)
        let made = key.made(challenge: challenge(fixture))
        _ = try await fixture.registry.sessions.add(made, challengedBy: secret, request)
        return caller
    }

    private static func logIn(
        _ fixture: RegistryFixture,
        _ answer: PasskeyAnswer,
        _ secret: String = secret
    ) async -> Caller? {
        try? await fixture.registry.sessions.logIn(with: answer, challengedBy: secret, from: origin).caller
    }

    @Test("A passkey alone logs in; an assertion that is invalid, stale, or lacks user verification does not")
    func alone() async throws {
        let fixture = try await RegistryFixture()
        let key = SoftwareKey()
        let jane = try await Self.jane(fixture, key)
        let good = try key.signed(challenge: Self.challenge(fixture))
        #expect(await Self.logIn(fixture, good)?.account == LogInTests.jane)
        #expect(await Self.logIn(fixture, good, "another visitor's") == nil)
        var bad = [good, good]
        bad[0].signature[8] ^= 1
        bad[1].id = [1]
        bad.append(try SoftwareKey().signed(challenge: Self.challenge(fixture)))
        let changes: [(inout SoftwareKey) -> Void] = [
            { $0.origin = "https://example.net.evil.example" }, { $0.origin = "http://a.example.net" },
            { $0.domain = "other.example" }, { $0.isVerifying = false },
        ]
        for change in changes {
            var changed = key
            change(&changed)
            bad.append(try changed.signed(challenge: Self.challenge(fixture)))
        }
        for answer in bad { #expect(await Self.logIn(fixture, answer) == nil) }
        fixture.clock.advance(seconds: 601)
        #expect(await Self.logIn(fixture, good) == nil)

        let remove = RegistryFixture.request("remove", jane)
        _ = try await fixture.registry.sessions.removePasskey(key.id, remove)
        #expect(await Self.logIn(fixture, try key.signed(challenge: Self.challenge(fixture))) == nil)
    }

    @Test("If the role requires a passkey, a password only allows enrolling the first one")
    func required() async throws {
        var policy = SessionPolicy()
        policy.passkeyRoles = [.carrier]
        let fixture = try await RegistryFixture(sessions: policy)
        try await LogInTests.account(fixture)
        let sessions = fixture.registry.sessions
        #expect(await refusal { try await LogInTests.logIn(fixture) } == .passkeyNeeded)
        func step() async throws -> String {
            let name = LogInName.account(LogInTests.jane)
            let begun = try await sessions.beginLogIn(name, password: LogInTests.password, from: Self.origin)
            guard case .passkeyNeeded(let step) = begun else { throw Unexpected() }
            return step.text
        }
        let first = try await step()
        await #expect(throws: AuthenticationError.unknownToken) { try await sessions.authentication(by: first[...]) }
        var key = SoftwareKey()
        let made = key.made(challenge: Self.challenge(fixture, first))
        _ = try await sessions.finishLogIn(first, adding: made, from: Self.origin)
        // From now on, the password cannot enroll another passkey. After the password, user verification is not needed.
        let second = try await step()
        let other = SoftwareKey().made(challenge: Self.challenge(fixture, second))
        #expect(await refusal { try await sessions.finishLogIn(second, adding: other, from: Self.origin) } != nil)
        key.isVerifying = false
        let answer = try key.signed(challenge: Self.challenge(fixture, second))
        _ = try await sessions.finishLogIn(second, with: answer, from: Self.origin)
        #expect(await refusal { try await sessions.finishLogIn(second, with: answer, from: Self.origin) } != nil)
    }

    @Test("The password and the recovery code add a passkey for another domain, once")
    func recoveryCode() async throws {
        var policy = SessionPolicy()
        policy.passkeyRoles = [.carrier]
        let fixture = try await RegistryFixture(sessions: policy)
        try await LogInTests.account(fixture)
        let sessions = fixture.registry.sessions
        func enroll(on domain: String, code: String?) async throws -> Caller? {
            let name = LogInName.account(LogInTests.jane)
            let begun = try await sessions.beginLogIn(name, password: LogInTests.password, from: Self.origin)
            guard case .passkeyNeeded(let step) = begun else { throw Unexpected() }
            var key = SoftwareKey()
            (key.id, key.domain, key.origin) = (Array(domain.utf8), domain, "https://" + domain)
            let made = key.made(challenge: Self.challenge(fixture, step.text))
            return try? await sessions.finishLogIn(step.text, adding: made, recoveryCode: code, from: Self.origin)
                .caller
        }
        #expect(try await enroll(on: "a.example", code: "AAAA") == nil, "there is no code yet")
        let jane = try #require(try await enroll(on: "a.example", code: nil))
        let request = RegistryFixture.request("code", jane)
        let code = try #require(try await sessions.newRecoveryCode(request))
        #expect(try await sessions.newRecoveryCode(request) == nil)
        for wrong in [nil, "", "AAAA"] { #expect(try await enroll(on: "b.example", code: wrong) == nil) }
        #expect(try await enroll(on: "b.example", code: code.lowercased().replacing("-", with: " ")) != nil)
        #expect(try await enroll(on: "c.example", code: code) == nil)
    }

    @Test("Another administrator can remove lost passkeys, which ends the sessions; the carrier's users cannot")
    func recovery() async throws {
        let fixture = try await RegistryFixture()
        let key = SoftwareKey()
        let jane = try await Self.jane(fixture, key)
        let token = try await LogInTests.token(fixture)
        let accounts = fixture.registry.accounts
        let own = RegistryFixture.request("own", jane)
        #expect(await refusal { try await accounts.removePasskeys(of: LogInTests.jane, own) } == .notFound)
        let request = RegistryFixture.request("all", fixture.administrator)
        _ = try await accounts.removePasskeys(of: LogInTests.jane, request)
        #expect(await Self.logIn(fixture, try key.signed(challenge: Self.challenge(fixture))) == nil)
        await #expect(throws: AuthenticationError.revoked) {
            try await fixture.registry.sessions.authentication(by: token)
        }
    }

    @Test("A code from the browser gives one session to the program that requested it")
    func program() async throws {
        let fixture = try await RegistryFixture()
        let jane = try await Self.jane(fixture, SoftwareKey())
        let sessions = fixture.registry.sessions
        // RFC 7636, appendix B.
        let verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
        let challenge = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"
        let request = RegistryFixture.request("allow", jane)
        let code = try await sessions.allowProgram(
            challenge: challenge,
            request,
            in: nil,
            from: RequestOrigin(client: "test")
        )
        let wrong = String(verifier.reversed())
        #expect(await refusal { try await sessions.logIn(code: code.text, verifier: wrong, from: Self.origin) } != nil)
        let opened = try await sessions.logIn(code: code.text, verifier: verifier, from: Self.origin)
        #expect(opened.caller.account == LogInTests.jane)
        #expect(
            await refusal { try await sessions.logIn(code: code.text, verifier: verifier, from: Self.origin) } != nil
        )
    }
}
