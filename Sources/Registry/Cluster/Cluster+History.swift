import Numbering
import Paxos
import Replication
import Wire

/// What one epoch changed, and who asked for it.
package struct MembershipEvent: Sendable {
    package let summary: String
    /// `nil` if a node of an earlier release made the change.
    package let author: Provenance?
    /// The author's company.
    package let company: String?
}

extension Cluster {
    /// The memberships in the local replica, oldest first. The first epoch's is in no record.
    var memberships: [Membership] { (1...records.status.latest.epoch).compactMap(membership) }

    /// Returns `nil` if the epoch's membership has not reached the local replica.
    package func event(of epoch: UInt32) async -> MembershipEvent? {
        guard let next = membership(of: epoch) else { return nil }
        let key = RegisterKeys.key(authorOf: next)
        var author = records.local(key, as: MembershipAuthor.self)?.record.provenance
        if author == nil, records.status.isQuorumReachable {
            author = try? await records.read(key, as: MembershipAuthor.self)?.provenance
        }
        return MembershipEvent(
            summary: Self.summary(of: next, after: membership(of: epoch - 1)?.members ?? next.previous),
            author: author,
            company: author.flatMap(records.company(ofAuthor:))
        )
    }

    /// Whether a quorum confirms that no later epoch has been chosen.
    func isLatest(_ epoch: UInt32) async -> Bool {
        let next = await records.registers.read(Membership.key(epoch + 1), timeout: records.limits.commandTimeout)
        return if case .unchanged(nil) = next { true } else { false }
    }

    private func membership(of epoch: UInt32) -> Membership? {
        records.registers.local(Membership.key(epoch)).flatMap { Membership(content: $0.version.content) }
    }

    private static func summary(of next: Membership, after former: [Membership.Member]) -> String {
        var parts: [String] = []
        for member in next.members {
            let before = former.first { $0.node == member.node }
            if member.isVoter, before?.isVoter != true { parts.append("made node \(member.name) a voter") }
            if !member.isVoter, before == nil { parts.append("added node \(member.name)") }
            if before != nil, before?.owner != member.owner { parts.append("named the key of node \(member.name)") }
        }
        parts += former.filter { next.member($0.node) == nil }.map { "removed node \($0.name)" }
        return parts.joined(separator: " and ")
    }
}
