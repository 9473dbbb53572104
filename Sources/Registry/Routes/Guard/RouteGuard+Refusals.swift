import Numbering
import Paxos

/// Words the refusals of writes that would leave numbers without a route. The console leaves out the commands.
extension RouteGuard {
    /// Stands in for `Records.unreachable` where only a refusal can be returned.
    static let unjudged: Refusal = .notYet("routing", "can't be checked now. Try again, or use another node")
    static let merging: Refusal = .notYet(
        "routing",
        "can't be withdrawn while a merger relies on it. Wait until the merger has completed, or stop it"
    )

    static func refusal(awaiting node: NodeID) -> Refusal {
        .notYet(
            "routing",
            "can't be changed while node \(node.rawValue) is down, because a change of these routes that it began may still take effect. Start that node, or replace it"
        )
    }

    static func refusal(
        of write: RouteWrite,
        stranding numbers: [TelephoneNumber],
        _ rule: RouteRule,
        in records: Records
    ) -> Refusal? {
        if case .keptForNewCustomer(let refusal) = rule, write.changesCustomer { return refusal }
        switch write {
        // The carrier that gives a number away can't choose its routing.
        case .number(_, let new) where new.provenance.operation == .handOverNumber:
            return write.receiver.flatMap { refusal(stranding: numbers, at: $0) }
        case .number(let old, let new) where new.schedulesPort(after: old) || old?.ocn != new.ocn:
            return write.receiver.flatMap { refusal(porting: numbers, to: $0) }
        case .order(_, let new): return refusal(porting: numbers, to: new.gaining)
        case .number(_, let new):
            let command: String = Self.command(for: new.number)
            return refusal(
                stranding: numbers,
                advice: write.changesCustomer
                    ? "Keep the SIP address for the new customer, or give another or an LRN (\(command))"
                    : "Set another SIP address or an LRN first (\(command))"
            )
        case .carrier, .plan:
            return numbers.min().flatMap {
                refusal(stranding: numbers, advice: "Give each an LRN or a SIP address first (\(command(for: $0)))")
            }
        case .block(let block):
            guard let first = numbers.min() else { return nil }
            let carrier: OCN? = block.carrier(strandedWith: first, in: records)
            let next: String = carrier.map { ". " + advice(to: $0, numbers) } ?? ""
            let rule: String =
                "has \(RouteImpact.numbers(numbers.count)), such as \(first), that would be left without a route\(next)"
            return .notYet("block", rule)
        }
    }

    /// For a merger, a reversal or a handover, which gives numbers to `carrier`.
    static func refusal(stranding numbers: [TelephoneNumber], at carrier: OCN) -> Refusal? {
        refusal(stranding: numbers, advice: advice(to: carrier, numbers))
    }

    private static func advice(to carrier: OCN, _ numbers: [TelephoneNumber]) -> String {
        "Carrier \(carrier) must set a default LRN first (\(command(for: carrier, numbers)))"
    }

    static func refusal(porting numbers: [TelephoneNumber], to gaining: OCN) -> Refusal? {
        name(numbers).map { which in
            let rule: String =
                "is required, and carrier \(gaining) has no default LRN for \(which), so calls would fail. That carrier must set one (\(command(for: gaining, numbers))), or give the port an LRN or a SIP address"
            return .notYet("routing", rule)
        }
    }

    private static func refusal(stranding numbers: [TelephoneNumber], advice: String) -> Refusal? {
        name(numbers).map {
            .notYet("routing", "is required, and this change would leave \($0) without a route. \(advice)")
        }
    }

    private static func command(for number: TelephoneNumber) -> String {
        "`e164 number update \(number) --set routingNumber=NUMBER`"
    }

    /// Under a plan that was added, the command leaves the carrier's LRNs in other countries alone.
    private static func command(for carrier: OCN, _ numbers: [TelephoneNumber]) -> String {
        guard let first = numbers.min(), !first.planKeys.isEmpty else {
            return "`e164 ocn update \(carrier) --lrn NUMBER`"
        }
        return "`e164 ocn update \(carrier) --area-routing +\(first.callingCode)=NUMBER`"
    }

    private static func name(_ numbers: [TelephoneNumber]) -> String? {
        numbers.min().map { RouteImpact.naming("\($0)", of: numbers.count) }
    }
}

extension Refusal {
    /// Whether the route guard has refused a change of a number.
    var isAboutRouting: Bool { if case .field(let error) = self { error.field == "routing" } else { false } }
}
