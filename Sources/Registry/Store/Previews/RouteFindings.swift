import Numbering

/// What some writes do to calls.
struct RouteFindings: Sendable {
    struct Effect: Sendable {
        enum Tally { case changed, lost }

        /// The position of the command that is to blame.
        let cause: Int
        var tally: Tally?
        var warning: RouteWarning.Kind?
        /// Whether it takes the last route from a number that stays in service.
        var isForbidden = false

        var isNews: Bool { tally != nil || warning != nil || isForbidden }
    }

    var effects: [TelephoneNumber: Effect] = [:]
    /// The numbers that inherit a risky change, and keep a route only through another record. The values are causes.
    var exposed: [TelephoneNumber: Int] = [:]
    /// Whether every number was examined.
    var isExact = true

    mutating func add(_ other: RouteFindings) {
        effects.merge(other.effects) { $1 }
        exposed.merge(other.exposed) { $1 }
        isExact = isExact && other.isExact
    }

    func filter(_ isCause: (Int) -> Bool) -> RouteFindings {
        var kept = self
        (kept.effects, kept.exposed) = (effects.filter { isCause($1.cause) }, exposed.filter { isCause($1) })
        return kept
    }

    var impact: RouteImpact {
        RouteImpact(
            changed: effects.values.count { $0.tally == .changed },
            lost: effects.values.count { $0.tally == .lost },
            isExact: isExact
        )
    }

    var warnings: [RouteWarning] {
        guard !effects.isEmpty else { return [] }
        return RouteWarning.Kind.allCases.compactMap { kind in
            let numbers = effects.filter { $1.warning == kind }.keys
            guard !numbers.isEmpty else { return nil }
            return RouteWarning(kind, count: numbers.count, example: numbers.min())
        }
    }
}
