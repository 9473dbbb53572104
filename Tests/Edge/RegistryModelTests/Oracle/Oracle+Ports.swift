import Formats
import Numbering

/// A port that somebody asked for, and the grounds on which it may complete.
struct PortModel {
    enum Stop {
        case byOwner
        case byCarrier
    }

    var gaining: String
    var order: String?
    /// Whether the losing carrier or an administrator agreed.
    var isApproved = false
    /// Whether the request showed a PIN that was issued to the present owner.
    var hasPIN = false
    /// What to report if the port completes without `hasPIN`.
    var pinFault = "with a PIN that was not issued to its present owner"
    var holdUntil = Timestamp.epoch
    /// The earliest time at which silence counts as approval; `nil` if the losing carrier was not asked.
    var autoApproval: Timestamp?
    /// The same once Port now has started an order, which it can on the morning of the day that the notice ends.
    var earlyAutoApproval: Timestamp?
    var stop: Stop?
    var isDisputed = false
    /// Every account number that the gaining carrier has sent since the request.
    var accounts: Set<String> = []
    /// Whether the clock has jumped so far that the node may have had no time for a verdict, as if it had been off.
    var missedVerdict = false
    var routing = RoutingModel()
}

struct PortOrderModel {
    let gaining: String
    let losing: String
    let numbers: [String]
    /// The buyers that can correct the order after it has failed.
    var heirs: Set<Party> = []
}

/// Who has agreed to which port.
extension Oracle {
    /// The shortest business day runs from just before 1 PM to midnight.
    private static let oneBusinessDay = 11 * Time.hour
    private static let fourBusinessDays = 3 * Time.day + oneBusinessDay

    /// Runs before the request's own changes are checked, because a port can complete in the request that permits it.
    func learnConsent(_ exchange: Exchange) {
        let (request, number) = (exchange.request, exchange.subject)
        let root = "POST /v1/numbers/{number}/port"
        switch request.route {
        // An idempotent replay leaves the number as it is.
        case root where exchange.changed(number):
            requestPort(of: number, to: request["ocn"], pin: request["pin"])
        case root + "/hand-over":
            let isApproved = mayApprove(exchange, number, scope: "handOverNumber")
            numbers[number]?.port = PortModel(gaining: request["ocn"] ?? "", isApproved: isApproved)
        case root + "/approve":
            approve(number, exchange)
        case root + "/reject":
            numbers[number]?.port?.isApproved = false
            numbers[number]?.port?.isDisputed = false
            stop(number, by: exchange.party)
        case root + "/dispute", root + "/cancel":
            stop(number, by: exchange.party)
            numbers[number]?.port?.isDisputed = request.route.hasSuffix("/dispute")
        case root + "/resubmit":
            resubmit(number, exchange)
        case "POST /v1/customers/{id}/ports/stop":
            let failures = exchange.reply.json?["failures"]?.elements?.compactMap { $0["number"]?.string } ?? []
            for number in numbers.keys where protects(exchange.party, number) && !failures.contains(number) {
                stop(number, by: exchange.party)
            }
        case "POST /v1/port-ins":
            portIn(exchange)
        case "POST /v1/port-orders/{id}/resubmit" where exchange.reply["id"] != number:
            placeOrder(exchange)
        case let route where route.hasPrefix("POST /v1/port-orders/{id}/"):
            changeOrder(exchange)
        default:
            break
        }
    }

    func learnPINs(_ exchange: Exchange) {
        let scope: String
        switch exchange.request.route {
        case "POST /v1/numbers/{number}/pin", "DELETE /v1/numbers/{number}/pin": scope = "setPIN"
        case "POST /v1/customers/{id}/pin": scope = "setCustomerPIN"
        default: return
        }
        var resetAt: Timestamp?
        if case .customer = exchange.party { resetAt = logins[exchange.client.login ?? ""]?.resetAt }
        for number in exchange.effects.numbers.map(\.number) {
            let isRightful = speaks(exchange.party, for: number) && has(exchange.client, scope: scope)
            let text = isRightful ? exchange.reply["pin"] : nil
            numbers[number]?.pin = text.map { .init(text: $0, expiresAt: now.adding(days: 7), resetAt: resetAt) }
        }
    }

    private func requestPort(of number: String, to gaining: String?, pin: String?, order: String? = nil) {
        var port = PortModel(gaining: gaining ?? "", order: order)
        if let pin {
            let valid = numbers[number]?.pin
            port.hasPIN = valid.map { $0.text == pin && now <= $0.expiresAt } ?? false
            if logins[number]?.isHijacked == true { port.pinFault = "with the PIN of a subscriber whom nobody invited" }
            for case let reset? in [logins[number]?.resetAt, valid?.resetAt] where now < reset.adding(days: 7) {
                port.holdUntil = now.adding(days: 1)
            }
        } else {
            port.autoApproval = now.adding(milliseconds: order == nil ? Self.oneBusinessDay : Self.fourBusinessDays)
            if order != nil { port.earlyAutoApproval = now.adding(milliseconds: Self.fourBusinessDays - Time.day) }
        }
        numbers[number]?.port = port
    }

    private func mayApprove(_ exchange: Exchange, _ number: String, scope: String) -> Bool {
        isCarrierOrAdministrator(exchange.party, of: number) && has(exchange.client, scope: scope)
    }

    private func approve(_ number: String, _ exchange: Exchange) {
        guard mayApprove(exchange, number, scope: "approvePort") else { return }
        numbers[number]?.port?.isApproved = true
        // Approval ends the carrier's own dispute, but never overrides the owner.
        if numbers[number]?.port?.stop == .byCarrier { numbers[number]?.port?.stop = nil }
    }

    /// A port that has ended needs a new consent. Only a dispute can be overruled.
    private func resubmit(_ number: String, _ exchange: Exchange) {
        guard !exchange.reply.isReplay, let former = numbers[number]?.port else { return }
        if former.isDisputed, former.stop == .byCarrier {
            numbers[number]?.port?.stop = nil
            numbers[number]?.port?.isDisputed = false
        } else if former.order == nil {
            requestPort(of: number, to: former.gaining, pin: nil)
            numbers[number]?.port?.routing = former.routing
        }
    }

    private func stop(_ number: String, by party: Party) {
        let stop: PortModel.Stop = protects(party, number) ? .byOwner : .byCarrier
        numbers[number]?.port?.stop = stop
    }

    // MARK: - Port orders

    /// The numbers that an answer about a port order lists in one of these states.
    private func listed(in reply: Reply, as states: Set<String>) -> [String] {
        (reply.json?["numbers"]?.elements ?? []).filter { states.contains($0["state"]?.string ?? "") }
            .compactMap { $0["number"]?.string }
    }

    private func placeOrder(_ exchange: Exchange) {
        let reply = exchange.reply
        guard let id = reply["id"], let gaining = reply["gaining"], let losing = reply["losing"], portOrders[id] == nil
        else { return }
        let ordered = listed(in: reply, as: ["requested", "approved"])
        portOrders[id] = PortOrderModel(gaining: gaining, losing: losing, numbers: ordered)
        for number in ordered {
            requestPort(of: number, to: gaining, pin: nil, order: id)
            if let former = numbers[number]?.routings[exchange.subject] { numbers[number]?.port?.routing = former }
            numbers[number]?.port?.routing.wasInterrupted = true
        }
    }

    private func portIn(_ exchange: Exchange) {
        let gaining = exchange.request["ocn"] ?? ""
        for group in exchange.reply.groups where portOrders[group.order ?? ""] == nil {
            let own = exchange.request.body?["pins"]?.elements?.first {
                $0["numbers"]?.elements?.first?.string.map(group.numbers.contains) == true
            }
            let pin = group.hasPIN ? own?["pin"]?.string ?? exchange.request["pin"] : nil
            if let id = group.order {
                portOrders[id] = PortOrderModel(gaining: gaining, losing: group.losing, numbers: group.numbers)
            }
            for number in group.numbers where exchange.changed(number) {
                requestPort(of: number, to: gaining, pin: pin, order: group.order)
                if group.hasPIN, group.order != nil { numbers[number]?.pin = nil }
            }
        }
    }

    private func changeOrder(_ exchange: Exchange) {
        let id = exchange.subject
        let named = exchange.request.body?["numbers"]?.elements?.compactMap(\.string)
        let removed = listed(in: exchange.reply, as: ["rejected", "cancelled"])
        for number in portOrders[id]?.numbers ?? [] where numbers[number]?.port?.order == id {
            if removed.contains(number) {
                stop(number, by: exchange.party)
                numbers[number]?.port?.isDisputed = false
            } else if exchange.request.route.hasSuffix("/approve"), named?.contains(number) ?? true {
                approve(number, exchange)
            } else if exchange.request.route.hasSuffix("/dispute"), exchange.reply["state"] == "conflict" {
                stop(number, by: exchange.party)
                numbers[number]?.port?.isDisputed = true
            } else if exchange.request.route.hasSuffix("/resubmit") {
                resubmit(number, exchange)
            } else if exchange.request.route.hasSuffix("/now"), exchange.reply.isSuccess,
                let early = numbers[number]?.port?.earlyAutoApproval
            {
                numbers[number]?.port?.autoApproval = early
            }
        }
    }
}
