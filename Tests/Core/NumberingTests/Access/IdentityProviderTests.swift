import Numbering
import Testing

@Suite("Identity providers of carriers")
struct IdentityProviderTests {
    private static let manager = Caller(role: .ocnManager, ocn: Fixture.verizon, actor: "jane@a.example")

    private func put(
        over current: IdentityProviderRecord? = nil,
        by caller: Caller = Fixture.administrator,
        _ change: (inout IdentityProviderEdit) -> Void
    ) -> Decision<IdentityProviderRecord> {
        var edit = IdentityProviderEdit()
        change(&edit)
        let context = Fixture.context("change", caller)
        return PutIdentityProvider(context: context, ocn: Fixture.verizon, edit: edit)
            .decide(current: current, version: current == nil ? 0 : 1)
    }

    private func written(_ decision: Decision<IdentityProviderRecord>) throws -> IdentityProviderRecord {
        guard case .write(var record) = decision else {
            Issue.record("\(decision)")
            throw Unwritten()
        }
        // Pretend that the creation was long ago.
        record.requests = RequestRing()
        return record
    }

    private struct Unwritten: Error {}

    private func complete() throws -> IdentityProviderRecord {
        try written(
            put { edit in
                edit.issuer = "https://login.a.example"
                edit.clientID = "registry"
                edit.clientSecret = [1]
                edit.mailDomains = ["B.example", "a.example", "a.example"]
            }
        )
    }

    @Test("A provider handles addresses in its carrier's domains, and can be the only login method")
    func serving() throws {
        var record = try complete()
        #expect(record.mailDomains == ["a.example", "b.example"])
        #expect(
            record.serves("jane@a.example") && !record.serves("jane@sub.a.example") && !record.serves("a@c.example")
        )
        #expect(!record.isRequired(of: "jane@a.example"))
        record = try written(put(over: record) { $0.isRequired = true })
        #expect(record.isRequired(of: "jane@a.example") && !record.isRequired(of: "jane@c.example"))
        record = try written(put(over: record) { $0.mailDomains = [] })
        #expect(!record.isRequired && !record.serves("jane@a.example"))
    }

    @Test("An OCN manager can set the provider but cannot claim an email domain")
    func domains() throws {
        let record = try written(
            put(by: Self.manager) { edit in
                edit.issuer = "https://login.a.example"
                edit.clientID = "registry"
            }
        )
        #expect(record.issuer != nil && !record.serves("jane@a.example"))
        let denial = Refusal.denied(.roleNotPermitted(.ocnManager, .assignMailDomains))
        #expect(put(over: record, by: Self.manager) { $0.mailDomains = ["c.example"] } == .refuse(denial))
        let other = Caller(role: .ocnManager, ocn: Fixture.telnyx, actor: "joe@c.example")
        #expect(put(over: record, by: other) { $0.isRequired = false } == .refuse(.denied(.otherOCN)))
        #expect(put(by: Fixture.carrier()) { $0.isRequired = false } != .write(record))
    }

    @Test("Changing or removing the issuer ends its sessions, and a new issuer does not inherit the secret")
    func change() throws {
        let record = try complete()
        let same = try written(put(over: record) { $0.clientSecret = [2] })
        #expect(same.generation == record.generation && same.clientSecret == [2])
        let other = try written(put(over: record) { $0.issuer = "https://other.example" })
        #expect(other.generation > record.generation && other.clientSecret == nil)
        let none = try written(put(over: record) { $0.isRemoval = true })
        #expect(none.generation > record.generation && none.issuer == nil && none.clientSecret == nil)
        #expect(none.mailDomains == record.mailDomains)
        #expect(put(over: none) { $0.isRemoval = true } == .refuse(.notFound))
    }

    @Test("Invalid settings are rejected with the field name")
    func fields() throws {
        let record = try complete()
        let changes: [(String, (inout IdentityProviderEdit) -> Void)] = [
            ("issuer", { $0.issuer = "login.a.example" }), ("issuer", { $0.issuer = "https://login.a.example?x=1" }),
            ("issuer", { $0.issuer = "https://Login.a.example" }), ("clientID", { $0.clientID = "" }),
            ("clientID", { $0.clientID = "a\u{0}b" }), ("mailDomains", { $0.mailDomains = ["example"] }),
            ("mailDomains", { $0.mailDomains = ["a b.example"] }),
            ("mailDomains", { $0.mailDomains = (0..<21).map { "a\($0).example" } }),
        ]
        for (field, change) in changes {
            guard case .refuse(.field(let error)) = put(over: record, change) else {
                Issue.record("\(field) is taken")
                continue
            }
            #expect(error.field == field)
        }
        guard case .refuse(.field(let error)) = put({ $0.isRequired = true }) else { throw Unwritten() }
        #expect(error.field == "required")
    }

    @Test("An account stays linked to its first identity until it is unlinked or the provider changes")
    func binding() throws {
        var account = AccountRecord(
            mail: "jane@a.example",
            name: "Jane",
            role: .carrier,
            ocn: Fixture.verizon,
            createdAt: Fixture.noon,
            provenance: Fixture.provenance()
        )
        func bind(_ issuer: String, _ subject: String) -> Decision<AccountRecord> {
            let name = ProviderName(issuer: issuer, subject: subject)
            let id: RequestID = subject == "1" ? "one" : "two"
            return BindIdentity(
                context: Fixture.context(id, account.caller),
                identity: ProvidedIdentity(name: name, mail: account.mail, verification: .verified)
            )
            .decide(current: account, version: 1)
        }
        guard case .write(let bound) = bind("a", "1") else { throw Unwritten() }
        #expect(bound.isVerified && bound.providerName?.subject == "1")
        account = bound
        #expect(bind("a", "2") == .refuse(.wrongCredentials))
        guard case .write = bind("b", "2") else { throw Unwritten() }
        let own = ForgetIdentity(context: Fixture.context("own", account.caller)).decide(current: account, version: 2)
        #expect(own != .write(account))
        let forget = ForgetIdentity(context: Fixture.context("forget", Self.manager))
        guard case .write(let free) = forget.decide(current: account, version: 2) else { throw Unwritten() }
        #expect(free.providerName == nil && free.sessionGeneration > account.sessionGeneration)
        account = free
        guard case .write = bind("a", "2") else { throw Unwritten() }
    }
}
