import Crypto
import Numbering
import Replication
import Wire

/// Proposes the changes to members, credentials and the policy that `AuthorizationTable.clearance` puts to a vote. Some
/// of these take several writes, so they are judged beforehand.
extension Records {
    /// Returns a command that the caller may run. If it needs approval, stores `change` as a proposal and throws instead.
    ///
    /// A `nil` change can't be proposed, because it would hand a secret to the caller later. `notes` are added to the
    /// proposal's preview.
    func approved<Record>(
        _ command: Command<Record>,
        or change: ProposedChange?,
        noting notes: [Proposal.Difference] = [],
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Command<Record> {
        // Any other role acts only for its own carrier.
        guard request.caller.role == .systemAdministrator, !request.isApproved, isShared else { return command }
        guard let charter = try await charter(), charter.majority > 1,
            !isOwnRemoval(change, by: request.caller, under: charter)
        else {
            return command.cleared
        }
        let caller = bounded(request.caller)
        guard let boundary = caller.enforcedBoundary else { return command }
        // Keys that the caller's company once created for another company end with their maker or owner.
        let ended = tables.apiKeys.map(\.record).filter { $0.revokedAt == nil && change?.mayEnd($0) == true }
        let endsOthers = ended.contains { caller.isBarred(from: $0.caller) }
        let needsApproval: @Sendable (Record?, Record) -> Bool = {
            endsOthers || AuthorizationTable.clearance(from: $0, to: $1, within: boundary) != .alone
        }
        let current = try await latest(command.key, as: Record.self)
        let decision = Record.guarding(command, at: now).decide(current?.record, current?.version ?? 0)
        // The answer to a dry run, or to a request that changes nothing, would show the record. A retry would show what
        // has happened since, unless `firstResult` goes back to its own version.
        let isHidden = (current?.record as? any AuditedRecord)?.isReadable(by: caller) == false
        if isHidden, case .repeated(_, let first) = decision,
            first == nil || first != current?.version && !(Record.self is any TransferableRecord.Type)
        {
            throw .rejected(.denied(.otherOCN))
        }
        if isHidden, case .write = decision, showsUnwrittenRecords { throw .rejected(.denied(.needsVote)) }
        guard !isDryRun else { return command.cleared }
        guard case .write(let next) = decision, needsApproval(current?.record, next) else {
            // If the record changes meanwhile, the client starts over.
            return command.refusing { needsApproval($0, $1) ? .secretReplaced : nil }
        }
        guard let change else {
            let rule = "belongs to another member company, which must do this itself"
            throw .invalid("account", rule: rule)
        }
        if case .updateIdentityProvider(let ocn, let edit) = change, case .some(.some) = edit.clientSecret,
            let owner = tables.companies.keys?.holder(of: ocn)
        {
            let rule =
                "can't be in a proposal, which every company can read; leave it out, and let \(owner.company) set it"
            throw .invalid("clientSecret", rule: rule)
        }
        var preview = Self.preview(from: current?.record, to: next, isHidden: isHidden) + notes
        if current == nil, let holder = (next as? APIKeyRecord)?.caller, let owner = boundary.otherCompany(of: holder) {
            let warning =
                "\(boundary.company) gets this key, and may be able to read the private data of \(owner) with it."
            preview += self.notes(onPrivateData: warning)
        }
        if let keys = RecordFact.text(ended.map(\.id)) { preview.append(.init("keys that may end with it", new: keys)) }
        throw try await awaitingVote(on: change.pinned(to: next).stored(with: preview), under: charter, request)
    }

    /// Whether this is a dry run whose answer has whole records, unlike that of a preview.
    var showsUnwrittenRecords: Bool { isDryRun && ChangePreview.current == nil }

    /// Stores a proposal, and returns what its request is told.
    func awaitingVote(on asked: Proposal.Request, under charter: Charter, _ request: RegistryRequest)
        async throws(RequestFailure) -> RequestFailure
    {
        let proposal = try await propose(asked, under: charter, request).record
        let state = proposal.state(at: now)
        return .rejected(
            state == .open || state == .approved ? .approvalNeeded(proposal: proposal.id) : .proposalClosed(state)
        )
    }

    /// Returns what changes, and whose credential it is. Every company reads it, so a record that `isHidden` from the author
    /// keeps its name and its old values to itself.
    static func preview<Record>(from old: Record?, to new: Record, isHidden: Bool = false) -> [Proposal.Difference] {
        guard let new = new as? any AuditedRecord else { return [] }
        var changes = Self.changes(from: old.flatMap { $0 as? any AuditedRecord }, to: new)
            .filter { !["verified", "wrongPasswords", "sessionGeneration", "revokedAt"].contains($0.field) }
        // Fifty names would hide what matters.
        if let key = new as? APIKeyRecord, old == nil,
            key.scopes == Numbering.Operation.allCases.filter({ $0.isDefaultScope(of: key.role) })
        {
            changes = changes.map {
                $0.field == "scopes" ? TableChange(field: "scopes", old: nil, new: "the role's default scopes") : $0
            }
        }
        let context = new.auditedFields.filter { field in
            ["name", "role", "ocn", "company"].contains(field.name) && !(new is Charter) && field.value != nil
                && !changes.contains { $0.field == field.name } && !(isHidden && field.name == "name")
        }
        return context.map { .init($0.name, old: $0.value, new: $0.value) }
            + changes.map { .init($0.field, old: isHidden ? nil : $0.old, new: $0.new) }
    }

    /// Runs a command, or stores it as a proposal if it needs approval.
    @discardableResult
    func run<Record>(
        _ command: Command<Record>,
        orPropose change: ProposedChange?,
        noting notes: [Proposal.Difference] = [],
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<Record> {
        try await run(approved(command, or: change, noting: notes, request))
    }

    /// Stores a proposal, whose ID follows from the request so that a retry finds it.
    func propose(
        _ asked: Proposal.Request,
        needsMajority: Bool = true,
        under charter: Charter,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<Proposal> {
        let id = Self.proposalID(asked.action, request)
        guard let key = RegisterKeys.key(proposal: id) else { preconditionFailure("base 32 is letters and digits") }
        // The count is local, so requests at several nodes at once can pass the limit by a few.
        let company = charter.company(of: request.caller)
        let open = tables.companies.proposals.map(\.record).filter {
            $0.company == company && $0.state(at: now) == .open
        }
        let limit = open.count < Proposal.openLimit ? nil : open.map(\.expiresAt).min()
        var context = context(request)
        context.expectedVersion = nil
        let make = ChangeProposal(
            context: context,
            change: .make(id: id, asked, needsMajority: needsMajority),
            charter: charter
        )
        let command = Command(key: key, decide: make.decide).refusing { _, next in
            // The answers need room too.
            guard next.content(over: nil).count > RecordCodec.byteLimit * 7 / 8 else {
                return limit.map { .rateLimited(until: $0) }
            }
            return .field(
                FieldError(field: "change", value: "", rule: "is too large for one proposal; make it in several steps")
            )
        }
        return try await run(command)
    }

    /// How many open proposals the caller's company has yet to answer, as far as this node knows.
    package func unansweredProposals(of caller: Caller) -> Int { proposals(awaiting: caller).count }

    /// Those proposals, starting with the first to expire.
    package func proposals(awaiting caller: Caller) -> [Proposal] {
        guard denial(of: .changeMembership, caller: caller, resource: .common) == nil,
            let company = knownCharter?.company(of: caller)
        else { return [] }
        return tables.companies.proposals.map(\.record).filter {
            $0.state(at: now) == .open && !($0.approvals + $0.rejections).contains(company)
        }.sorted { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) }
    }

    private static func proposalID(_ action: String, _ request: RegistryRequest) -> String {
        let seed = SHA256.hash(data: Array("proposal \(action) \(request.caller.principal) \(request.id)".utf8))
        return Base32.encode(Array(seed).prefix(5))
    }
}
