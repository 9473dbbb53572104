import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// The small in-memory tables: a few hundred area codes, and a few thousand OCNs, API keys, open sessions,
/// webhooks and identity providers. The accounts and the blocks have tables of their own.
///
/// Every command needs these tables, so the tables are not read from the store each time. The tables track what this
/// node knows to be chosen and can be briefly stale, like any local read.
public final class ReferenceData: Sendable {
    /// The first letters of the record keys for the kinds of records in these tables.
    static let kinds: Set<Character> = RegisterKind.letters(where: \.isInTables)

    public let policy: PolicyInForce
    package let accounts = AccountTable()
    let blocks = BlockDirectory()
    let fields = FieldCatalogs()
    let companies = CompanyTables()
    let defaultLRNUsers = LRNUsers()
    private let tables: Mutex<Tables>
    private let loaded: Atomic<Bool> = Atomic(false)
    private let loadedForCalls: Atomic<Bool> = Atomic(false)

    private struct Tables {
        var areaCodes: [AreaCode: Versioned<AreaCodeRecord>] = [:]
        var ocns: [OCN: Versioned<OCNRecord>] = [:]
        /// Each carrier's certificates, keyed by fingerprint.
        var certificates: [OCN: [[UInt8]: Versioned<CarrierCertificate>]] = [:]
        var apiKeys: [String: KnownAPIKey] = [:]
        var hooks: [String: Versioned<HookRecord>] = [:]
        var identityProviders: [OCN: Versioned<IdentityProviderRecord>] = [:]
        var sessions: [Identifier: Versioned<SessionRecord>] = [:]
        /// The session count at which expired sessions are next pruned.
        var sessionLimit = 1_024
    }

    /// An API key together with the `Caller` that it represents, so that the `Caller` is built only once.
    final class KnownAPIKey: Sendable {
        let key: Versioned<APIKeyRecord>
        let caller: Caller

        init(_ key: Versioned<APIKeyRecord>) { (self.key, caller) = (key, key.record.caller) }
    }

    /// Creates empty tables. `policy` applies until the cluster's record is found.
    init(policy: ClusterPolicy) {
        self.policy = PolicyInForce(policy)
        tables = Mutex(Tables())
    }

    // MARK: - Area codes

    package func areaCode(_ areaCode: AreaCode) -> Versioned<AreaCodeRecord>? {
        tables.withLock { $0.areaCodes[areaCode] }
    }

    /// Returns a number's area code, or `nil` if the area code has no record.
    package func areaCode(of number: TelephoneNumber) -> AreaCodeRecord? {
        let codes = number.possibleAreaCodes
        return tables.withLock { tables in
            for code in codes { if let found = tables.areaCodes[code] { return found.record } }
            return nil
        }
    }

    /// Returns the aging periods that a number's plan or else its area code sets.
    func aging(of number: TelephoneNumber) -> AgingPolicy? {
        policy.plan(of: number)?.aging ?? areaCode(of: number)?.agingPolicy
    }

    /// All area codes, ascending.
    package var areaCodes: [Versioned<AreaCodeRecord>] {
        let all = tables.withLock { Array($0.areaCodes.values) }
        return all.sorted { $0.record.areaCode < $1.record.areaCode }
    }

    // MARK: - OCNs

    package func ocn(_ ocn: OCN) -> Versioned<OCNRecord>? {
        tables.withLock { $0.ocns[ocn] }
    }

    /// Returns the company's name (field `assignee`), or `nil` if the OCN has no record.
    public func company(of ocn: OCN) -> String? {
        tables.withLock { tables in tables.ocns.index(forKey: ocn).map { tables.ocns.values[$0].record.company } }
    }

    /// All OCNs, ascending.
    package var ocns: [Versioned<OCNRecord>] {
        let all = tables.withLock { Array($0.ocns.values) }
        return all.sorted { $0.record.ocn < $1.record.ocn }
    }

    /// Whether an OCN or an area code is in two-phase deactivation.
    func isDeactivating(_ key: RegisterKey) -> Bool {
        switch RegisterKeys.kind(of: key) {
        case .areaCode: RegisterKeys.areaCode(key).flatMap(areaCode)?.record.deactivation != nil
        case .ocn: RegisterKeys.ocn(key).flatMap(ocn)?.record.deactivation != nil
        default: false
        }
    }

    // MARK: - Certificates of carriers

    /// Returns a carrier's certificates, including removed ones, with the latest expiration first.
    func certificates(of ocn: OCN) -> [Versioned<CarrierCertificate>] {
        let all = tables.withLock { Array($0.certificates[ocn, default: [:]].values) }
        return all.sorted { one, other in
            let (one, other) = (one.record.certificate, other.record.certificate)
            guard one.notAfter == other.notAfter else { return one.notAfter > other.notAfter }
            return one.fingerprint.lexicographicallyPrecedes(other.fingerprint)
        }
    }

    /// Returns the carrier's certificate with the latest expiration, even if expired, or `nil` if it has none.
    public func lastCertificate(of ocn: OCN) -> NumberCertificate? {
        certificates(of: ocn).first { $0.record.removedAt == nil }?.record.certificate
    }

    /// All carriers' certificates, including removed ones, in no particular order.
    var certificates: [Versioned<CarrierCertificate>] {
        tables.withLock { $0.certificates.values.flatMap(\.values) }
    }

    // MARK: - API keys

    package func apiKey(_ id: String) -> Versioned<APIKeyRecord>? {
        tables.withLock { $0.apiKeys[id]?.key }
    }

    /// All API keys, including revoked ones, sorted by ID.
    package var apiKeys: [Versioned<APIKeyRecord>] {
        let all = tables.withLock { $0.apiKeys.values.map(\.key) }
        return all.sorted { $0.record.id < $1.record.id }
    }

    /// Returns how an API key ends, or `nil` if this node does not have the key.
    func end(ofAPIKey id: String) -> APIKeyEnd? {
        tables.withLock { tables in
            guard let index = tables.apiKeys.index(forKey: id) else { return nil }
            return tables.apiKeys.values[index].key.record.end
        }
    }

    func knownAPIKey(_ id: String) -> KnownAPIKey? {
        tables.withLock { $0.apiKeys[id] }
    }

    // MARK: - Webhooks

    func hook(_ id: String) -> Versioned<HookRecord>? {
        tables.withLock { $0.hooks[id] }
    }

    /// All webhooks, including removed ones, sorted by ID.
    var hooks: [Versioned<HookRecord>] {
        let all = tables.withLock { Array($0.hooks.values) }
        return all.sorted { $0.record.id < $1.record.id }
    }

    // MARK: - Identity providers

    func identityProvider(of ocn: OCN) -> Versioned<IdentityProviderRecord>? {
        tables.withLock { $0.identityProviders[ocn] }
    }

    /// Whether any carrier has an identity provider with an email domain.
    var hasIdentityProviders: Bool {
        tables.withLock { tables in
            tables.identityProviders.values.contains { $0.record.issuer != nil && !$0.record.mailDomains.isEmpty }
        }
    }

    /// All identity provider records by OCN, including those with only an email domain.
    var identityProviders: [Versioned<IdentityProviderRecord>] {
        let all = tables.withLock { Array($0.identityProviders.values) }
        return all.sorted { $0.record.ocn < $1.record.ocn }
    }

    // MARK: - Accounts and sessions

    package func account(_ mail: MailAddress) -> Versioned<AccountRecord>? {
        accounts[mail]
    }

    /// Returns a session, whether or not it has ended. An ended session may already have been pruned.
    func session(_ id: Identifier) -> Versioned<SessionRecord>? {
        tables.withLock { $0.sessions[id] }
    }

    /// Returns the sessions of some holders, sorted by login time.
    func sessions(of isWanted: (SessionHolder) -> Bool) -> [Versioned<SessionRecord>] {
        let all = tables.withLock { $0.sessions }.values.filter { isWanted($0.record.holder) }
        return all.sorted { ($0.record.createdAt, $0.record.id.low) < ($1.record.createdAt, $1.record.id.low) }
    }

    // MARK: - Keeping up

    /// Whether the tables contain everything that was in the store at startup, and the index is whole.
    public var isLoaded: Bool { loaded.load(ordering: .acquiring) }

    /// Whether the node has what a route lookup needs, which reads no index.
    package var isLoadedForCalls: Bool { loadedForCalls.load(ordering: .acquiring) }

    func markLoadedForCalls() { loadedForCalls.store(true, ordering: .releasing) }

    func markLoaded() {
        markLoadedForCalls()
        loaded.store(true, ordering: .releasing)
    }

    /// Applies a chosen version unless a newer one is present. Unreadable versions are ignored.
    func note(_ key: RegisterKey, _ version: Version) {
        guard let kind = RegisterKeys.kind(of: key) else { return }
        if kind == .account, AccountTable.isImpostor(version.content) { return }
        if kind.declaration.isInTables {
            kind.declaration.type.init(content: version.content)?.enter(self, version: version.number)
        } else if kind == .block, let block = try? RecordCodec.decodeBlockListing(version.content) {
            blocks.note(block, version: version.number)
        }
    }

    func note(_ record: AreaCodeRecord, _ version: UInt64) {
        tables.withLock { _ = $0.areaCodes[record.areaCode].keep(record, version) }
    }

    func note(_ record: OCNRecord, _ version: UInt64) {
        tables.withLock { tables in
            let former = tables.ocns[record.ocn]?.record
            guard tables.ocns[record.ocn].keep(record, version) else { return }
            defaultLRNUsers.replace(former?.lrnUses ?? [], with: record.lrnUses)
        }
    }

    func note(_ record: CarrierCertificate, _ version: UInt64) {
        let fingerprint = record.certificate.fingerprint
        tables.withLock { _ = $0.certificates[record.ocn, default: [:]][fingerprint].keep(record, version) }
    }

    func note(_ record: SessionRecord, _ version: UInt64) {
        tables.withLock { tables in
            guard tables.sessions[record.id].keep(record, version), tables.sessions.count > tables.sessionLimit
            else { return }
            let now = record.updatedAt
            tables.sessions = tables.sessions.filter { now < $0.value.record.expiresAt }
            tables.sessionLimit = max(1_024, 2 * tables.sessions.count)
        }
    }

    func note(_ record: HookRecord, _ version: UInt64) {
        tables.withLock { _ = $0.hooks[record.id].keep(record, version) }
    }

    func note(_ record: IdentityProviderRecord, _ version: UInt64) {
        tables.withLock { _ = $0.identityProviders[record.ocn].keep(record, version) }
    }

    func note(_ record: APIKeyRecord, _ version: UInt64) {
        tables.withLock { tables in
            guard tables.apiKeys[record.id]?.key.version ?? 0 < version else { return }
            tables.apiKeys[record.id] = KnownAPIKey(Versioned(record, version: version))
        }
    }
}
