import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The log of what administrators did")
struct AdministrationLogTests {
    private let fixture: RegistryFixture
    private var registry: Registry { fixture.registry }
    private var request: RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: fixture.administrator)
    }

    init() async throws { fixture = try await RegistryFixture() }

    private func number(_ line: Int) -> TelephoneNumber { RegistryFixture.number("+1212220\(1_000 + line)") }

    private func allocate(_ lines: Range<Int>) async throws {
        for line in lines {
            _ = try await registry.numbers.allocate(number(line), to: RegistryFixture.verizon, changes: .none, request)
        }
    }

    private func rename(_ name: String) async throws {
        _ = try await registry.numbers.update(number(0), changes: NumberChanges(["cnam": name]), request)
    }

    private func acts(for caller: Caller? = nil) async throws -> [LogEntry] {
        var query = LogQuery(limit: 200)
        query.isForAdministrators = true
        return try await registry.log.list(query, caller: caller ?? fixture.administrator).items
    }

    private func names() async throws -> Set<String> {
        let changes = try await acts().flatMap(\.change.changes).filter { $0.field == "cnam" }
        return Set(changes.compactMap(\.old) + changes.compactMap(\.new))
    }

    @Test("It has neither a new number nor a carrier's change, which the whole log has")
    func leftOut() async throws {
        let before = try await acts().count
        try await allocate(0..<1)
        _ = try await registry.numbers.reserve(number(1), for: RegistryFixture.verizon, request)
        _ = try await registry.numbers.suspend(number(0), RegistryFixture.request("own", fixture.verizonCaller))
        #expect(try await acts().count == before)
        let all = try await registry.log.list(LogQuery(limit: 200), caller: fixture.verizonCaller).items
        #expect(all.count { [.number(number(0)), .number(number(1))].contains($0.subject) } == 3)
    }

    @Test("A carrier's plain staff see that its single sign-on was changed, but not its settings")
    func signOn() async throws {
        var provider = IdentityProviderDraft()
        (provider.issuer, provider.clientID, provider.clientSecret) = ("https://login.example.net", "client", "secret")
        _ = try await registry.identityProviders.put(RegistryFixture.verizon, provider, request)
        func values(_ caller: Caller) async throws -> [String] {
            let subject = LogEntry.Subject.other(.identityProvider, RegistryFixture.verizon.description)
            return try #require(try await acts(for: caller).first { $0.subject == subject }).change.changes.compactMap(
                \.new
            )
        }
        #expect(try await values(fixture.administrator).contains("https://login.example.net"))
        #expect(try await values(fixture.verizonCaller).isEmpty)
    }

    @Test("A carrier sees that an administrator freed its number, and another carrier doesn't")
    func freed() async throws {
        _ = try await registry.numbers.reserve(number(0), for: RegistryFixture.verizon, request)
        _ = try await registry.numbers.release(number(0), request)
        _ = try await registry.numbers.reserve(
            number(0),
            for: nil,
            RegistryFixture.request("next", fixture.telnyxCaller)
        )
        let seen = try await acts(for: fixture.verizonCaller).filter { $0.subject == .number(number(0)) }
        #expect(seen.map(\.change.provenance.operation) == [.releaseNumber])
        _ = try await registry.numbers.reserve(number(1), for: RegistryFixture.verizon, request)
        _ = try await registry.numbers.release(number(1), request)
        #expect(try await !acts(for: fixture.telnyxCaller).contains { $0.subject == .number(number(1)) })
    }

    @Test("A carrier sees the number that an administrator's job freed, and no cursor names another carrier's")
    func freedByJob() async throws {
        for line in 0..<5 {
            let ocn = line == 4 ? RegistryFixture.verizon : RegistryFixture.telnyx
            _ = try await registry.numbers.reserve(number(line), for: ocn, request)
        }
        let job = request.asJob(since: registry.records.now)
        for line in 0..<5 { _ = try await registry.numbers.release(number(line), job) }
        var (query, seen) = (LogQuery(limit: 1), [LogEntry.Subject]())
        query.isForAdministrators = true
        repeat {
            let page = try await registry.log.list(query, caller: fixture.verizonCaller)
            (seen, query.cursor) = (seen + page.items.map(\.subject), page.next)
            #expect((page.next?.count ?? 0) <= 28)
        } while query.cursor != nil
        #expect(seen.filter { $0.parts.kind == "number" } == [.number(number(4))])
    }

    @Test("A carrier's own webhook is in its log with only the host, and in no other carrier's")
    func webhook() async throws {
        let address = try #require(WebAddress("https://hook.verizon.example/private-token"))
        _ = try await registry.hooks.add(
            HookDraft(address: address, ocn: RegistryFixture.verizon),
            RegistryFixture.request("hook", fixture.verizonCaller)
        )
        for (caller, hosts) in [(fixture.verizonCaller, ["hook.verizon.example"]), (fixture.telnyxCaller, [])] {
            let entries = try await registry.log.list(LogQuery(limit: 200), caller: caller).items
            #expect(
                entries.filter { $0.subject.parts.kind == "hook" }.flatMap(\.change.changes).compactMap(\.new) == hosts
            )
        }
    }

    @Test("An account's address is not in the index, and leaves the log when the account is erased")
    func account() async throws {
        func values() async throws -> [String] {
            try await acts().flatMap { [$0.subject.parts.id] + $0.change.changes.compactMap(\.new) }
        }
        let mail = SharedCluster.mail("jane@verizon.example")
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Jane", .carrier, RegistryFixture.verizon)
        _ = try await registry.accounts.make(mail, draft, request)
        #expect(try await values().contains(mail.text))
        let rows = await fixture.registers.scanIndex(prefix: IndexPrefix.logEntry.bytes, after: nil, limit: 1_000)
        #expect(!rows.contains { String(decoding: $0, as: UTF8.self).contains("jane") })
        draft.isDisabled = true
        _ = try await registry.accounts.change(mail, draft, request)
        _ = try await registry.erasures.erase(account: mail, request)
        #expect(try await !values().contains { $0.lowercased().contains("jane") })
    }

    @Test("A carrier's many changes cost a reader nothing, and hide no act")
    func rowsRead() async throws {
        func cost() async throws -> Int {
            let before = fixture.registers.indexRowCount + fixture.registers.lookUpCount
            #expect(try await names() == ["FIRST"])
            return fixture.registers.indexRowCount + fixture.registers.lookUpCount - before
        }
        func suspend(_ lines: Range<Int>) async throws {
            try await allocate(lines)
            for line in lines {
                _ = try await registry.numbers.suspend(
                    number(line),
                    RegistryFixture.request("s\(line)", fixture.verizonCaller)
                )
            }
        }
        try await suspend(0..<10)
        try await rename("FIRST")
        let small = try await cost()
        try await suspend(10..<300)
        #expect(try await cost() == small)
    }

    @Test("An erasure under a hold is named, and what it erased is gone from the log")
    func erasure() async throws {
        try await allocate(0..<1)
        try await rename("JANE")
        _ = try await registry.numbers.release(number(0), request)
        _ = try await registry.numbers.lock(number(0), .legalHold, request)
        #expect(try await names() == ["JANE"])
        var overriding = request
        overriding.overridesHold = true
        _ = try await registry.erasures.erase(number(0), overriding)
        #expect(try await names().isEmpty)
        let authors = try await acts().map(\.change.provenance)
        #expect(authors.contains { $0.source == Provenance.holdOverrideMark })
        #expect(authors.contains { $0.operation == .updateNumber })
    }
}
