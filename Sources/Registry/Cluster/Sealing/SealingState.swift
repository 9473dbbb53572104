import Numbering
import Paxos
import Replication

/// Whether a company's private data is sealed.
package struct SealingState: Sendable {
    package let isSealed: Bool
    /// What the company must attend to, in sentences.
    package let problem: String?
    /// What to say instead while there is more to come.
    fileprivate var outlook: String?

    package var text: String { (outlook ?? (isSealed ? "Sealed." : "Not sealed.")) + (problem.map { " " + $0 } ?? "") }
}

extension Cluster {
    package func sealingState(of company: String, under charter: Charter) -> SealingState {
        let key = charter.keys[company]?.last
        var state: SealingState
        do {
            _ = try records.adoption(by: company).keys(in: charter)
            state = SealingState(isSealed: key != nil, problem: key.flatMap { exposure(of: $0, company) })
        } catch {
            state = SealingState(isSealed: key != nil, problem: error.sentence)
        }
        if charter.companies.count == 1, records.tables.companies.stage == .newValues {
            state.outlook =
                (key == nil ? "Not sealed." : "Only new values are sealed.")
                + " Everything is sealed before another company is admitted."
        } else if key != nil, let news = SealingRound(records)?.news {
            state.outlook = "Earlier data is still being sealed. " + news
        }
        return state
    }

    /// A founder's node that another company replaced was probably run by that company, which may have kept its files.
    private func exposure(of key: CompanyPublicKey, _ company: String) -> String? {
        for next in memberships {
            guard let old = next.previous.first(where: { next.member($0.node) == nil }),
                let new = next.members.first(where: { $0.isVoter && !next.previous.map(\.node).contains($0.node) }),
                let other = new.owner?.company, other != company,
                records.roster.record(of: old)?.file?.companyKeys.contains(key) == true
            else { continue }
            return "Node \(old.node.rawValue) had the key, and \(other) replaced that node. Make a new company key."
        }
        return nil
    }
}
