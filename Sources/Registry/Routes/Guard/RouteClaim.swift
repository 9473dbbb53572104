import Numbering
import Paxos
import Replication

/// Announces a change that is in progress. It is one line of a register of `RouteClaims`.
struct RouteClaim: Equatable, Sendable {
    /// How many milliseconds the claims of 0.6.0 last. It names no node, and renews them instead.
    private static let lifetime: Int64 = 120_000

    let id: UInt64
    let scope: RouteScope
    let madeAt: Timestamp
    let node: NodeID?

    /// A node that was removed can write nothing more.
    func isOpen(among members: Membership, at now: Timestamp) -> Bool {
        if let node { return members.member(node) != nil }
        return (now.adding(milliseconds: -Self.lifetime)...now.adding(milliseconds: Self.lifetime)).contains(madeAt)
    }

    /// Withdrawals go first, so that a stream of changes to numbers can't starve one.
    func precedes(_ other: RouteClaim) -> Bool {
        scope.isWithdrawal == other.scope.isWithdrawal ? id < other.id : scope.isWithdrawal
    }

    static func content(of claims: [RouteClaim]) -> [UInt8] {
        var lines = JobLines()
        lines.add("route-claims")
        for claim in claims {
            let scope = claim.scope
            let counts = [
                claim.id, claim.madeAt.millisecondsSinceEpoch, scope.numbers.lowerBound, scope.numbers.upperBound,
            ]
            lines.add(
                "claim",
                counts.map { "\($0)" } + [
                    scope.isWithdrawal ? "withdraws" : "relies", scope.carrier?.description ?? "-",
                    claim.node.map { "\($0.rawValue)" } ?? "-",
                ]
            )
        }
        return Array(lines.text.utf8)
    }

    static func all(in version: Version?) -> [RouteClaim] {
        (JobLines(String(decoding: version?.content ?? [], as: UTF8.self))?.all("claim") ?? []).compactMap { values in
            let counts = values.prefix(4).compactMap { UInt64($0) }
            guard values.count >= 6, counts.count == 4, counts[2] <= counts[3] else { return nil }
            let scope = RouteScope(
                isWithdrawal: values[4] == "withdraws",
                carrier: OCN(values[5]),
                numbers: counts[2]...counts[3]
            )
            return RouteClaim(
                id: counts[0],
                scope: scope,
                madeAt: Timestamp(millisecondsSinceEpoch: counts[1]),
                node: values.dropFirst(6).first.flatMap { UInt16($0) }.map { NodeID($0) }
            )
        }
    }
}
