/// Makes, answers or ends a proposal.
///
/// The votes are counted in the same step that stores one, so exactly one answer moves a proposal to `approved`.
package struct ChangeProposal: Sendable {
    package enum Change: Sendable {
        /// Counts as the company's approval if its author could give one. `needsMajority` is `false` for a company that
        /// is alone or returns after a restore, and for what one of two may do by itself.
        case make(id: String, Proposal.Request, needsMajority: Bool)
        case approve
        /// The company that made the proposal cancels it this way.
        case reject
        case finish(failure: String?)
    }

    private let context: CommandContext
    private let change: Change
    private let charter: Charter

    package init(context: CommandContext, change: Change, charter: Charter) {
        self.context = context
        self.change = change
        self.charter = charter
    }

    package func decide(current: Proposal?, version: UInt64) -> Decision<Proposal> {
        var digest = context.digest(of: .changeMembership)
        for word in words { digest.combine(word) }
        var record: Proposal
        do throws(Refusal) { record = try changed(current, digest) } catch { return .refuse(error) }
        if let current, record == current { return .repeated(current) }
        if let mismatch = context.mismatch(with: version) { return .refuse(mismatch) }
        context.sign(
            &record,
            operation: .changeMembership,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }

    private var words: [String] {
        switch change {
        case .make: ["make"]
        case .approve: ["approve"]
        case .reject: ["reject"]
        case .finish: ["finish"]
        }
    }

    private func changed(_ current: Proposal?, _ digest: RequestDigest) throws(Refusal) -> Proposal {
        switch change {
        case .make(let id, let request, let needsMajority):
            guard let current else { return try made(id, request, needsMajority) }
            var (stored, asked) = (current.request.arguments, request.arguments)
            (stored[Proposal.Request.secret], asked[Proposal.Request.secret]) = (nil, nil)
            guard current.request.action == request.action, stored == asked else {
                throw .requestIDReused(.changeMembership)
            }
            return current
        case .approve, .reject:
            try context.require(.changeMembership, on: .common)
            guard let current else { throw .notFound }
            // A late retry must not undo a later answer of the same company.
            switch context.replay(of: .changeMembership, digest: digest, in: current) {
            case .repeated?: return current
            case .refuse(let refusal)?: throw refusal
            case .write?, nil: return try answered(current)
            }
        case .finish(let failure):
            guard var record = current else { throw .notFound }
            if record.state == .approved {
                (record.state, record.failure) = (failure == nil ? .done : .failed, failure)
            }
            return record
        }
    }

    private func ownCompany() throws(Refusal) -> String {
        guard let name = charter.company(of: context.caller), charter[name] != nil else {
            throw .denied(.roleNotPermitted(context.caller.role, .changeMembership))
        }
        return name
    }

    private func made(_ id: String, _ request: Proposal.Request, _ needsMajority: Bool) throws(Refusal) -> Proposal {
        var record = Proposal(
            id: id,
            request: request,
            author: context.caller.actor,
            company: try ownCompany(),
            requestID: context.requestID,
            createdAt: context.now,
            provenance: context.provenance(of: .changeMembership, after: nil)
        )
        if context.denial(of: .changeMembership, resource: .common) == nil { record.approvals = [record.company] }
        if !needsMajority { record.state = .approved }
        return record
    }

    private func answered(_ current: Proposal) throws(Refusal) -> Proposal {
        let company = try ownCompany()
        let isApproval = if case .approve = change { true } else { false }
        let state = current.state(at: context.now)
        guard state == .open else {
            // Of two companies that give the deciding answer at once, the slower one gets what it asked for too.
            let agreeing: [ProposalState] = isApproval ? [.approved, .done, .failed] : [.rejected, .canceled]
            guard agreeing.contains(state) else { throw .proposalClosed(state) }
            return current
        }
        var record = current
        if isApproval {
            record.rejections.removeAll { $0 == company }
            if !record.approvals.contains(company) { record.approvals.append(company) }
        } else {
            record.approvals.removeAll { $0 == company }
            if !record.rejections.contains(company) { record.rejections.append(company) }
        }
        // The answers of companies that have left no longer count.
        let count = { (names: [String]) in names.count { charter[$0] != nil } }
        if !isApproval, company == record.company {
            record.state = .canceled
        } else if count(record.approvals) >= charter.majority {
            record.state = .approved
        } else if charter.companies.count - count(record.rejections) < charter.majority {
            record.state = .rejected
        }
        return record
    }
}
