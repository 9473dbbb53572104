import Numbering

/// Announces a change that is in progress. It is one line of a register of `RouteClaims`.
struct RouteClaim: Sendable {
    let id: UInt64
    let scope: RouteScope
    var renewedAt: Timestamp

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
                claim.id, claim.renewedAt.millisecondsSinceEpoch, scope.numbers.lowerBound, scope.numbers.upperBound,
            ]
            lines.add(
                "claim",
                counts.map { "\($0)" } + [
                    scope.isWithdrawal ? "withdraws" : "relies", scope.carrier?.description ?? "-",
                ]
            )
        }
        return Array(lines.text.utf8)
    }

    static func all(in content: [UInt8]) -> [RouteClaim] {
        (JobLines(String(decoding: content, as: UTF8.self))?.all("claim") ?? []).compactMap { values in
            let counts = values.prefix(4).compactMap { UInt64($0) }
            guard values.count >= 6, counts.count == 4, counts[2] <= counts[3] else { return nil }
            let scope = RouteScope(
                isWithdrawal: values[4] == "withdraws",
                carrier: OCN(values[5]),
                numbers: counts[2]...counts[3]
            )
            return RouteClaim(id: counts[0], scope: scope, renewedAt: Timestamp(millisecondsSinceEpoch: counts[1]))
        }
    }
}
