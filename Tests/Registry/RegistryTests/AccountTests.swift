import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Accounts, invitations and passwords")
struct AccountTests {
    static let jane = LogInTests.jane

    private static func draft(_ role: Role = .carrier, _ ocn: OCN? = RegistryFixture.verizon) -> AccountDraft {
        var draft = AccountDraft()
        draft.name = "Jane Doe"
        draft.role = role
        draft.ocn = .some(ocn)
        return draft
    }

    private static func manager(_ ocn: OCN = RegistryFixture.verizon) -> Caller {
        Caller(role: .ocnManager, ocn: ocn, actor: "boss", account: LogInTests.mail("boss@a.example"))
    }

    private static func refusal<Value>(_ answer: Answer<Value>) -> Refusal? {
        if case .rejected(let refusal) = answer { refusal } else { nil }
    }

    @Test("An account is created once, can be updated by its managers, and is hidden from other callers")
    func administration() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let make = RegistryFixture.request("make", Self.manager())
        guard case .done(let made, false) = await registry.accounts.make(Self.jane, Self.draft(), make),
            case .done(_, true) = await registry.accounts.make(Self.jane, Self.draft(), make)
        else { throw Unexpected() }
        #expect(made.record.ocn == RegistryFixture.verizon)
        let again = RegistryFixture.request("again", Self.manager())
        #expect(Self.refusal(await registry.accounts.make(Self.jane, Self.draft(), again)) == .addressInUse)
        // Another carrier's manager learns nothing about it.
        let foreign = RegistryFixture.request("foreign", Self.manager(RegistryFixture.telnyx))
        #expect(
            Self.refusal(await registry.accounts.make(Self.jane, Self.draft(.carrier, RegistryFixture.telnyx), foreign))
                == .addressInUse
        )
        #expect(Self.refusal(registry.accounts.show(Self.jane, visibleTo: foreign.caller)) == .notFound)
        var rename = AccountDraft()
        rename.name = "Janet Doe"
        #expect(Self.refusal(await registry.accounts.change(Self.jane, rename, foreign)) == .notFound)
        guard case .done(let renamed, _) = await registry.accounts.change(Self.jane, rename, again) else {
            throw Unexpected()
        }
        #expect(renamed.record.name == "Janet Doe" && renamed.record.role == .carrier)
        let list = try registry.accounts.list(AccountQuery(limit: 9), caller: Self.manager()).done().items
        #expect(list.map(\.record.mail) == [Self.jane])
        var carrier = fixture.verizonCaller
        carrier.scopes = nil
        let denied = Refusal.denied(.roleNotPermitted(.carrier, .manageAccounts))
        // The carrier manages its customers' accounts, and has none.
        let none = try registry.accounts.list(AccountQuery(limit: 9), caller: carrier).done().items
        #expect(none.isEmpty)
        #expect(Self.refusal(registry.accounts.show(Self.jane, visibleTo: carrier)) == .notFound)
        let request = RegistryFixture.request("carrier", carrier)
        #expect(Self.refusal(await registry.accounts.make(Self.jane, Self.draft(), request)) == denied)
        #expect(Self.refusal(await registry.accounts.change(Self.jane, rename, request)) == .notFound)
        #expect(Self.refusal(await registry.accounts.invite(Self.jane, request)) == .notFound)
    }

    @Test("An invitation is sent, and is also shown to the inviter because no provider delivers it here")
    func invitation() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        _ = await registry.accounts.make(
            Self.jane,
            Self.draft(),
            RegistryFixture.request("make", fixture.administrator)
        )
        let request = RegistryFixture.request("invite", fixture.administrator)
        guard case .done(let issued, false) = await registry.accounts.invite(Self.jane, request),
            let code = issued.code,
            case .invitation(_, _, let sent, let expiresAt)? = fixture.outbox.entries.first?.event
        else { throw Unexpected() }
        #expect(code.text == sent && expiresAt == fixture.clock.now.adding(days: 3))
        #expect(fixture.outbox.entries.first?.recipient == .mail(Self.jane, name: "Jane Doe"))
        #expect(code.text.wholeMatch(of: /[0-9A-HJKMNP-TV-Z]{4}-[0-9A-HJKMNP-TV-Z]{4}/) != nil)
        // A retried request neither creates nor shows another code.
        guard case .done(let repeated, true) = await registry.accounts.invite(Self.jane, request) else {
            throw Unexpected()
        }
        #expect(repeated.code == nil && !repeated.isDelivered && fixture.outbox.entries.count == 1)
        // As people type it.
        let typed = code.text.lowercased().replacing("-", with: " ").replacing("0", with: "o")
        let password = LogInTests.password
        guard
            case .done = await registry.accounts.setPassword(
                of: .account(Self.jane),
                code: typed,
                to: password,
                from: RequestOrigin()
            )
        else { throw Unexpected() }
        #expect(registry.records.tables.account(Self.jane)?.record.isVerified == true)
        let once = await registry.accounts.setPassword(
            of: .account(Self.jane),
            code: code.text,
            to: password,
            from: RequestOrigin()
        )
        #expect(Self.refusal(once) == .wrongCode)
        guard case .passwordChanged? = fixture.outbox.entries.first?.event else { throw Unexpected() }
    }

    @Test("P6: five wrong attempts invalidate a code, on any node")
    func wrongCodes() async throws {
        let fixture = try await RegistryFixture()
        _ = await fixture.registry.accounts.make(
            Self.jane,
            Self.draft(),
            RegistryFixture.request("make", fixture.administrator)
        )
        let request = RegistryFixture.request("invite", fixture.administrator)
        guard case .done(let issued, _) = await fixture.registry.accounts.invite(Self.jane, request),
            let code = issued.code
        else { throw Unexpected() }
        for text in ["0000-0000", "", "not a code at all, and long", "ZZZZ-ZZZZ", "7777-7777"] {
            let answer = await fixture.anotherNode().accounts.setPassword(
                of: .account(Self.jane),
                code: text,
                to: LogInTests.password,
                from: RequestOrigin()
            )
            #expect(Self.refusal(answer) == .wrongCode)
        }
        let right = await fixture.registry.accounts.setPassword(
            of: .account(Self.jane),
            code: code.text,
            to: LogInTests.password,
            from: RequestOrigin()
        )
        #expect(Self.refusal(right) == .wrongCode)
    }

    @Test("A reset request looks the same whether or not the account exists, and sends a message only if it does")
    func reset() async throws {
        let fixture = try await RegistryFixture()
        try await LogInTests.account(fixture)
        fixture.clock.advance(seconds: 60)
        let before = fixture.outbox.entries.count
        for (name, sent) in [(Self.jane, 1), (LogInTests.mail("nobody@verizon.example"), 0)] {
            let computations = fixture.hasher.computationCount
            let count = fixture.outbox.entries.count
            guard case .done = await fixture.registry.accounts.requestReset(of: .account(name), from: RequestOrigin())
            else {
                throw Unexpected()
            }
            #expect(fixture.hasher.computationCount == computations + 1)
            #expect(fixture.outbox.entries.count == count + sent)
        }
        // A second code within a minute is not created, and the caller is not told.
        guard case .done = await fixture.registry.accounts.requestReset(of: .account(Self.jane), from: RequestOrigin())
        else {
            throw Unexpected()
        }
        #expect(fixture.outbox.entries.count == before + 1)
        guard case .passwordReset(let code, _)? = fixture.outbox.entries.first?.event else { throw Unexpected() }
        let set = await fixture.registry.accounts.setPassword(
            of: .account(Self.jane),
            code: code,
            to: "quite another password",
            from: RequestOrigin()
        )
        guard case .done = set else { throw Unexpected() }
        guard case .rejected = await LogInTests.logIn(fixture),
            case .done = await LogInTests.logIn(fixture, .account(Self.jane), "quite another password")
        else { throw Unexpected() }
    }

    @Test(
        "A password must be long, plain text, and different from the name",
        arguments: ["", "short", "aaaaaaaaaaaaaaaa", "tab\tulated password", "Jane@Verizon.Example"]
            + [String(repeating: "abcd", count: 51)]
    )
    func passwordRule(password: String) async throws {
        let fixture = try await RegistryFixture()
        let answer = await fixture.registry.accounts.setPassword(
            of: .account(Self.jane),
            code: "0000-0000",
            to: password,
            from: RequestOrigin()
        )
        guard case .field(let error)? = Self.refusal(answer) else { throw Unexpected() }
        #expect(error.field == "password" && error.value.isEmpty)
        #expect(fixture.hasher.computationCount == 0)
    }

    @Test("Changing a password requires the current one, and an API key has none")
    func change() async throws {
        let fixture = try await RegistryFixture()
        try await LogInTests.account(fixture)
        let caller = try await fixture.registry.sessions.authentication(by: try await LogInTests.token(fixture)).caller
        func change(_ present: String, _ caller: Caller) async -> Refusal? {
            Self.refusal(
                await fixture.registry.accounts.changePassword(
                    from: present,
                    to: "quite another password",
                    by: caller,
                    from: RequestOrigin()
                )
            )
        }
        #expect(await change("wrong", caller) == .wrongCredentials)
        #expect(fixture.registry.records.tables.account(Self.jane)?.record.passwordAttempts.failures == 1)
        #expect(await change("wrong", fixture.administrator) == .denied(.outsideScopes(.setPassword)))
        #expect(await change(LogInTests.password, caller) == nil)
    }

    @Test("A subscriber logs in with number and password, sees only that number, and is logged out on its release")
    func subscriber() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let number = RegistryFixture.number("+12122200123")
        _ = await registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("take", fixture.verizonCaller)
        )
        let foreign = RegistryFixture.request("invite", fixture.telnyxCaller)
        #expect(Self.refusal(await registry.accounts.inviteSubscriber(of: number, foreign)) == .denied(.otherOCN))
        let invite = RegistryFixture.request("invite", fixture.verizonCaller)
        guard case .done(let issued, _) = await registry.accounts.inviteSubscriber(of: number, invite),
            let code = issued.code
        else { throw Unexpected() }
        #expect(fixture.outbox.entries.first?.recipient == .telephone(number))
        let set = await registry.accounts.setPassword(
            of: .number(number),
            code: code.text,
            to: LogInTests.password,
            from: RequestOrigin()
        )
        guard case .done = set else { throw Unexpected() }
        let token = try await LogInTests.token(fixture, .number(number))
        for node in [registry, fixture.anotherNode()] {
            let caller = try await node.sessions.authentication(by: token).caller
            #expect(
                caller == Caller(role: .subscriber, ocn: RegistryFixture.verizon, actor: "+12122200123", number: number)
            )
        }
        guard case .done(let history, _) = await registry.numbers.history(of: number, caller: fixture.verizonCaller)
        else {
            throw Unexpected()
        }
        let changes = history.entries.dropFirst().flatMap(\.changes)
        #expect(!changes.isEmpty && changes.allSatisfy { $0.old == nil && $0.new == "changed" })
        _ = await registry.numbers.release(number, RegistryFixture.request("back", fixture.verizonCaller))
        await #expect(throws: AuthenticationError.revoked) { try await registry.sessions.authentication(by: token) }
    }

    @Test("The first account round-trips through its text form, is installed once, and logs in with its password")
    func bootstrap() async throws {
        let fixture = try await RegistryFixture()
        let (password, account) = BootstrapAccount.make(mail: Self.jane, cost: fixture.hasher.cost)
        #expect(password.wholeMatch(of: /(\w{4}-){3}\w{4}/) != nil && !account.description.contains(password))
        let read = try #require(BootstrapAccount(account.description))
        #expect(read == account)
        guard case .done(_, false) = await fixture.registry.accounts.bootstrap(read),
            case .done(_, true) = await fixture.registry.accounts.bootstrap(read),
            case .done(let opened, _) = await LogInTests.logIn(fixture, .account(Self.jane), password)
        else { throw Unexpected() }
        #expect(opened.caller.role == .systemAdministrator)
        #expect(BootstrapAccount("jane@a.example") == nil)
        #expect(BootstrapAccount("jane@a.example $scrypt$ln=99,r=8,p=1$AAAA$AAAA") == nil)
    }

    @Test("Only a system administrator can read the outbox")
    func outbox() async throws {
        let fixture = try await RegistryFixture()
        guard case .done = fixture.registry.messages.outbox(for: fixture.administrator) else { throw Unexpected() }
        var carrier = fixture.verizonCaller
        carrier.scopes = nil
        #expect(
            Self.refusal(fixture.registry.messages.outbox(for: carrier))
                == .denied(.roleNotPermitted(.carrier, .readOutbox))
        )
    }
}
