import Numbering

/// What the oracle knows about one number.
struct NumberModel {
    /// A stretch of time with the same owner and carrier.
    struct Period {
        /// Changes with a release, an allocation, a change of customer that ends the login, and an invitation that replaces the
        /// subscriber. Credentials and contacts belong to it.
        var owner = 0
        /// Changes when the number goes to somebody else. Caller name and location belong to it. Unlike `owner`, it
        /// continues when the carrier reclaims the number or names its first customer.
        var holder = 0
        var carrier: String?
        var customer: String?
        var isInService = false
    }

    struct PIN {
        let text: String
        let expiresAt: Timestamp
        /// When the password of the customer's user who created the PIN was last reset.
        let resetAt: Timestamp?
    }

    var facts: NumberFacts
    /// Every version so far, with the `holder` of its period.
    var versions: [(facts: NumberFacts, holder: Int)]
    /// Earlier periods, oldest first.
    var past: [Period] = []
    var present: Period
    /// The one PIN that may move the number.
    var pin: PIN?
    var port: PortModel? {
        didSet { if let oldValue, let id = oldValue.order, port?.order != id { routings[id] = oldValue.routing } }
    }
    /// What the number was to get in its earlier orders, which a resubmission asks for again.
    var routings: [String: RoutingModel] = [:]
    /// When the number was last ported, and its version before that.
    var portedAt: Timestamp?
    var beforePort: (facts: NumberFacts, holder: Int)?
    /// The carrier that lost that port, and those that it has been merged into since.
    var losers: Set<String?> = []
    var gainers: Set<String?> = []
    /// The contacts that a reversal must bring, and whether the subscriber from before the port is still who logs in.
    var returningContacts: Set<String> = []
    var hasFormerLogIn = false

    var periods: [Period] { past + [present] }
}

/// Who owns a number, and who may change that.
extension Oracle {
    func carrier(of number: String) -> String? { numbers[number]?.facts.carrier }

    func isOwner(_ party: Party, of number: String) -> Bool {
        guard let period = numbers[number]?.present,
            period.isInService || numbers[number]?.facts.state == "administrative"
        else { return false }
        return party == .subscriber(of: number, owner: period.owner) || party == period.customer.map(Party.customer)
    }

    /// Whether somebody may watch a number and stop its port, as the users of a split customer also may.
    func protects(_ party: Party, _ number: String) -> Bool {
        isOwner(party, of: number)
            || (numbers[number]?.present).map { $0.isInService && isUser(party, of: $0.customer) } == true
    }

    func isCarrierOrAdministrator(_ party: Party, of number: String) -> Bool {
        party == .administrator || party == carrier(of: number).map(Party.carrier)
    }

    func speaks(_ party: Party, for number: String) -> Bool {
        isOwner(party, of: number) || isCarrierOrAdministrator(party, of: number)
    }

    /// Checks a new version of a number against the one before. `exchange` is `nil` when time alone caused it.
    func observe(_ facts: NumberFacts, during exchange: Exchange?) {
        for name in facts.strayFields { report(.customField(name), "After \(facts.operation).", about: facts.number) }
        let number = facts.number
        guard var model = numbers[number] else {
            let period = NumberModel.Period(
                carrier: facts.carrier,
                customer: facts.customer,
                isInService: facts.isInService
            )
            numbers[number] = NumberModel(facts: facts, versions: [(facts, period.holder)], present: period)
            return
        }
        switch facts.operation {
        case .mergeCarriers: observeMerger(of: facts, &model)
        case .reversePort: observeReversal(of: facts, &model, during: exchange)
        default: observeChange(to: facts, &model, during: exchange)
        }
        if facts.isReclaimed { observeReclaim(of: facts, model) }
        if exchange?.request["operation"] == "undo" { observeRestored(facts, model) }
        model.facts = facts
        model.versions.append((facts, model.present.holder))
        numbers[number] = model
    }

    private func observeChange(to facts: NumberFacts, _ model: inout NumberModel, during exchange: Exchange?) {
        let (old, number) = (model.facts, facts.number)
        observePort(of: facts, &model, during: exchange)
        let wasTaken = !old.isAvailable(at: now)
        let isPort = wasTaken && facts.carrier != nil && facts.carrier != old.carrier
        let isNewSubscriber = exchange.map(replacesSubscriber) ?? false
        if isPort {
            (model.portedAt, model.beforePort) = (now, model.versions.last)
            model.losers = [model.beforePort?.facts.carrier]
            (model.gainers, model.returningContacts, model.hasFormerLogIn) = ([facts.carrier], Set(old.contacts), true)
            observeRouting(of: facts, model)
            if exchange?.party != .administrator, let fault = faultOfMove(model, to: facts.carrier) {
                report(
                    .theft(fault),
                    "\(number) went to \(facts.carrier ?? "").",
                    about: number,
                    model.port?.order ?? number
                )
            }
        } else if wasTaken, !isNewSubscriber, let exchange, !speaks(exchange.party, for: number),
            Self.differ(old, facts) || old.locks != facts.locks && !protects(exchange.party, number)
        {
            report(.unauthorizedChange(route: exchange.request.route), "", about: number)
        }

        let customerChanged = facts.customer != (isPort ? nil : old.customer)
        let keepsSubscriber = !isPort && old.customer == nil && old.hasSubscriber && facts.hasSubscriber
        if customerChanged, !isPort, old.customer == nil, old.hasSubscriber, facts.isInService {
            checkFirstCustomer(keepsSubscriber: keepsSubscriber, model)
        }
        let ownerChanged =
            customerChanged && !keepsSubscriber || isNewSubscriber || old.isInService != facts.isInService || !wasTaken
        let isReset =
            facts.operation == .setPassword && exchange?.request["code"] != nil && exchange?.reply.isSuccess == true
        if ownerChanged || isReset { model.hasFormerLogIn = false }
        if [.verifyContact, .removeContact].contains(facts.operation) {
            model.returningContacts.subtract(Set(old.contacts).subtracting(facts.contacts))
            if model.hasFormerLogIn { model.returningContacts.formUnion(facts.contacts) }
        }
        if keepsSubscriber { model.present.customer = facts.customer }
        if isPort || ownerChanged {
            model.past.append(model.present)
            model.present.carrier = facts.carrier
            model.present.customer = facts.customer
            model.present.isInService = facts.isInService
            model.pin = nil
            if isPort { logins[number]?.codes = [:] }
        }
        if ownerChanged {
            model.present.owner += 1
            // A port that is still waiting no longer rests on a PIN of the present owner.
            model.port?.hasPIN = false
            // A new subscriber's own invitation is still to be checked, and its password ends the rest.
            if !isNewSubscriber { logins[number] = Login(generation: logins[number, default: Login()].generation + 1) }
            let customerLeft = customerChanged && !isPort && old.customer != nil && facts.isInService
            if !wasTaken || customerLeft { model.present.holder = (model.periods.map(\.holder).max() ?? 0) + 1 }
        }
        // Rule T6 lets a released or unregistered number have a port.
        if isPort || old.isInService && !facts.isInService || facts.state == "available" { model.port = nil }
    }

    /// A first customer keeps the subscriber, except in the week after a port, which may have been a mistake.
    private func checkFirstCustomer(keepsSubscriber: Bool, _ model: NumberModel) {
        let wasPorted = model.versions.contains { $0.facts.carrier != model.facts.carrier }
        guard keepsSubscriber ? model.facts.portedAt.map({ now < $0.adding(days: 7) }) == true : !wasPorted else {
            return
        }
        report(.unaskedChange(of: "subscriber", by: "its first customer"), "", about: model.facts.number)
    }

    /// Whether the request accepts an invitation to a number that already has a subscriber.
    private func replacesSubscriber(_ exchange: Exchange) -> Bool {
        guard exchange.request.route == "POST /v1/numbers/{number}/reset", exchange.reply.isSuccess,
            let login = logins[exchange.subject], let code = exchange.request["code"]
        else { return false }
        return login.password != nil && login.codes[code]?.isInvitation == true
    }

    private static func differ(_ old: NumberFacts, _ new: NumberFacts) -> Bool {
        old.state != new.state || old.customer != new.customer || old.contacts != new.contacts
            || old.fields != new.fields
    }

    /// Why the number must not move to this carrier now; `nil` if it may.
    private func faultOfMove(_ model: NumberModel, to gaining: String?) -> String? {
        guard let port = model.port, port.gaining == gaining else { return "although nobody had asked for that port" }
        guard !["subscriber_port", "carrier_port", "registry_port"].contains(where: model.facts.locks.contains) else {
            return "while it was locked"
        }
        guard port.stop == nil else { return "after the port had been stopped" }
        if port.isApproved { return nil }
        if port.hasPIN { return now < port.holdUntil ? "during the hold period after a password reset" : nil }
        guard let autoApproval = port.autoApproval else { return port.pinFault }
        if !model.facts.isInService { return "by silence, although it was not in service" }
        if isAgainstVerdict(port, of: model.facts) { return "by silence, although the request named no such account" }
        return now < autoApproval ? "before its carrier's time to answer was over" : nil
    }
}
