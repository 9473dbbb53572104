import Numbering
import Paxos
import Registry
import Replication
import Wire

/// A clerk of Verizon with every personal value set, and the records that name it. `PrivateRecords`' number gets a
/// subscriber's values too. Every text among them has `PrivateRecords.word`.
package struct PersonalRecords {
    package static let mail: MailAddress = SharedCluster.mail("\(PrivateRecords.word)@clerk.example")

    /// The account's register, once it has moved.
    package let account: RegisterKey = RegisterKeys.key(mail.pseudonym)
    package let session: RegisterKey
    package let apiKey: RegisterKey
    package let blockRequest: RegisterKey

    package init(beside others: PrivateRecords, of fixture: RegistryFixture) async throws {
        let (registry, word, mail, now) = (fixture.registry, PrivateRecords.word, Self.mail, fixture.clock.now)
        let secret = Array(word.utf8)
        let code = OneTimeCode(purpose: .contact, hash: secret, expiresAt: now.adding(days: 1))
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = (word, .carrier, RegistryFixture.verizon)
        let clerk = try await registry.accounts.make(
            mail,
            draft,
            RegistryFixture.request("clerk", fixture.administrator)
        )
        .record.caller
        let provenance = Provenance(
            time: now,
            actor: mail.text,
            role: .carrier,
            node: 1,
            operation: .logIn,
            requestID: registry.records.identifiers.requestID()
        )
        try await Self.change(RegisterKeys.key(mail), at: registry) { (account: inout AccountRecord) in
            (account.password, account.recoveryCode, account.accessCode) = (secret, secret, code)
            account.passkeys = [Passkey(id: [1], publicKey: [2], domain: "a.example", name: word, createdAt: now)]
            account.providerName = ProviderName(issuer: "https://login.example.net", subject: word)
        }
        try await Self.change(others.number, at: registry) { (number: inout NumberRecord) in
            (number.location, number.locationZIP, number.password, number.accessCode) = (word, word, secret, code)
            let contact = ContactAddress.mail(SharedCluster.mail("\(word)@subscriber.example"))
            number.contacts = SubscriberContacts(
                mail: SubscriberContact(address: contact, verifiedAt: now),
                claim: ContactClaim(address: contact, code: code),
                former: contact
            )
        }
        try await Self.change(others.hook, at: registry) { (hook: inout HookRecord) in hook.madeBy = mail.text }

        let key = APIKeyDraft(name: word, role: .carrier, ocn: RegistryFixture.verizon)
        let made = try await registry.apiKeys.make(key, RegistryFixture.request("key", clerk)).key.record.id
        guard let area = AreaCode("\(home.code)-212") else { throw FixtureError() }
        let wish = BlockRequestDraft(areaCode: area, purpose: "Growth")
        let asked = try await registry.blockRequests.ask(wish, for: nil, RegistryFixture.request("blocks", clerk))
            .record.id
        guard let apiKey = RegisterKeys.key(apiKey: made) else { throw FixtureError() }
        (self.apiKey, blockRequest) = (apiKey, RegisterKeys.key(asked))

        var opened = SessionRecord(
            id: registry.records.identifiers.recordID(at: now),
            holder: .account(mail),
            tokenHash: [1],
            generation: 0,
            createdAt: now,
            lastUsedAt: now,
            expiresAt: now.adding(days: 1),
            provenance: provenance
        )
        (opened.client, opened.network) = (word, word)
        session = RegisterKeys.key(session: opened.id)
        let content = RecordCodec.encode(opened)
        _ = await registry.records.registers.propose(session, Change(remembered: nil) { _ in content }, timeout: .zero)
    }

    private static func change<Record: WireRecord>(
        _ key: RegisterKey,
        at registry: Registry,
        _ edit: @escaping @Sendable (inout Record) -> Void
    ) async throws {
        let change = Change(remembered: nil) { base in
            guard var record = try? Record(decoding: base?.content ?? []) else { return nil }
            edit(&record)
            return RecordCodec.encode(record, over: base?.content)
        }
        guard case .chosen = await registry.records.registers.propose(key, change, timeout: .zero) else {
            throw FixtureError()
        }
    }
}
