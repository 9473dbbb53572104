import Formats
import Numbering

/// A change that a merger made to a record other than a number.
enum MergedRecord {
    case customerCopied(String)
    case customerRemoved(String)
    case userMoved(String, to: String)
}

/// What a merger and a port reversal may do to a number, and who may ask for them.
extension Oracle {
    // MARK: - Mergers

    /// Runs before the request's own changes are checked.
    func learnMerger(_ exchange: Exchange) {
        guard exchange.request.route == "POST /v1/mergers", let from = exchange.request["from"],
            let to = exchange.request["to"]
        else { return }
        if exchange.party != .administrator { report(.unauthorizedChange(route: exchange.request.route), "") }
        merger = (from, to)
        service.sellers[to, default: []].formUnion(service.sellers[from, default: []].union([from]))
        let blocks = exchange.reply.json?["blocks"]?.elements?.compactMap(\.string) ?? []
        for (number, model) in numbers where model.losers.contains(from) {
            let isIncluded = blocks.isEmpty || blocks.contains { Self.isNumber(number, in: $0) }
            if isIncluded { numbers[number]?.losers.insert(to) }
        }
        for (id, order) in portOrders where order.gaining == from || order.heirs.contains(.carrier(from)) {
            let isInherited = order.numbers.allSatisfy { number in
                numbers[number]?.facts.carrier != from
                    && (blocks.isEmpty || blocks.contains { Self.isNumber(number, in: $0) })
            }
            if isInherited { portOrders[id]?.heirs.insert(.carrier(to)) }
        }
        for (number, model) in numbers where model.port?.gaining == from || model.port?.gaining == to {
            guard blocks.isEmpty || blocks.contains(where: { Self.isNumber(number, in: $0) }) else { continue }
            numbers[number]?.port?.routing.inherited.formUnion(
                service.switches(of: from).union([service.plannedLRNs[number] ?? ""])
            )
        }
    }

    /// A block is a prefix under +1, and its first and last number elsewhere.
    static func isNumber(_ number: String, in block: String) -> Bool {
        guard !block.hasPrefix("1") else { return number.hasPrefix("+" + block.filter(\.isNumber)) }
        let ends = block.split(separator: "-").map { "+\($0)" }
        return ends[0] <= number && number <= ends[1]
    }

    /// The receiving carrier may see the customers and users that it got. A removed customer leaves no data behind.
    func observe(_ move: MergedRecord, during exchange: Exchange?) {
        var carriers = merger
        // The users of a split customer move when their own carrier removes it.
        if case .userMoved(_, let heir) = move, let exchange, exchange.request.route == "DELETE /v1/customers/{id}",
            isUser(.customer(exchange.subject), of: heir)
        {
            carriers = (String(exchange.subject.prefix(4)), String(heir.prefix(4)))
        }
        guard let (from, to) = carriers else { return report(.merger("moved a record although nobody had asked"), "") }
        switch move {
        case .customerCopied(let id):
            // A number that returns after several mergers brings its customer straight from the first seller.
            let isReturn = exchange?.request.route != "POST /v1/mergers"
            // Its buyer need not be that of the latest merger.
            let buyer = isReturn ? String(id.prefix(4)) : to
            customerCarriers[id] = buyer
            for seller in isReturn ? service.sellers[buyer, default: []].sorted() : [from] {
                let source = seller + id.dropFirst(4)
                for customer in customerCarriers.keys where isUser(.customer(customer), of: source) {
                    linkedCustomers[customer, default: []].insert(id)
                }
                let original = Mark.Place.customer(source)
                for (text, mark) in marks where mark.places.contains(original) {
                    marks[text]?.places.append(.customer(id))
                }
            }
        case .customerRemoved(let id):
            for (text, mark) in marks where mark.places.contains(.customer(id)) {
                let remaining = mark.places.filter { $0 != .customer(id) }
                marks[text]?.places = remaining
                marks[text]?.isErased = remaining.isEmpty
            }
        case .userMoved(let mail, let customer):
            // A user that is only linked to the receiving carrier's record stays where it is. A reclaim can link it after
            // its own carrier has bought from another.
            guard customer.hasPrefix(to), accounts[mail]?.party != .customer(customer) else { return }
            let source = from + customer.dropFirst(4)
            guard let account = accounts[mail], account.party == .customer(source) else {
                return report(.merger("gave a user to another customer"), "", about: mail)
            }
            let earlier = linkedCustomers[source, default: []].union([source])
            linkedCustomers[customer, default: []].formUnion(earlier)
            accounts[mail] = Account(
                party: .customer(customer),
                carrier: to,
                isManager: false,
                isDisabled: account.isDisabled
            )
            // The old carrier may remember the user, and gets its own answer again if it repeats a request.
            for (text, mark) in marks where mark.places.contains(.account(mail)) {
                marks[text]?.places.insert(.carrier(from), at: 0)
            }
        }
    }

    /// Whether somebody reads as a user of this customer, which a merger may have split or given another id.
    func isUser(_ party: Party, of customer: String?) -> Bool {
        guard case .customer(let own) = party, let customer else { return false }
        return own == customer || linkedCustomers[own]?.contains(customer) == true
    }

    /// A merger changes only whose number it is. Its owner, PIN and pending port stay.
    func observeMerger(of facts: NumberFacts, _ model: inout NumberModel) {
        let (old, number) = (model.facts, facts.number)
        guard let (from, to) = merger, facts.carrier == old.carrier || old.carrier == from && facts.carrier == to else {
            return report(.theft("in a merger that nobody had asked for"), "", about: number)
        }
        let isSame =
            facts.state == old.state && facts.stateUntil == old.stateUntil && facts.locks == old.locks
            && facts.fields == old.fields && facts.contacts == old.contacts
            && facts.customer == old.customer.map { (facts.carrier ?? "") + $0.dropFirst(4) }
        if !isSame { report(.merger("changed more than a number's carrier"), "", about: number) }
        if facts.carrier != old.carrier { beginPeriod(with: facts, &model) }

        model.gainers.insert(facts.carrier)
        func renamed(_ carrier: String) -> String { carrier == from ? to : carrier }
        if facts.hasOpenPort, let port = model.port {
            model.port?.gaining = renamed(port.gaining)
            if let id = port.order, let order = portOrders[id] {
                portOrders[id] = .init(
                    gaining: renamed(order.gaining),
                    losing: renamed(order.losing),
                    numbers: order.numbers
                )
            }
        }
        for (text, mark) in marks {
            for case .port(let ported, let gaining, let losing, let order) in mark.places
            where ported.contains(number) && (gaining == from || losing == from) {
                let place = Mark.Place.port(
                    of: ported,
                    gaining: renamed(gaining),
                    losing: renamed(losing),
                    order: order
                )
                if !mark.places.contains(place) { marks[text]?.places.append(place) }
            }
        }
    }

    // MARK: - Reversals

    /// Runs before the request's own changes are checked.
    func learnReversal(_ exchange: Exchange) {
        let route = exchange.request.route
        guard route.hasSuffix("/reverse") || route.hasPrefix("POST /v1/port-reversals/"), let id = exchange.reply["id"]
        else { return }
        if route.hasSuffix("/reject") || route.hasSuffix("/cancel") {
            reversalConsents[id] = []
        } else if has(exchange.client, scope: "handOverNumber") {
            reversalConsents[id, default: []].insert(exchange.party)
        }
    }

    /// A reversal needs both carriers or an administrator, and brings back what the number had, unless it was erased.
    func observeReversal(of facts: NumberFacts, _ model: inout NumberModel, during exchange: Exchange?) {
        let number = facts.number
        guard let former = model.beforePort, model.losers.contains(facts.carrier), let portedAt = model.portedAt else {
            return report(.theft("in a reversal to a carrier that had not lost it"), "", about: number)
        }
        let consents = exchange?.reply["id"].flatMap { reversalConsents[$0] } ?? []
        // A buyer takes the place of a carrier that has already agreed.
        let haveAgreed = [model.losers, model.gainers].allSatisfy {
            !consents.isDisjoint(with: $0.compactMap { $0.map(Party.carrier) })
        }
        if !consents.contains(.administrator), !haveAgreed {
            report(.theft("in a reversal that its carriers had not both agreed to"), "", about: number)
        }
        if now >= portedAt.adding(days: 7) { report(.theft("in a reversal after its deadline"), "", about: number) }

        let sincePort = model.versions.reversed().prefix { $0.facts.carrier != facts.carrier }.map(\.facts)
        let wasErased = sincePort.contains { $0.operation == .eraseData }
        // The subscriber's own caller name and contacts are not undone.
        let names = ([former.facts] + sincePort.filter(\.isBySubscriber)).map { $0.portedFields[0] }
        let isBack =
            names.contains(facts.fields[0]) && facts.fields.dropFirst() == former.facts.portedFields.dropFirst()
            && Set(facts.contacts) == model.returningContacts
        if !isBack && !(wasErased && facts.values.isEmpty)
            || facts.state != (former.facts.isInService ? former.facts.state : "assigned")
            || facts.customer != nil
                && facts.customer != former.facts.customer.map({ (facts.carrier ?? "") + $0.dropFirst(4) })
        {
            report(.reversal("did not return a number as it was"), "", about: number)
        }
        for (text, mark) in marks(in: Mark.candidates(in: facts.values.joined(separator: " "))) where mark.isErased {
            report(.erasedValue("\(mark.kind)", in: "a reversed number"), text, about: number)
        }

        beginPeriod(with: facts, &model)
        model.present.holder = former.holder
        model.present.owner += 1
        logins[number] = Login(generation: logins[number, default: Login()].generation + 1)
        (model.pin, model.port, model.beforePort, model.portedAt) = (nil, nil, nil, nil)
    }

    /// Starts a period with another carrier, which may see the values that came with the number.
    private func beginPeriod(with facts: NumberFacts, _ model: inout NumberModel) {
        model.past.append(model.present)
        model.present.carrier = facts.carrier
        model.present.customer = facts.customer
        for (text, mark) in marks(in: Mark.candidates(in: facts.values.joined(separator: " "))) where !mark.isErased {
            marks[text]?.places.append(.number(facts.number, period: model.past.count))
        }
    }
}
