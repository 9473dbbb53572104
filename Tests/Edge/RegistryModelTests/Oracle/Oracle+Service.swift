import Formats
import Numbering

/// What the oracle knows about routes.
struct ServiceModel {
    /// What switches were last told about each number in service.
    var routes: [String: ServedRoute] = [:]
    /// Where switches were last told that each pending port will lead.
    var plannedLRNs: [String: String] = [:]
    /// Each carrier's default LRNs, and those that it has ever given a block.
    var defaults: [String: Set<String>] = [:]
    var blockLRNs: [String: Set<String>] = [:]
    /// The carriers that were merged into each carrier.
    var sellers: [String: Set<String>] = [:]
    /// When each request that can be repeated took effect, and on which numbers.
    var attempts: [Attempt: (time: Timestamp, numbers: Set<String>)] = [:]
    /// The results of each finished job, as they were first read.
    var jobResults: [[String?]: JSONValue] = [:]

    /// The LRNs of a carrier and of those that it has bought.
    func switches(of carrier: String) -> Set<String> {
        Set(
            sellers[carrier, default: []].union([carrier]).flatMap {
                defaults[$0, default: []].union(blockLRNs[$0] ?? [])
            }
        )
    }
}

/// A number in service changes its route, customer or state only through a request that asked for that.
extension Oracle {
    func rerouted(by effects: Effects) -> (changed: Int, lost: Int) {
        guard effects.wrote else { return (0, 0) }
        let pairs = service.routes.map { (old: $1, new: effects.routes[$0]) }
        let returned = effects.numbers.filter { facts in
            (facts.isReclaimed || [.resumeNumber, .quarantineNumber].contains(facts.operation))
                && service.routes[facts.number] == nil && effects.routes[facts.number]?.isReachable == false
        }
        return (
            pairs.count { $0.new?.isReachable == true && $0.old != $0.new },
            pairs.count { $0.old.isReachable && $0.new?.isReachable != true } + returned.count
        )
    }

    /// `exchange` is `nil` when only time has passed.
    func checkService(_ effects: Effects, _ exchange: Exchange?, before: [String: NumberModel]) {
        checkLastRoutes(effects, exchange)
        guard effects.wrote else { return }
        if let exchange, exchange.tookEffect { learnLRNs(exchange) }
        let cause = exchange?.request.route ?? "the passing of time"
        for operation in effects.unfenced { report(.unfenced("\(operation) in \(cause)"), "") }
        for (number, model) in before.sorted(by: { $0.key < $1.key }) where model.facts.isInService {
            guard let new = numbers[number]?.facts else { continue }
            let (old, isMerger) = (model.facts, cause == "POST /v1/mergers")
            // Ports and reversals have rules of their own.
            guard new.carrier == old.carrier || new.carrier == nil || isMerger else { continue }
            var changes: [String] = []
            if new.state != old.state { changes.append("state") }
            if let former = service.routes[number], let route = effects.routes[number] {
                if new.customer?.dropFirst(4) != old.customer?.dropFirst(4) { changes.append("customer") }
                if route.addresses != former.addresses { changes.append("SIP address") }
                // After a merger, a number that had no LRN uses the buyer's.
                if route.lrn != former.lrn, former.lrn != nil || !isMerger { changes.append("LRN") }
            }
            if isMerger, new.hasOpenPort, let planned = service.plannedLRNs[number],
                planned != effects.plannedLRNs[number]
            {
                changes.append("pending port's LRN")
            }
            for what in changes where exchange.map({ asks($0, toChange: what, of: old, to: new) }) != true {
                report(.unaskedChange(of: what, by: cause), number, about: number, "/v1/blocks", "/v1/mergers")
            }
        }
        for (number, route) in effects.routes where route != service.routes[number] {
            guard let lrn = route.lrn, lrn.prefix(2) != number.prefix(2) else { continue }
            report(.wrongSwitch("another country, after \(cause)"), "\(number) has \(lrn).", about: lrn)
        }
        if let exchange { checkOwners(ofLRNsIn: exchange, before: before) }
        (service.routes, service.plannedLRNs) = (effects.routes, effects.plannedLRNs)
    }

    private func learnLRNs(_ exchange: Exchange) {
        let reply = exchange.reply
        if exchange.request.route == "PATCH /v1/ocns/{ocn}" {
            let areas = reply.json?["routingNumbers"]?.members?.map(\.value.string) ?? []
            service.defaults[exchange.subject] = Set((areas + [reply["routingNumber"]]).compactMap(\.self))
        } else if let carrier = carrier(routingBlockIn: exchange), let lrn = exchange.request["routingNumber"] {
            service.blockLRNs[carrier, default: []].insert(lrn)
        }
    }

    /// The carrier whose LRN for a block a request sets or clears.
    private func carrier(routingBlockIn exchange: Exchange) -> String? {
        guard exchange.request.route == "PATCH /v1/blocks/{block}", exchange.request.body?["routingNumber"] != nil
        else { return nil }
        return if case .carrier(let own) = exchange.party { own } else { exchange.reply["ocn"] }
    }

    private func checkOwners(ofLRNsIn exchange: Exchange, before: [String: NumberModel]) {
        for facts in exchange.effects.numbers {
            guard let lrn = facts.routingNumber, lrn != before[facts.number]?.facts.routingNumber,
                exchange.request.payload?.contains(lrn) == true,
                !service.switches(of: facts.carrier ?? "").contains(lrn),
                service.defaults.values.contains(where: { $0.contains(lrn) })
            else { continue }
            report(.wrongSwitch("another carrier, after \(exchange.request.route)"), "", about: lrn, "/v1/mergers")
        }
    }

    private func asks(_ exchange: Exchange, toChange what: String, of old: NumberFacts, to new: NumberFacts) -> Bool {
        let request = exchange.request
        func mentions(_ field: String) -> Bool { request.payload?.contains(field) == true }
        guard exchange.tookEffect else { return false }
        if request.route == "PATCH /v1/ocns/{ocn}" {
            return what == "LRN" && exchange.subject == old.carrier && mentions("routingNumber")
        }
        if let carrier = carrier(routingBlockIn: exchange) {
            return what == "LRN" && carrier == old.carrier && Self.isNumber(old.number, in: exchange.subject)
        }
        if request["operation"] == "undo" {
            // It gives a number back, or returns it to a version that its carrier has had.
            let earlier =
                numbers[old.number]?.versions.dropLast(2).map(\.facts).filter { $0.carrier == new.carrier } ?? []
            return !new.isInService
                || earlier.contains {
                    ($0.state, $0.customer, $0.addresses, $0.routingNumber) == (
                        new.state, new.customer, new.addresses, new.routingNumber
                    )
                }
        }
        guard selects(request, old) else { return false }
        switch what {
        case "state":
            if request.route == "POST /v1/numbers/import" { return mentions("," + new.state) }
            let verbs = ["aging": "release", "suspended": "suspend", "assigned": "resume", "quarantined": "quarantine"]
            return (request["operation"] ?? request.route).hasSuffix(verbs[new.state] ?? new.state)
        case "LRN": return mentions("routingNumber")
        // The SIP addresses are the former customer's.
        case "SIP address": return mentions("customer") || mentions("reachability")
        default: return mentions("customer")
        }
    }

    private func selects(_ request: Request, _ facts: NumberFacts) -> Bool {
        if let range = request.body?["range"], let first = range["first"]?.string.flatMap({ Int($0) }) {
            return (0..<Int(range["count"]?.integer ?? 0)).contains { "+\(first + $0)" == facts.number }
        }
        guard let filters = request.body?["where"]?.members else {
            return request.arguments.first == facts.number || request.payload?.contains(facts.number) == true
        }
        return filters.allSatisfy { filter in
            guard let value = filter.value.string else { return false }
            return switch filter.name {
            case "areaCode": facts.number.hasPrefix(value == "44-20" ? "+4420" : "+1" + value)
            case "customer": facts.customer == value
            default: facts.fields.contains(value)
            }
        }
    }
}
