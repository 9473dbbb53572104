import Numbering
import Replication
import Wire

/// The parameters that an identity provider sends back through the browser.
public struct ProviderReturn: Sendable {
    /// The authorization code, or `nil` if the identity provider did not authenticate the user.
    public var code: String?
    public var state: String
    /// The identity provider's error code.
    public var error: String?
    /// The identity provider's explanation of the error.
    public var errorDescription: String?
    /// The issuer of the response, if the identity provider includes it (RFC 9207).
    public var issuer: String?

    public init(code: String?, state: String, error: String?, errorDescription: String? = nil, issuer: String?) {
        self.code = code
        self.state = state
        self.error = error
        self.errorDescription = errorDescription
        self.issuer = issuer
    }
}

/// The reason a login failed after the browser returned from an identity provider.
package enum ProviderRefusal: Error, Hashable, Sendable {
    /// The response does not match a recent request from this browser.
    case outOfDate
    case problem(ProviderProblem)
    /// The carrier has no usable account with this email address.
    case noAccount(MailAddress, OCN)
    /// The account is linked to a different user at the identity provider.
    case otherPerson(MailAddress)
}

/// Single sign-on through a carrier's identity provider.
extension Sessions {
    /// Whether any carrier has an identity provider.
    public var hasProviders: Bool { records.tables.hasIdentityProviders }

    /// Returns the identity provider's login URL for an email address, or `nil` if no identity provider serves that
    /// address.
    package func providerAddress(
        for mail: MailAddress,
        _ trip: ProviderRoundTrip,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> Result<String, ProviderProblem>? {
        try secrets.refuseOften(.logIn, from: origin)
        guard let provider = identityProviders.provider(for: mail) else { return nil }
        if let problem = try await otherCompany(of: provider) { return .failure(problem) }
        let slot = trip.slots(at: records.now)[0]
        switch await identityProviders.logIn(provider, trip, slot: slot) {
        case .failure(let problem): return .failure(problem)
        case .success(var logIn):
            logIn.mail = mail
            return await identityProviders.access.address(for: logIn)
        }
    }

    /// Opens a session for the user that the identity provider authenticated.
    package func logIn(
        by answer: ProviderReturn,
        _ trip: ProviderRoundTrip,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> Result<NewSession, ProviderRefusal> {
        try secrets.refuseOften(.logIn, from: origin)
        guard let ocn = ProviderRoundTrip.ocn(ofState: answer.state),
            let slot = trip.slots(at: records.now).first(where: { trip.state(ocn, $0) == answer.state }),
            let provider = records.tables.identityProvider(of: ocn)?.record, let issuer = provider.issuer
        else { return .failure(.outOfDate) }
        if let problem = try await otherCompany(of: provider) { return .failure(.problem(problem)) }
        let identity: ProvidedIdentity
        switch await self.identity(answer, provider, issuer, trip, slot) {
        case .success(let found): identity = found
        case .failure(let problem): return .failure(.problem(problem))
        }
        return try await open(identity, provider, origin)
    }

    private func otherCompany(of provider: IdentityProviderRecord) async throws(RequestFailure) -> ProviderProblem? {
        try await records.custody().otherCompany(of: provider.ocn).map {
            ProviderProblem("Single sign-on for this carrier works only at the nodes of \($0). Log in there.")
        }
    }

    private func identity(
        _ answer: ProviderReturn,
        _ provider: IdentityProviderRecord,
        _ issuer: String,
        _ trip: ProviderRoundTrip,
        _ slot: UInt64
    ) async -> Result<ProvidedIdentity, ProviderProblem> {
        guard answer.issuer.map({ $0 == issuer }) ?? true else {
            return .failure(ProviderProblem("The response came from a different identity provider."))
        }
        guard let code = answer.code else {
            let sentence =
                answer.error == "access_denied" ? "The provider denied access." : "The provider could not log you in."
            return .failure(ProviderProblem(sentence, error: answer.error, description: answer.errorDescription))
        }
        switch await identityProviders.logIn(provider, trip, slot: slot) {
        case .failure(let problem): return .failure(problem)
        case .success(let logIn): return await identityProviders.access.identity(for: code, logIn)
        }
    }

    /// Opens a session only for an account that belongs to the identity provider's carrier, never for an account of
    /// another carrier or of the registry.
    private func open(
        _ identity: ProvidedIdentity,
        _ provider: IdentityProviderRecord,
        _ origin: RequestOrigin
    ) async throws(RequestFailure) -> Result<NewSession, ProviderRefusal> {
        let key = RegisterKeys.key(identity.mail)
        let entry = try await records.latest(key, as: AccountRecord.self)
        if let problem = provider.problem(with: identity, link: entry?.record.providerName) {
            return .failure(.problem(problem))
        }
        guard let account = entry?.record, account.ocn == provider.ocn, account.admitsLogIn(at: records.now) else {
            return .failure(.noAccount(identity.mail, provider.ocn))
        }
        let bind = BindIdentity(
            context: records.context(records.ownRequest(of: account.caller)),
            identity: identity,
            mayHaveNewClient: provider.generation > 1
        )
        let command = Command(key: key, decide: bind.decide)
        let bound: AccountRecord
        do throws(RequestFailure) {
            bound = try await records.run(command).record
        } catch {
            guard case .wrongCredentials? = error.refusal else { throw error }
            return .failure(.otherPerson(identity.mail))
        }
        let holder = LogInHolder(caller: bound.caller, holder: .account(identity.mail), recipients: [])
        // The provider may be a stale copy. `isBacked` refuses the session on each node that knows a later one.
        let method = LogInMethod.identityProvider(generation: provider.generation)
        return .success(try await openSession(of: bound, holder, from: origin, by: method))
    }

    /// Whether a session opened through an identity provider is still valid. The session becomes invalid when the
    /// carrier replaces or removes the identity provider, or loses the email domain.
    func isBacked(_ session: SessionRecord, _ account: AccountRecord) async -> Bool {
        guard case .identityProvider(let generation) = session.method else { return true }
        guard let ocn = account.ocn else { return false }
        if let known = records.tables.identityProvider(of: ocn)?.record, known.generation >= generation {
            return known.generation == generation && known.serves(account.mail)
        }
        // The local replica does not yet have the record of the identity provider through which the session was opened.
        let key = RegisterKeys.key(identityProviderOf: ocn)
        guard let found = try? await records.latest(key, as: IdentityProviderRecord.self) else { return false }
        records.take(found)
        return found.record.generation == generation && found.record.serves(account.mail)
    }
}
