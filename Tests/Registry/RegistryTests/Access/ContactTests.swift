import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Subscriber contacts")
struct ContactTests {
    let fixture: RegistryFixture
    let number = RegistryFixture.number("+12122200123")
    let mobile = RegistryFixture.number("+19172200188")
    let mail: MailAddress

    init() async throws {
        fixture = try await RegistryFixture()
        mail = try #require(MailAddress("jane@example.net"))
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            request("take", fixture.verizonCaller)
        )
    }

    private func request(_ id: String, _ caller: Caller) -> RegistryRequest { RegistryFixture.request(id, caller) }

    private func set(_ address: ContactAddress, _ id: String, _ caller: Caller? = nil) async throws -> IssuedCode {
        try await fixture.registry.accounts.setContact(
            of: number,
            to: address,
            request(id, caller ?? fixture.verizonCaller),
            from: RequestOrigin()
        )
    }

    private func verify(_ code: String, _ caller: Caller? = nil) async throws -> Versioned<SubscriberContacts> {
        try await fixture.registry.accounts.verifyContact(
            of: number,
            code: code,
            by: caller ?? subscriber,
            from: RequestOrigin()
        )
    }

    private var subscriber: Caller {
        Caller(role: .subscriber, ocn: RegistryFixture.verizon, actor: number.description, number: number)
    }

    /// The code that went out last, and where it went.
    private func lastCode() throws -> (code: String, recipient: MessageRecipient) {
        let entry = try #require(fixture.outbox.entries.first)
        switch entry.event {
        case .accessCode(let code, _), .passwordReset(let code, _): return (code, entry.recipient)
        default: throw Unexpected()
        }
    }

    private func verified(_ address: ContactAddress, _ id: String) async throws {
        fixture.clock.advance(seconds: 61)
        _ = try await set(address, id)
        _ = try await verify(try lastCode().code)
    }

    @Test("A verification code goes only to the contact, never into a response, and entering it verifies the contact")
    func verification() async throws {
        let issued = try await set(.mail(mail), "set")
        #expect(issued.code == nil)
        let (code, recipient) = try lastCode()
        #expect(recipient == .mail(mail, name: ""))
        let before = try await fixture.registry.accounts.contacts(of: number, caller: fixture.verizonCaller)
            .record
        #expect(before.addresses.isEmpty && before.claim?.address == .mail(mail))
        #expect(try await set(.mail(mail), "set").expiresAt == issued.expiresAt)
        #expect(fixture.outbox.entries.count == 1, "the repeated request sends nothing")
        let after = try await verify(code.lowercased().replacing("-", with: " ")).record
        #expect(after.addresses == [.mail(mail)] && after.claim == nil)
    }

    @Test("A code stops working after five wrong attempts on any node, or after ten minutes")
    func wrongCodes() async throws {
        _ = try await set(.mail(mail), "set")
        let code = try lastCode().code
        let other = fixture.anotherNode()
        for index in 0..<5 {
            let node = index.isMultiple(of: 2) ? fixture.registry : other
            let answer = await refusal {
                try await node.accounts.verifyContact(
                    of: number,
                    code: index == 3 ? "no code at all" : "0000-0000",
                    by: subscriber,
                    from: RequestOrigin()
                )
            }
            #expect(answer == .wrongCode)
        }
        #expect(await refusal { try await verify(code) } == .wrongCode)
        fixture.clock.advance(seconds: 61)
        _ = try await set(.sms(mobile), "set-2")
        let second = try lastCode().code
        fixture.clock.advance(seconds: 600)
        #expect(await refusal { try await verify(second) } == .wrongCode)
        let contacts = try await fixture.registry.accounts.contacts(of: number, caller: fixture.verizonCaller)
            .record
        #expect(contacts == .none, "an old claim counts as none")
    }

    @Test("Other callers cannot view, set, verify, or remove a subscriber's contacts")
    func denials() async throws {
        try await verified(.mail(mail), "set")
        fixture.clock.advance(seconds: 61)
        _ = try await set(.sms(mobile), "set-2", fixture.administrator)
        let code = try lastCode().code
        let stranger = Caller(
            role: .subscriber,
            ocn: RegistryFixture.verizon,
            actor: "+12122200199",
            number: RegistryFixture.number("+12122200199")
        )
        for caller in [fixture.telnyxCaller, stranger] {
            #expect(
                await refusal { try await fixture.registry.accounts.contacts(of: number, caller: caller) } == .notHolder
            )
            #expect(await refusal { try await set(.mail(mail), "foreign", caller) } == .notHolder)
        }
        #expect(await refusal { try await verify(code, stranger) } == .notHolder)
        let foreign = await refusal {
            try await fixture.registry.accounts.removeContact(.mail, of: number, request("off", stranger))
        }
        #expect(foreign == .notHolder)
        // This includes the number's own carrier, which could otherwise reset the subscriber's password.
        for var caller in [fixture.verizonCaller, fixture.telnyxCaller] {
            caller.scopes = nil
            #expect(
                await refusal { try await verify(code, caller) } == .denied(.roleNotPermitted(.carrier, .verifyContact))
            )
            let removal = await refusal {
                try await fixture.registry.accounts.removeContact(.mail, of: number, request("off", caller))
            }
            #expect(removal == .denied(.roleNotPermitted(.carrier, .removeContact)))
        }
        var key = fixture.administrator
        key.scopes = [.updateNumber]
        #expect(await refusal { try await set(.mail(mail), "scope", key) } == .denied(.outsideScopes(.setContact)))
        #expect(await refusal { try await verify(code, key) } == .denied(.outsideScopes(.verifyContact)))
        #expect(try await verify(code).record.telephone?.address == .sms(mobile))
    }

    @Test("A password reset code goes to the requested contact or nowhere, and the response is the same")
    func forgotten() async throws {
        let registry = fixture.registry
        let invited = try await registry.accounts.inviteSubscriber(of: number, request("invite", fixture.verizonCaller))
        let first = try #require(invited.code?.text)
        try await registry.accounts.setPassword(
            of: .number(number),
            code: first,
            to: "an earlier password",
            from: RequestOrigin()
        )
        try await verified(.mail(mail), "mail")
        try await verified(.voice(mobile), "mobile")
        let ways: [(ContactKind?, MessageRecipient)] = [
            (.mail, .mail(mail, name: "")), (.telephone, .voice(mobile)), (nil, .telephone(number)),
        ]
        for (kind, recipient) in ways {
            fixture.clock.advance(seconds: 61)
            try await registry.accounts.requestReset(of: .number(number), to: kind, from: RequestOrigin())
            #expect(try lastCode().recipient == recipient)
        }
        let code = try lastCode().code
        let name = LogInName.number(number)
        try await registry.accounts.setPassword(of: name, code: code, to: LogInTests.password, from: RequestOrigin())
        let told = fixture.outbox.entries.filter { $0.event == .passwordChanged }.map(\.recipient)
        #expect(Set(told) == [.telephone(number), .mail(mail, name: ""), .voice(mobile)])

        _ = try await registry.accounts.removeContact(.mail, of: number, request("off", subscriber))
        fixture.clock.advance(seconds: 61)
        let count = fixture.outbox.entries.count
        try await registry.accounts.requestReset(of: name, to: .mail, from: RequestOrigin())
        let nobody = LogInName.number(RegistryFixture.number("+12122200177"))
        try await registry.accounts.requestReset(of: nobody, to: .mail, from: RequestOrigin())
        #expect(fixture.outbox.entries.count == count)
    }

    @Test("One address gets at most ten codes in a burst, however many numbers request them")
    func flooding() async throws {
        var refusals: [Numbering.Refusal] = []
        for index in 0..<11 {
            let number = RegistryFixture.number("+121222003\(10 + index)")
            _ = try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                request("take-\(index)", fixture.verizonCaller)
            )
            let answer = await refusal {
                try await fixture.registry.accounts.setContact(
                    of: number,
                    to: .mail(mail),
                    request("set-\(index)", fixture.verizonCaller),
                    from: RequestOrigin()
                )
            }
            if let answer { refusals.append(answer) }
        }
        #expect(refusals.count == 1 && fixture.outbox.entries.count == 10)
        guard case .rateLimited = refusals.first else { throw Unexpected() }
    }

    @Test("A contact cannot be added if no provider can deliver to it")
    func unreachable() async throws {
        let silent = fixture.registry(on: fixture.registers)
        await silent.start()
        let answer = await refusal {
            try await silent.accounts.setContact(
                of: number,
                to: .mail(mail),
                request("set", fixture.verizonCaller),
                from: RequestOrigin()
            )
        }
        guard case .field(let error) = answer else { throw Unexpected() }
        #expect(error.field == "mail")
    }

    @Test("The history contains neither the code nor the address")
    func history() async throws {
        try await verified(.mail(mail), "set")
        let code = try lastCode().code
        let history = try await fixture.registry.numbers.history(of: number, caller: fixture.verizonCaller)
        let operations = history.entries.map(\.provenance.operation)
        #expect(operations.contains(.setContact) && operations.contains(.verifyContact))
        let text = "\(history)"
        #expect(!text.contains(mail.text) && !text.contains(code) && !text.contains("scrypt"))
    }
}
