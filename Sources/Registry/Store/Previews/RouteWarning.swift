import Numbering

/// What the answer to a write says about calls. The words suit a dry run too.
package struct RouteWarning: Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case noRoute = "no-route"
        case addressRemoved = "address-removed"
        case formerLRN = "former-lrn"
    }

    package let kind: Kind
    let count: Int
    private let example: TelephoneNumber?

    package init(_ kind: Kind, count: Int, example: TelephoneNumber? = nil) {
        (self.kind, self.count, self.example) = (kind, count, example)
    }

    /// Sums the warnings of each kind.
    package static func merged(_ warnings: [RouteWarning]) -> [RouteWarning] {
        Kind.allCases.compactMap { kind in
            let same: [RouteWarning] = warnings.filter { $0.kind == kind }
            return same.first.map { RouteWarning(kind, count: same.reduce(0) { $0 + $1.count }, example: $0.example) }
        }
    }

    /// `written` formats a number.
    package func detail(_ written: (TelephoneNumber) -> String = { "\($0)" }) -> String {
        let numbers =
            example.map { RouteImpact.naming(written($0), of: count) } ?? RouteImpact.numbers(count)
        return switch kind {
        case .noRoute:
            "After this change, calls to \(numbers) have no route. They fail until the carrier sets an LRN or a SIP address."
        case .addressRemoved:
            "After this change, calls to \(numbers) go to the carrier's switch, because the former customer's SIP address is removed."
        case .formerLRN:
            "After this change, calls to \(numbers) go to the default LRN from the time of the port-in. Set another LRN if that switch is retired."
        }
    }
}
