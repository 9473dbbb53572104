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

    @Test("An account is created once, can be updated by its managers, and is hidden from other callers")
    func administration() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let make = RegistryFixture.request("make", Self.manager())
        let made = try await registry.accounts.make(Self.jane, Self.draft(), make)
        #expect(!made.isReplay)
        #expect(try await registry.accounts.make(Self.jane, Self.draft(), make).isReplay)
        #expect(made.record.ocn == RegistryFixture.verizon)
        let again = RegistryFixture.request("again", Self.manager())
        #expect(await refusal { try await registry.accounts.make(Self.jane, Self.draft(), again) } == .addressInUse)
        // Another carrier's manager learns nothing about it.
        let foreign = RegistryFixture.request("foreign", Self.manager(RegistryFixture.telnyx))
        #expect(
            await refusal {
                try await registry.accounts.make(Self.jane, Self.draft(.carrier, RegistryFixture.telnyx), foreign)
            }
                == .addressInUse
        )
        #expect(await refusal { try registry.accounts.show(Self.jane, visibleTo: foreign.caller) } == .notFound)
        var rename = AccountDraft()
        rename.name = "Janet Doe"
        #expect(await refusal { try await registry.accounts.change(Self.jane, rename, foreign) } == .notFound)
        let renamed = try await registry.accounts.change(Self.jane, rename, again)
        #expect(renamed.record.name == "Janet Doe" && renamed.record.role == .carrier)
        let list = try registry.accounts.list(AccountQuery(limit: 9), caller: Self.manager()).items
        #expect(list.map(\.record.mail) == [Self.jane])
        var carrier = fixture.verizonCaller
        carrier.scopes = nil
        let denied = Refusal.denied(.roleNotPermitted(.carrier, .manageAccounts))
        // The carrier manages its customers' accounts, and has none.
        let none = try registry.accounts.list(AccountQuery(limit: 9), caller: carrier).items
        #expect(none.isEmpty)
        #expect(await refusal { try registry.accounts.show(Self.jane, visibleTo: carrier) } == .notFound)
        let request = RegistryFixture.request("carrier", carrier)
        #expect(await refusal { try await registry.accounts.make(Self.jane, Self.draft(), request) } == denied)
        #expect(await refusal { try await registry.accounts.change(Self.jane, rename, request) } == .notFound)
        #expect(await refusal { try await registry.accounts.invite(Self.jane, request) } == .notFound)
    }

    @Test("An invitation is sent, and is also shown to the inviter because no provider delivers it here")
    func invitation() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        _ = try await registry.accounts.make(
            Self.jane,
            Self.draft(),
            RegistryFixture.request("make", fixture.administrator)
        )
        let request = RegistryFixture.request("invite", fixture.administrator)
        let issued = try await registry.accounts.invite(Self.jane, request)
        #expect(!issued.isReplay)
        guard let code = issued.code,
            case .invitation(_, _, let sent, let expiresAt)? = fixture.outbox.entries.first?.event
        else { throw Unexpected() }
        #expect(code.text == sent && expiresAt == fixture.clock.now.adding(days: 3))
        #expect(fixture.outbox.entries.first?.recipient == .mail(Self.jane, name: "Jane Doe"))
        #expect(code.text.wholeMatch(of: /[0-9A-HJKMNP-TV-Z]{4}-[0-9A-HJKMNP-TV-Z]{4}/) != nil)
        // A retried request neither creates nor shows another code.
        let repeated = try await registry.accounts.invite(Self.jane, request)
        #expect(repeated.isReplay)
        #expect(repeated.code == nil && !repeated.isDelivered && fixture.outbox.entries.count == 1)
        // As people type it.
        let typed = code.text.lowercased().replacing("-", with: " ").replacing("0", with: "o")
        let password = LogInTests.password
        try await registry.accounts.setPassword(
            of: .account(Self.jane),
            code: typed,
            to: password,
            from: RequestOrigin()
        )
        #expect(registry.records.tables.account(Self.jane)?.record.isVerified == true)
        let once = await refusal {
            try await registry.accounts.setPassword(
                of: .account(Self.jane),
                code: code.text,
                to: password,
                from: RequestOrigin()
            )
        }
        #expect(once == .wrongCode)
        guard case .passwordChanged? = fixture.outbox.entries.first?.event else { throw Unexpected() }
    }

    @Test("P6: five wrong attempts invalidate a code, on any node")
    func wrongCodes() async throws {
        let fixture = try await RegistryFixture()
        _ = try await fixture.registry.accounts.make(
            Self.jane,
            Self.draft(),
            RegistryFixture.request("make", fixture.administrator)
        )
        let request = RegistryFixture.request("invite", fixture.administrator)
        let issued = try await fixture.registry.accounts.invite(Self.jane, request)
        guard let code = issued.code else { throw Unexpected() }
        for text in ["0000-0000", "", "not a code at all, and long", "ZZZZ-ZZZZ", "7777-7777"] {
            let answer = await refusal {
                try await fixture.anotherNode().accounts.setPassword(
                    of: .account(Self.jane),
                    code: text,
                    to: LogInTests.password,
                    from: RequestOrigin()
                )
            }
            #expect(answer == .wrongCode)
        }
        let right = await refusal {
            try await fixture.registry.accounts.setPassword(
                of: .account(Self.jane),
                code: code.text,
                to: LogInTests.password,
                from: RequestOrigin()
            )
        }
        #expect(right == .wrongCode)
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
            try await fixture.registry.accounts.requestReset(of: .account(name), from: RequestOrigin())
            #expect(fixture.hasher.computationCount == computations + 1)
            #expect(fixture.outbox.entries.count == count + sent)
        }
        // A second code within a minute is not created, and the caller is not told.
        try await fixture.registry.accounts.requestReset(of: .account(Self.jane), from: RequestOrigin())
        #expect(fixture.outbox.entries.count == before + 1)
        guard case .passwordReset(let code, _)? = fixture.outbox.entries.first?.event else { throw Unexpected() }
        try await fixture.registry.accounts.setPassword(
            of: .account(Self.jane),
            code: code,
            to: "quite another password",
            from: RequestOrigin()
        )
        #expect(await refusal { try await LogInTests.logIn(fixture) } != nil)
        _ = try await LogInTests.logIn(fixture, .account(Self.jane), "quite another password")
    }

    @Test(
        "A password must be long, plain text, and different from the name",
        arguments: ["", "short", "aaaaaaaaaaaaaaaa", "tab\tulated password", "Jane@Verizon.Example"]
            + [String(repeating: "abcd", count: 51)]
    )
    func passwordRule(password: String) async throws {
        let fixture = try await RegistryFixture()
        let answer = await refusal {
            try await fixture.registry.accounts.setPassword(
                of: .account(Self.jane),
                code: "0000-0000",
                to: password,
                from: RequestOrigin()
            )
        }
        guard case .field(let error)? = answer else { throw Unexpected() }
        #expect(error.field == "password" && error.value.isEmpty)
        #expect(fixture.hasher.computationCount == 0)
    }

    @Test(
        "A common password is refused, and so is one that is made of the login name",
        arguments: ["1234567890", "password123", "P@ssw0rd2024", "1qaz2wsx3edc", "Summer2026!", "Xqzvbrk-2026"]
    )
    func commonPassword(password: String) async throws {
        let fixture = try await RegistryFixture()
        let name: LogInName = .account(try #require(MailAddress("xqzvbrk@verizon.example")))
        let refused: Refusal? = await refusal {
            try await fixture.registry.accounts.setPassword(of: name, code: "", to: password, from: RequestOrigin())
        }
        let rule: String = "must not be common or easy to guess; try several unrelated words"
        #expect(refused == .field(FieldError(field: "password", value: "", rule: rule)))
    }

    @Test("Changing a password requires the current one, and an API key has none")
    func change() async throws {
        let fixture = try await RegistryFixture()
        try await LogInTests.account(fixture)
        let caller = try await fixture.registry.sessions.authentication(by: try await LogInTests.token(fixture)).caller
        func change(_ present: String, _ caller: Caller) async -> Refusal? {
            await refusal {
                try await fixture.registry.accounts.changePassword(
                    from: present,
                    to: "quite another password",
                    by: caller,
                    from: RequestOrigin()
                )
            }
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
        _ = try await registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("take", fixture.verizonCaller)
        )
        let foreign = RegistryFixture.request("invite", fixture.telnyxCaller)
        #expect(
            await refusal { try await registry.accounts.inviteSubscriber(of: number, foreign) } == .denied(.otherOCN)
        )
        let invite = RegistryFixture.request("invite", fixture.verizonCaller)
        let issued = try await registry.accounts.inviteSubscriber(of: number, invite)
        guard let code = issued.code else { throw Unexpected() }
        #expect(fixture.outbox.entries.first?.recipient == .telephone(number))
        try await registry.accounts.setPassword(
            of: .number(number),
            code: code.text,
            to: LogInTests.password,
            from: RequestOrigin()
        )
        let token = try await LogInTests.token(fixture, .number(number))
        for node in [registry, fixture.anotherNode()] {
            let caller = try await node.sessions.authentication(by: token).caller
            #expect(
                caller == Caller(role: .subscriber, ocn: RegistryFixture.verizon, actor: "+12122200123", number: number)
            )
        }
        let history = try await registry.numbers.history(of: number, caller: fixture.verizonCaller)
        let changes = history.entries.dropFirst().flatMap(\.changes)
        #expect(!changes.isEmpty && changes.allSatisfy { $0.old == nil && $0.new == "changed" })
        _ = try await registry.numbers.release(number, RegistryFixture.request("back", fixture.verizonCaller))
        await #expect(throws: AuthenticationError.revoked) { try await registry.sessions.authentication(by: token) }
    }

    @Test("The first account round-trips through its text form, is installed once, and logs in with its password")
    func bootstrap() async throws {
        let fixture = try await RegistryFixture()
        let (password, account) = BootstrapAccount.make(mail: Self.jane, cost: fixture.hasher.cost)
        #expect(password.wholeMatch(of: /(\w{4}-){3}\w{4}/) != nil && !account.description.contains(password))
        let read = try #require(BootstrapAccount(account.description))
        #expect(read == account)
        #expect(try await !fixture.registry.accounts.bootstrap(read).isReplay)
        #expect(try await fixture.registry.accounts.bootstrap(read).isReplay)
        let opened = try await LogInTests.logIn(fixture, .account(Self.jane), password)
        #expect(opened.caller.role == .systemAdministrator)
        #expect(BootstrapAccount("jane@a.example") == nil)
        #expect(BootstrapAccount("jane@a.example $scrypt$ln=99,r=8,p=1$AAAA$AAAA") == nil)
    }

    @Test("Only a system administrator can read the outbox")
    func outbox() async throws {
        let fixture = try await RegistryFixture()
        _ = try fixture.registry.messages.outbox(for: fixture.administrator)
        var carrier = fixture.verizonCaller
        carrier.scopes = nil
        #expect(
            await refusal { try fixture.registry.messages.outbox(for: carrier) }
                == .denied(.roleNotPermitted(.carrier, .readOutbox))
        )
    }
}
