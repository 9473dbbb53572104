import Numbering
import Replication

/// A new company's node gets nothing before every member's store is sealed.
extension Records {
    /// Says in sentences what an approved admission is waiting for, unless that is its own node.
    package func news(of proposal: Proposal) -> String? {
        guard proposal.state == .approved, case .admit(let join, _)? = try? ProposedChange(proposal.request),
            let charter = knownCharter, charter[join.company.name] == nil
        else { return nil }
        guard needsSealing(charter) else { return nil }
        // Until the company is in the charter, so that nobody takes the admission for ready a moment before it is.
        return obstacle(toSealingBefore: join, under: charter) ?? SealingRound(self).map {
            $0.news ?? "Sealing is done."
        }
            ?? newsBeforeSealing
    }

    /// Returns what the only company must do before its data can be sealed. Among several, one without a key could
    /// otherwise keep every newcomer out.
    func obstacle(toSealingBefore join: JoinRequest, under charter: Charter) -> String? {
        guard charter.companies.count == 1, let only = charter.companies.first?.name, only != join.company.name else {
            return nil
        }
        do {
            _ = try adoption(by: only).keys(in: charter)
            return nil
        } catch {
            return error.sentence + " See `e164 company key --help`."
        }
    }

    /// Only a cluster that 0.5.0 shared can have several companies and no key.
    private func needsSealing(_ charter: Charter) -> Bool { charter.companies.count == 1 || !charter.keys.isEmpty }

    /// Begins the sealing if the request is a new company's, and returns whether its node may be added.
    func isSealed(before join: JoinRequest) async throws(RequestFailure) -> Bool {
        guard let charter = try await charter(), charter[join.company.name] == nil else { return true }
        guard needsSealing(charter) else { return true }
        guard obstacle(toSealingBefore: join, under: charter) == nil, isUpgraded else { return false }
        if tables.companies.stage == .newValues { try await begin(.everything) }
        await adoptCompanyKeys()
        return SealingRound(self)?.isDone == true
    }
}
