import Numbering
import Registry
import RegistryTestSupport
import Synchronization
import Testing

@Suite("Login through a carrier's identity provider")
struct IdentityProviderTests {
    /// Authenticates the identity that a test chooses, for any caller who returns the correct code.
    private final class Provider: IdentityProviderAccess {
        let identity = Mutex(
            ProvidedIdentity(name: .init(issuer: issuer, subject: "1"), mail: LogInTests.jane, verification: .verified)
        )
        let secrets = Mutex<[String?]>([])

        func problem(of issuer: WebAddress) -> String? { issuer.isSecure ? nil : "must begin with https://" }

        func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem> {
            .success(logIn.issuer + "?" + logIn.state)
        }

        func identity(
            for code: String,
            _ logIn: ProviderLogIn
        ) async -> Result<ProvidedIdentity, ProviderProblem> {
            secrets.withLock { $0.append(logIn.clientSecret) }
            return code == "code" ? .success(identity.withLock { $0 }) : .failure(ProviderProblem("No."))
        }

        func check(_ logIn: ProviderLogIn) async -> ProviderProblem? { nil }
    }

    private static let issuer = "https://login.verizon.example"
    private static let trip = ProviderRoundTrip(secret: "a visitor's", returnAddress: "https://a.example.net/return")
    private static let origin = RequestOrigin(address: "203.0.113.7", client: "test")

    /// Jane's carrier with a provider, and Jane with an account.
    private struct Setting {
        let provider = Provider()
        let fixture: RegistryFixture

        init() async throws {
            fixture = try await RegistryFixture(identityProviders: provider)
            try await LogInTests.account(fixture)
            try await put { draft in
                draft.issuer = issuer
                draft.clientID = "registry"
                draft.clientSecret = "secret"
                draft.mailDomains = ["verizon.example"]
            }
        }

        @discardableResult
        func put(
            _ ocn: OCN = RegistryFixture.verizon,
            by caller: Caller? = nil,
            change: (inout IdentityProviderDraft) -> Void
        ) async throws -> Versioned<IdentityProviderRecord> {
            var draft = IdentityProviderDraft()
            change(&draft)
            let request = RegistryRequest(
                id: fixture.registry.records.identifiers.requestID(),
                caller: caller ?? fixture.administrator
            )
            return try await fixture.registry.identityProviders.put(ocn, draft, request)
        }

        /// The state with which Jane's browser comes back.
        func state() async throws -> String {
            let sessions = fixture.registry.sessions
            let address = try #require(try await sessions.providerAddress(for: LogInTests.jane, trip, from: origin))
                .get()
            return String(address.drop { $0 != "?" }.dropFirst())
        }

        func logIn(
            _ state: String,
            _ trip: ProviderRoundTrip = trip,
            code: String? = "code",
            issuer: String? = nil
        ) async throws -> Result<NewSession, ProviderRefusal> {
            let answer = ProviderReturn(code: code, state: state, error: nil, issuer: issuer)
            return try await fixture.registry.sessions.logIn(by: answer, trip, from: origin)
        }
    }

    @Test("Only the browser that started a login can complete it, and only within ten minutes")
    func wayBack() async throws {
        let setting = try await Setting()
        let state = try await setting.state()
        let opened = try await setting.logIn(state, issuer: Self.issuer).get()
        #expect(opened.caller.account == LogInTests.jane && opened.caller.role == .carrier)
        #expect(opened.session.record.network == "203.0.113.*")
        #expect(setting.provider.secrets.withLock { $0 } == ["secret"])
        let other = ProviderRoundTrip(secret: "another's", returnAddress: "https://a.example.net/return")
        for (state, trip) in [
            (state, other), ("9104.x", Self.trip), ("", Self.trip), ("073H" + state.dropFirst(4), Self.trip),
        ] {
            guard case .failure(.outOfDate) = try await setting.logIn(state, trip) else { throw Unexpected() }
        }
        for (code, issuer) in [(nil, nil), ("other", nil), ("code", "https://other.example")] as [(String?, String?)] {
            guard case .failure(.problem) = try await setting.logIn(state, code: code, issuer: issuer) else {
                throw Unexpected()
            }
        }
        setting.fixture.clock.advance(seconds: 1_200)
        guard case .failure(.outOfDate) = try await setting.logIn(state) else { throw Unexpected() }
    }

    /// Logs in with an identity, and returns the reason if that fails.
    private func refusal(
        _ setting: Setting,
        issuer: String = issuer,
        subject: String = "1",
        _ change: (inout ProvidedIdentity) -> Void
    ) async throws -> String? {
        var identity = ProvidedIdentity(
            name: .init(issuer: issuer, subject: subject),
            mail: LogInTests.jane,
            verification: .verified
        )
        change(&identity)
        setting.provider.identity.withLock { [identity] in $0 = identity }
        guard case .failure(let refusal) = try await setting.logIn(try await setting.state()) else { return nil }
        return "\(refusal)"
    }

    @Test("An unverified address logs in if the carrier accepts those, or if the account is already linked")
    func unverified() async throws {
        let setting = try await Setting()
        #expect(try await refusal(setting) { $0.verification = .unverified }?.contains("accept unverified") == true)
        try await setting.put { $0.acceptsUnverifiedEmail = true }
        #expect(try await refusal(setting) { $0.verification = .unverified } == nil)
        try await setting.put { $0.acceptsUnverifiedEmail = false }
        #expect(try await refusal(setting) { $0.verification = .unverified } == nil)
        #expect(try await refusal(setting, subject: "2") { $0.verification = .unverified } != nil)
        try await setting.put { $0.acceptsUnverifiedEmail = true }
        let entry = try await setting.put(change: { $0.issuer = "https://new.example" })
        #expect(!entry.record.acceptsUnverifiedEmail, "the choice does not carry over to another provider")
    }

    @Test("An address that the provider says nothing about can't link an account, but a linked account logs in")
    func unstated() async throws {
        let setting = try await Setting()
        let silence = ProvidedIdentity.Verification.unstated(remedy: "Send the claim.")
        let reason = try #require(try await refusal(setting) { $0.verification = silence })
        #expect(reason.contains("Send the claim.") && reason.contains("accept unverified"))
        #expect(try await refusal(setting) { _ in } == nil)
        #expect(try await refusal(setting) { $0.verification = silence } == nil)
        #expect(try await refusal(setting, subject: "2") { $0.verification = silence } == reason)
    }

    @Test("A Google account must belong to the carrier's Workspace")
    func google() async throws {
        let setting = try await Setting()
        let google = "https://accounts.google.com"
        try await setting.put { $0.issuer = google }
        for domain in [nil, "other.example"] {
            let reason = try await refusal(setting, issuer: google) { $0.hostedDomain = domain }
            #expect(reason?.contains("Google Workspace") == true)
        }
        #expect(try await refusal(setting, issuer: google) { $0.hostedDomain = "verizon.example" } == nil)
    }

    @Test("Entra ID users keep their accounts after a new client ID", arguments: [true, false])
    func entra(wasLinkedBySubject: Bool) async throws {
        let setting = try await Setting()
        #expect(try await refusal(setting) { $0.objectID = wasLinkedBySubject ? nil : "jane" } == nil)
        #expect(try await refusal(setting, subject: "2") { $0.objectID = "joe" }?.contains("otherPerson") == true)
        try await setting.put { $0.clientID = "new registration" }
        #expect(try await refusal(setting, subject: "3") { $0.objectID = "jane" } == nil)
        #expect(try await refusal(setting, subject: "4") { $0.objectID = "joe" }?.contains("otherPerson") == true)
    }

    @Test("A provider logs in only to accounts of its carrier and domains, each linked to its first identity")
    func whose() async throws {
        let setting = try await Setting()
        try await LogInTests.account(
            setting.fixture,
            LogInTests.mail("root@verizon.example"),
            role: .systemAdministrator
        )
        let state = try await setting.state()
        func outcome(_ mail: String, _ subject: String) async throws -> ProviderRefusal? {
            let name = ProviderName(issuer: Self.issuer, subject: subject)
            setting.provider.identity.withLock {
                $0 = ProvidedIdentity(name: name, mail: LogInTests.mail(mail), verification: .verified)
            }
            guard case .failure(let refusal) = try await setting.logIn(state) else { return nil }
            return refusal
        }
        let root = LogInTests.mail("root@verizon.example")
        #expect(try await outcome("root@verizon.example", "2") == .noAccount(root, RegistryFixture.verizon))
        let joe = LogInTests.mail("joe@verizon.example")
        #expect(try await outcome("joe@verizon.example", "3") == .noAccount(joe, RegistryFixture.verizon))
        guard case .problem = try await outcome("jane@other.example", "1") else { throw Unexpected() }
        #expect(try await outcome(LogInTests.jane.text, "1") == nil)
        #expect(try await outcome(LogInTests.jane.text, "4") == .otherPerson(LogInTests.jane))
        let forget = RegistryFixture.request("forget", setting.fixture.administrator)
        let accounts = setting.fixture.registry.accounts
        _ = try await accounts.forgetIdentity(of: LogInTests.jane, forget)
        #expect(try await outcome(LogInTests.jane.text, "4") == nil)
    }

    @Test("Removing a provider ends its sessions and the program sessions they authorized, but not password sessions")
    func end() async throws {
        let setting = try await Setting()
        let sessions = setting.fixture.registry.sessions
        let password = try await LogInTests.token(setting.fixture)
        let opened = try await setting.logIn(try await setting.state()).get()
        // RFC 7636, appendix B.
        let request = RegistryFixture.request("allow", opened.caller)
        let code = try await sessions.allowProgram(
            challenge: "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM",
            request,
            in: opened.session.record.id,
            from: Self.origin
        )
        let verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
        let program = try await sessions.logIn(code: code.text, verifier: verifier, from: Self.origin)
        let tokens = [opened.token.text[...], program.token.text[...]]
        for token in tokens { #expect(try await sessions.authentication(by: token).caller.account == LogInTests.jane) }
        let remove = RegistryFixture.request("remove", setting.fixture.administrator)
        let providers = setting.fixture.registry.identityProviders
        _ = try await providers.remove(RegistryFixture.verizon, remove)
        for token in tokens {
            await #expect(throws: AuthenticationError.revoked) { try await sessions.authentication(by: token) }
        }
        #expect(try await sessions.authentication(by: password).caller.account == LogInTests.jane)
    }

    @Test("A required provider disables passwords, and only a user who logged in through it can require it")
    func required() async throws {
        let setting = try await Setting()
        let mary = LogInTests.mail("mary@verizon.example")
        try await LogInTests.account(setting.fixture, mary, role: .ocnManager)
        let manager = Caller(role: .ocnManager, ocn: RegistryFixture.verizon, actor: mary.text, account: mary)
        let early = await failure { try await setting.put(by: manager) { $0.isRequired = true } }
        guard case .rejected(.field(let error)) = early else { throw Unexpected() }
        #expect(error.field == "required")
        let name = ProviderName(issuer: Self.issuer, subject: "5")
        setting.provider.identity.withLock { $0 = ProvidedIdentity(name: name, mail: mary, verification: .verified) }
        _ = try await setting.logIn(try await setting.state()).get()
        try await setting.put(by: manager) { $0.isRequired = true }
        #expect(await failure { try await LogInTests.logIn(setting.fixture) } == .rejected(.identityProviderNeeded))
        #expect(
            await failure { try await LogInTests.logIn(setting.fixture, .account(LogInTests.jane), "wrong") }
                == .rejected(.wrongCredentials)
        )
        try await setting.put { $0.isRequired = false }
        _ = try await LogInTests.token(setting.fixture)
    }

    @Test("An email domain belongs to only one carrier")
    func oneOwner() async throws {
        let setting = try await Setting()
        let failure = await failure {
            try await setting.put(RegistryFixture.telnyx) { $0.mailDomains = ["Verizon.example"] }
        }
        guard case .rejected(.field(let error)) = failure else { throw Unexpected() }
        #expect(error.field == "mailDomains" && error.rule.contains("Verizon New York, Inc. (9104)"))
    }

    @Test("Intermediate login tokens are not sessions")
    func steps() async throws {
        let setting = try await Setting()
        let opened = try await setting.logIn(try await setting.state()).get()
        let sessions = setting.fixture.registry.sessions
        let request = RegistryFixture.request("allow", opened.caller)
        let challenge = String(repeating: "x", count: 43)
        _ = try await sessions.allowProgram(challenge: challenge, request, in: nil, from: Self.origin)
        let list = try sessions.list(of: opened.caller)
        #expect(list.map(\.record.id) == [opened.session.record.id])
    }
}
