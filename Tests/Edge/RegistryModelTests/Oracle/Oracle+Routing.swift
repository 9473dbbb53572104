import Formats
import Numbering

/// What the gaining carrier has asked for, by field name.
struct RoutingModel {
    var ofOrder: [String: String] = [:]
    var own: [String: String] = [:]
    /// Whether the port was not pending for a while, in which its customer could be removed.
    var wasInterrupted = false
    /// The LRNs that the number could have inherited from a gaining carrier that was then merged.
    var inherited: Set<String> = []

    subscript(field: String) -> String? { own[field] ?? ofOrder[field] }
}

/// What a number gets at the instant of its port.
extension Oracle {
    /// Runs after `learnConsent`, which notes the port itself.
    func learnRouting(_ exchange: Exchange) {
        let (request, subject) = (exchange.request, exchange.subject)
        guard !exchange.reply.isReplay else { return }
        let root = "POST /v1/numbers/{number}/port"
        switch request.route {
        case root, root + "/hand-over", root + "/resubmit":
            if request.route.hasSuffix("/resubmit") { numbers[subject]?.port?.routing.wasInterrupted = true }
            change(\.own, of: subject, by: request.body?["routing"], exchange)
        case "POST /v1/port-ins":
            for group in exchange.reply.groups {
                for number in group.numbers where exchange.changed(number) {
                    change(group.order == nil ? \.own : \.ofOrder, of: number, by: request.body?["routing"], exchange)
                    changeRow(of: number, exchange)
                }
            }
        case root + "/routing":
            change(\.own, of: subject, by: request.body, exchange)
        case "POST /v1/port-orders/{id}/routing":
            guard let id = exchange.reply["id"] else { return }
            for number in portOrders[id]?.numbers ?? [] where numbers[number]?.port?.order == id {
                if request.body?["replaceRouting"]?.bool == true { numbers[number]?.port?.routing = RoutingModel() }
                change(\.ofOrder, of: number, by: request.body?["routing"], exchange)
                changeRow(of: number, exchange)
            }
        default:
            break
        }
    }

    private func changeRow(of number: String, _ exchange: Exchange) {
        for entry in exchange.request.body?["numberRouting"]?.elements ?? []
        where entry["numbers"]?.elements?.contains(.string(number)) == true {
            change(\.own, of: number, by: withoutLosingValues(entry, of: number, exchange), exchange)
        }
    }

    /// An order's row does not carry the losing carrier's customer or switch into the port, and the response says so.
    private func withoutLosingValues(_ row: JSONValue, of number: String, _ exchange: Exchange) -> JSONValue {
        let losing = carrier(of: number) ?? ""
        let kept = (row.members ?? []).filter { member in
            guard let value = member.value.string else { return true }
            // Two carriers can share a switch.
            if member.name == "routingNumber", !exchange.reply.text.contains("not used: LRNs") { return true }
            let present = service.switches(of: losing).union(
                service.routes[number].map { $0.addresses + [$0.lrn ?? ""] } ?? []
            )
            return !value.hasPrefix(losing + "-") && !present.contains(value)
        }
        return .object(kept)
    }

    private func change(
        _ part: WritableKeyPath<RoutingModel, [String: String]>,
        of number: String,
        by fields: JSONValue?,
        _ exchange: Exchange
    ) {
        guard let members = fields?.members, !members.isEmpty, let port = numbers[number]?.port else { return }
        // A port that failed before a merger can be resubmitted by the receiving carrier.
        let carriers = [port.gaining, merger.flatMap { $0.from == port.gaining ? $0.to : nil }].compactMap(\.self)
        if exchange.party != .administrator, !carriers.map(Party.carrier).contains(exchange.party) {
            report(.unauthorizedChange(route: exchange.request.route), "", about: number)
        }
        for member in members { numbers[number]?.port?.routing[keyPath: part][member.name] = member.value.string }
    }

    /// Route servers get a pending port's SIP address in advance, unless their carrier has yet to answer the port.
    func isPlannedRoute(at place: Mark.Place, for reader: Party) -> Bool {
        guard case .port(let ported, _, _, let order) = place, reader != .stranger else { return false }
        return ported.compactMap { numbers[$0]?.facts }.contains { facts in
            // A number's record can lag its order's approval.
            let isAgreed =
                numbers[facts.number]?.port.map { $0.isApproved || now >= $0.autoApproval ?? .epoch } ?? false
            let isUnanswered = facts.awaitsApproval && (order == nil || !isAgreed)
            return facts.hasOpenPort && !(isUnanswered && reader == facts.carrier.map(Party.carrier))
        }
    }

    /// Checks the version that moves a number. From now on, the port's values are the number's.
    func observeRouting(of facts: NumberFacts, _ model: NumberModel) {
        guard let port = model.port, port.gaining == facts.carrier, facts.isPorted else { return }
        let routing = port.routing
        let isLocked = facts.locks.contains("registry_update")
        // A merger changes the carrier in a customer's ID.
        let hasCustomer =
            facts.customer?.dropFirst(4) == (isLocked ? nil : routing["customer"]?.dropFirst(4))
            || facts.customer == nil && routing.wasInterrupted
        let results = [
            (
                "LRN",
                facts.routingNumber == routing["routingNumber"]
                    || routing.own["routingNumber"] == nil
                        && facts.routingNumber.map(routing.inherited.contains) == true
            ),
            ("SIP address", facts.addresses.first == routing["reachability"]),
            ("caller name", facts.fields[0] == (isLocked ? nil : routing["cnam"]) ?? model.facts.portedFields[0]),
            ("customer", hasCustomer),
        ]
        for (field, isRight) in results where !isRight {
            report(.routing(field), "", about: facts.number, port.order ?? facts.number)
        }
        let given = [routing["cnam"], routing["reachability"]].compactMap(\.self).filter(facts.values.contains)
        for (text, _) in marks(in: Mark.candidates(in: given.joined(separator: " "))) {
            marks[text]?.places.append(.number(facts.number, period: model.past.count + 1))
        }
    }
}
