import Algorithms
import Numbering
import Replication
import Wire

/// API keys, accounts, identity providers and webhooks that are to end together.
struct Credentials: Sendable {
    var keys: [APIKeyRecord] = []
    var accounts: [AccountRecord] = []
    var providers: [IdentityProviderRecord] = []
    var hooks: [HookRecord] = []

    var isEmpty: Bool { keys.isEmpty && accounts.isEmpty && providers.isEmpty && hooks.isEmpty }

    var names: [String] {
        (keys.map(\.caller) + accounts.map(\.caller)).map(\.actor) + providers.map { "identity-provider:\($0.ocn)" }
            + hooks.map { "webhook:\($0.id)" }
    }

    /// One line for each kind. Every company reads a proposal and no erasure finds an address in it, so only a dry run
    /// names the accounts.
    func summary(isDryRun: Bool) -> [Proposal.Difference] {
        let people: String? = isDryRun ? RecordFact.text(accounts.map(\.mail.text)) : "\(accounts.count)"
        let lists: [(String, String?)] = [
            ("API keys that end", RecordFact.text(keys.map(\.id))),
            ("accounts that are disabled", accounts.isEmpty ? nil : people),
            ("identity providers that are removed", RecordFact.text(providers.map(\.ocn.description))),
            ("webhooks that are removed", RecordFact.text(hooks.map(\.id))),
        ]
        return lists.compactMap { name, list in list.map { Proposal.Difference(name, new: $0) } }
    }
}

/// Ends the credentials that a company must not keep.
struct CredentialEnding: Sendable {
    /// A stolen credential can create others until it has ended, so one pass may not be enough.
    private static let passes: Int = 5

    let records: Records
    let apiKeys: APIKeys
    let identityProviders: IdentityProviders
    let hooks: Hooks

    /// Returns what others may have made for the carriers that a company is about to get.
    ///
    /// That is everything, because nobody gets credentials for a carrier while no company lists it. Only the founder
    /// keeps what is from the time when it was alone.
    func inherited(by company: MemberCompany, under charter: Charter) -> Credentials {
        let gained: Set<OCN> = Set(company.carriers).subtracting(charter.owners.keys)
        let start: Timestamp? = company.name == charter.founder ? records.firstJoin(under: charter) : nil
        func isOthers(_ ocn: OCN?, since time: Timestamp) -> Bool {
            ocn.map(gained.contains) == true && start.map { time > $0 } ?? true
        }
        let tables: ReferenceData = records.tables
        return Credentials(
            keys: tables.apiKeys.map(\.record).filter { $0.revokedAt == nil && isOthers($0.ocn, since: $0.createdAt) },
            accounts: gained.sorted().flatMap { tables.accounts.all(in: .everybody($0)) }.map(\.record).filter {
                !$0.hasEnded && isOthers($0.ocn, since: $0.accessCode == nil ? $0.lastHandedOut : $0.updatedAt)
            },
            providers: tables.identityProviders.map(\.record).filter {
                $0.issuer != nil && isOthers($0.ocn, since: $0.updatedAt)
            },
            hooks: tables.hooks.map(\.record).filter { $0.state != .removed && isOthers($0.ocn, since: $0.updatedAt) }
        )
    }

    /// Comes before the charter gives a company its carriers, so that a retry never ends what that company has made.
    func end(inheritedBy company: MemberCompany) async throws(RequestFailure) {
        guard let charter = try await records.charter(),
            company.carriers.contains(where: { charter.company(of: $0) == nil })
        else { return }
        try await end { records.knownCharter.map { inherited(by: company, under: $0) } ?? Credentials() }
    }

    /// Ends what `find` returns, until it finds nothing in what a majority has decided.
    func end(_ find: () -> Credentials) async throws(RequestFailure) {
        guard !records.isDryRun else { return }
        for _ in 0..<Self.passes {
            guard await records.registers.catchUpWithMajority(timeout: records.limits.commandTimeout) else {
                throw records.unreachable
            }
            let found: Credentials = find()
            guard !found.isEmpty else { return }
            try await end(found)
        }
        throw .unavailable(.overloaded)
    }

    /// The node acts in its own name, because the caller may be among those who are shut out.
    private func end(_ found: Credentials) async throws(RequestFailure) {
        let request: RegistryRequest = records.ownRequest.approved
        for part in found.keys.chunks(ofCount: Records.requestsAtOnce) {
            let answers = await part.map(\.id).concurrentMap { id in
                await Answer.of { try await apiKeys.revoke(id, keepingKeys: true, request) }
            }
            for answer in answers {
                if case .failure(.rejected(.revoked)) = answer { continue }
                _ = try answer.get()
            }
        }
        // A node that has stalled here must not end what the owner has set up again meanwhile.
        let context: CommandContext = records.context(request)
        for part in found.accounts.chunks(ofCount: Records.batchSize) {
            let commands = part.map {
                Command(
                    key: RegisterKeys.key($0.mail),
                    decide: EndAccount(context: context, generation: $0.sessionGeneration).decide
                )
            }
            for answer in await records.run(commands) { _ = try answer.get() }
        }
        for provider in found.providers {
            guard
                let latest = try await records.latest(
                    RegisterKeys.key(identityProviderOf: provider.ocn),
                    as: IdentityProviderRecord.self
                ),
                latest.record == provider
            else { continue }
            var unchanged: RegistryRequest = request
            unchanged.expectedVersion = latest.version
            let answer = await Answer.of { try await identityProviders.remove(provider.ocn, unchanged) }
            if case .versionMismatch? = answer.refusal { continue }
            _ = try answer.get()
        }
        for hook in found.hooks { _ = try await hooks.change(hook.id, HookEdit(state: .removed), request) }
    }
}

extension Records {
    /// When a second company got its first API key, whose record is never deleted.
    func firstJoin(under charter: Charter) -> Timestamp {
        tables.apiKeys.map(\.record).filter { ![nil, charter.founder].contains($0.company) }.map(\.createdAt).min()
            ?? .latest
    }
}

extension AccountRecord {
    var lastHandedOut: Timestamp { passwordResetAt ?? createdAt }
}
