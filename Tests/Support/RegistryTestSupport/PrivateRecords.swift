import Numbering
import Registry
import Replication
import Wire

/// One record of each kind that has sealed values, with all of them set. They are Verizon's, and its ports go to Telnyx.
package struct PrivateRecords {
    /// Every free text among the values has this word.
    package static let word: String = "Hushed"

    package let number: RegisterKey
    package let customer: RegisterKey
    package let portOrder: RegisterKey
    package let hook: RegisterKey
    package let identityProvider: RegisterKey

    package init(at registry: Registry, of fixture: RegistryFixture) async throws {
        var count = 0
        func request(_ caller: Caller) -> RegistryRequest {
            count += 1
            return RegistryFixture.request("private-\(count)", caller)
        }
        let (word, owner, rival) = (Self.word, fixture.verizonCaller, fixture.telnyxCaller)
        var draft = CustomerDraft()
        (draft.name, draft.reference) = (word + " Inc.", word + "-1")
        draft.contact = OCNRecord.Contact(name: word, mail: word + "@example.net", telephone: nil)
        let id = try await registry.customers.add(draft, request(owner)).record.id
        customer = RegisterKeys.key(id)

        let field = CustomField(name: "deal", kind: .text, handling: FieldHandling(.audited))
        _ = try await registry.records.customFields.change(.add(field), request(fixture.administrator).approved)
        let values = [
            "notes": word, "tags": word.lowercased(), "reference": word, field.key: word, "customer": "\(id)",
        ]
        let changes = try NumberChanges(values, plan: nil, fields: [field])
        let numbers = (1...4).map { RegistryFixture.number("\(home)212220005\($0)") }
        for number in numbers {
            _ = try await registry.numbers.allocate(number, to: nil, changes: changes, request(owner))
        }
        number = RegisterKeys.key(numbers[0])

        let details = try PortDetails(
            name: word,
            accountNumber: word,
            postalCode: word,
            authorizedOn: "2026-01-30",
            documentsURL: "https://files.example/" + word
        )
        for number in numbers[..<2] {
            _ = try await registry.ports.request(of: number, to: nil, pin: nil, details: details, request(rival))
        }
        _ = try await registry.ports.take(.remark(word), onPortOf: numbers[0], request(owner))
        _ = try await registry.ports.take(
            .reject(.accountNumberMismatch),
            onPortOf: numbers[0],
            remarks: word,
            request(owner)
        )
        var terms = PortOrderDraft(numbers: Array(numbers[2...]), dueAt: nil)
        (terms.details, terms.reference, terms.remarks) = (details, word, word)
        guard let order = try await registry.portOrders.place(terms, request(rival)).order?.record.id,
            let address = WebAddress("https://hooks.example/" + word)
        else { throw FixtureError() }
        _ = try await registry.ports.take(.remark(word), onOrder: order, request(rival))
        _ = try await registry.ports.take(
            .reject(.accountNumberMismatch),
            onOrder: order,
            numbers: [numbers[2]],
            remarks: word,
            request(owner)
        )
        portOrder = RegisterKeys.key(portOrder: order)

        let manager = Caller(role: .ocnManager, ocn: RegistryFixture.verizon, actor: "manager")
        let added = try await registry.hooks.add(HookDraft(address: address, ocn: owner.ocn), request(manager))
            .hook.record
        _ = try await registry.hooks.renewSecret(of: added.id, request(manager))
        guard let key = RegisterKeys.key(hook: added.id) else { throw FixtureError() }
        hook = key
        var provider = IdentityProviderDraft()
        (provider.issuer, provider.clientID, provider.clientSecret) = ("https://login.example.net", "client", word)
        provider.mailDomains = ["login.example"]
        _ = try await registry.identityProviders.put(
            RegistryFixture.verizon,
            provider,
            request(fixture.administrator).approved
        )
        identityProvider = RegisterKeys.key(identityProviderOf: RegistryFixture.verizon)
    }
}
