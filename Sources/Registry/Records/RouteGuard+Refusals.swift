import Numbering

/// Words the refusals of writes that would leave numbers without a route.
extension RouteGuard {
    static let unlisted: Refusal = .notYet(
        "routing",
        "is required in this registry, and this node can't check it while it is catching up. Try again, or use another node"
    )

    func refusal(of write: RouteWrite, stranding numbers: [TelephoneNumber], _ rule: RouteRule) -> Refusal? {
        if case .keptForNewCustomer(let refusal) = rule, write.changesCustomer { return refusal }
        guard isRouteRequired else { return nil }
        switch write {
        case .number(_, let new) where new.plansOwnPort:
            return write.receiver.flatMap { Self.refusal(porting: numbers, to: $0) }
        case .order(_, let new): return Self.refusal(porting: numbers, to: new.gaining)
        case .number(let old, let new) where write.changesCustomer && old?.ocn == new.ocn:
            return Self.refusal(
                stranding: numbers,
                advice: "Keep the SIP address for the new customer, or give another or an LRN"
            )
        case .number, .carrier, .plan: return Self.refusal(stranding: numbers)
        case .block:
            let rule =
                "has \(RouteImpact.numbers(numbers.count)) that would be left without a route; give the block or the carrier an LRN first"
            return .notYet("block", rule)
        }
    }

    static func refusal(
        stranding numbers: [TelephoneNumber],
        advice: String = "Set another LRN or a SIP address first"
    ) -> Refusal? {
        numbers.min().map { first in
            let more = numbers.count > 1 ? " and \(numbers.count - 1) more" : ""
            return .notYet(
                "routing",
                "is required in this registry, and this change would leave \(first)\(more) without a route. \(advice)"
            )
        }
    }

    static func refusal(porting numbers: [TelephoneNumber], to gaining: OCN) -> Refusal? {
        numbers.min().map { number in
            let rule =
                "is required in this registry, and carrier \(gaining) has no default LRN for \(number). That carrier must set one, or request the port with an LRN or a SIP address"
            return .notYet("routing", rule)
        }
    }
}
