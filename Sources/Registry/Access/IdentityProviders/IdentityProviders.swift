import Numbering
import Wire

/// Changes to a carrier's identity provider. Properties that are `nil` are left unchanged.
public struct IdentityProviderDraft: Hashable, Sendable {
    public var issuer: String?
    public var clientID: String?
    /// The client secret. Use `.some(nil)` for a client that has no secret.
    public var clientSecret: String??
    public var mailDomains: [String]?
    public var isRequired: Bool?
    public var acceptsUnverifiedEmail: Bool?

    /// Creates an empty draft.
    public init() {}
}

/// Manages carriers' single sign-on providers (OpenID Connect).
public final class IdentityProviders: Sendable {
    let records: Records
    let access: any IdentityProviderAccess
    private let seal: SecretSeal

    private static let greatestSecretLength = 1_000

    init(records: Records, access: any IdentityProviderAccess) {
        self.records = records
        self.access = access
        seal = SecretSeal(records: records)
    }

    // MARK: - Changing

    package func put(
        _ ocn: OCN,
        _ draft: IdentityProviderDraft,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<IdentityProviderRecord> {
        let request = request.proposing
        try refuse(denial(of: .manageIdentityProvider, ocn, request.caller))
        guard await records.ocn(ocn) != nil else { throw .rejected(.ocnUnknown(ocn)) }
        try refuse(refusal(of: draft, ocn, request.caller))
        var edit = IdentityProviderEdit()
        edit.issuer = draft.issuer
        edit.clientID = draft.clientID
        edit.mailDomains = draft.mailDomains
        edit.isRequired = draft.isRequired
        edit.acceptsUnverifiedEmail = draft.acceptsUnverifiedEmail
        switch draft.clientSecret {
        case .some(let secret?): edit.clientSecret = try await seal.seal(Array(secret.utf8), of: Self.owner(ocn))
        case .some(nil): edit.clientSecret = .some(nil)
        case nil: break
        }
        return try await run(ocn, edit, request)
    }

    /// Removes a carrier's identity provider and ends the sessions that were opened through that provider. The carrier
    /// keeps its email domains.
    package func remove(_ ocn: OCN, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<IdentityProviderRecord>
    {
        var edit = IdentityProviderEdit()
        edit.isRemoval = true
        return try await run(ocn, edit, request)
    }

    @discardableResult
    func run(
        _ ocn: OCN,
        _ edit: IdentityProviderEdit,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<IdentityProviderRecord> {
        let put = PutIdentityProvider(context: records.context(request.proposing), ocn: ocn, edit: edit)
        let command = Command(key: RegisterKeys.key(identityProviderOf: ocn), decide: put.decide)
        let listed = try await records.guardingAccess(
            command,
            by: request.caller,
            carrier: { $0.ocn },
            givesAccess: { $1.issuer != nil }
        )
        return try await records.run(listed, orPropose: .updateIdentityProvider(ocn, edit), request)
    }

    private func refusal(of draft: IdentityProviderDraft, _ ocn: OCN, _ caller: Caller) -> Refusal? {
        if let issuer = draft.issuer, let rule = WebAddress(issuer).flatMap(access.problem) {
            return .field(FieldError(field: "issuer", value: issuer, rule: rule))
        }
        if case .some(let secret?) = draft.clientSecret,
            !(1...Self.greatestSecretLength).contains(secret.utf8.count)
        {
            let rule = "must have 1 to \(Self.greatestSecretLength) characters, or be null if the client has no secret"
            return .field(FieldError(field: "clientSecret", value: "", rule: rule))
        }
        if draft.mailDomains != nil, let denial = denial(of: .assignMailDomains, ocn, caller) { return denial }
        // This check uses only local data, so two carriers can be assigned the same email domain concurrently. The
        // domain's users are then sent to one of the two identity providers, and neither provider can log users in to
        // the other carrier's accounts.
        for domain in draft.mailDomains ?? [] {
            let owner = records.tables.identityProviders.first {
                $0.record.ocn != ocn && $0.record.mailDomains.contains(domain.lowercased())
            }
            guard let owner = owner?.record.ocn else { continue }
            let company = records.tables.company(of: owner).map { "\($0) (\(owner))" } ?? owner.description
            return .field(FieldError(field: "mailDomains", value: domain, rule: "already belongs to \(company)"))
        }
        return draft.isRequired == true ? refusalOfRequiring(draft, ocn, caller) : nil
    }

    /// Refuses to make single sign-on mandatory unless the caller has logged in through the identity provider. Without
    /// this check, the caller could lock out every user, including themselves.
    private func refusalOfRequiring(_ draft: IdentityProviderDraft, _ ocn: OCN, _ caller: Caller) -> Refusal? {
        guard denial(of: .assignMailDomains, ocn, caller) != nil else { return nil }
        // These reads are local, so a concurrent change of issuer can get past the check. It only guards against a
        // mistake, which a system administrator can undo.
        let issuer = draft.issuer ?? records.tables.identityProvider(of: ocn)?.record.issuer
        let known = caller.account.flatMap { records.tables.account($0)?.record.providerName?.issuer }
        guard known == nil || known != issuer else { return nil }
        let rule = "can be set only after you log in through this identity provider, to prevent a lockout"
        return .field(FieldError(field: "required", value: "true", rule: rule))
    }

    private func denial(of operation: Numbering.Operation, _ ocn: OCN, _ caller: Caller) -> Refusal? {
        records.denial(of: operation, caller: caller, resource: .init(ocn: ocn))
    }

    // MARK: - Reading

    /// Returns a carrier's identity provider, or only the carrier's email domains if there is no provider. The caller
    /// must be allowed to manage the identity provider.
    package func show(_ ocn: OCN, visibleTo caller: Caller) throws(RequestFailure) -> Versioned<IdentityProviderRecord>
    {
        try refuse(denial(of: .manageIdentityProvider, ocn, caller))
        guard let entry = records.tables.identityProvider(of: ocn) else { throw .rejected(.notFound) }
        return entry
    }

    package func history(
        of ocn: OCN,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        let key = RegisterKeys.key(identityProviderOf: ocn)
        return try await records.history(at: key, window, caller) { (_: IdentityProviderRecord?) in
            .init(ocn: ocn)
        }
    }

    /// Checks the identity provider's configuration as far as possible without a login. The result is `nil` if no
    /// problem is found.
    ///
    /// `returnAddress` is the same redirect URL that a real login uses.
    package func test(_ ocn: OCN, returnAddress: String, caller: Caller) async throws(RequestFailure)
        -> ProviderProblem?
    {
        let entry = try show(ocn, visibleTo: caller)
        guard entry.record.issuer != nil else { throw .rejected(.notFound) }
        try refuse(records.refusalOfPrivateData(of: ocn))
        guard !entry.record.mailDomains.isEmpty else {
            return ProviderProblem("The carrier has no email domain. Ask a system administrator to assign one.")
        }
        let trip = ProviderRoundTrip(secret: "test", returnAddress: returnAddress)
        return switch await logIn(entry.record, trip, slot: trip.slots(at: records.now)[0]) {
        case .success(let logIn): await access.check(logIn)
        case .failure(let problem): problem
        }
    }

    // MARK: - Login

    /// Returns the identity provider for an email address, or `nil` if no identity provider serves that address.
    func provider(for mail: MailAddress) -> IdentityProviderRecord? {
        records.tables.identityProviders.first { $0.record.serves(mail) }?.record
    }

    /// Whether the caller must log in through the carrier's identity provider.
    func isRequired(of caller: Caller) -> Bool {
        guard let mail = caller.account, let ocn = caller.ocn else { return false }
        return records.tables.identityProvider(of: ocn)?.record.isRequired(of: mail) ?? false
    }

    /// Builds the parameters shared by all steps of one login.
    func logIn(
        _ provider: IdentityProviderRecord,
        _ trip: ProviderRoundTrip,
        slot: UInt64
    ) async -> Result<ProviderLogIn, ProviderProblem> {
        var secret: String?
        if let sealed = provider.clientSecret {
            guard let bytes = await seal.open(sealed, of: Self.owner(provider.ocn)) else {
                return .failure(
                    ProviderProblem(
                        "The client secret cannot be decrypted, as happens after a restore or the loss of a company key. Set the secret again."
                    )
                )
            }
            secret = String(decoding: bytes, as: UTF8.self)
        }
        return .success(
            ProviderLogIn(
                issuer: provider.issuer ?? "",
                clientID: provider.clientID,
                clientSecret: secret,
                returnAddress: trip.returnAddress,
                state: trip.state(provider.ocn, slot),
                nonce: trip.value("nonce", provider.ocn, slot),
                verifier: trip.value("verifier", provider.ocn, slot)
            )
        )
    }

    private static func owner(_ ocn: OCN) -> String { "identity provider \(ocn)" }
}
