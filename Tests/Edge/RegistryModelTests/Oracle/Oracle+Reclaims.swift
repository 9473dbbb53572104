import Numbering

/// Reclaiming undoes a release: the state, route, customer, fields and locks return, and contacts and erased data don't.
extension Oracle {
    /// The dry run of a reclaim shows a carrier that has bought an aging number what the real one gives it.
    func observeTrialReclaim(_ exchange: Exchange) {
        guard exchange.request.route == "POST /v1/numbers/{number}/reclaim", exchange.request.isDryRun,
            exchange.reply.isSuccess,
            let model = numbers[exchange.subject], model.facts.state == "aging",
            let former = model.versions.last(where: { $0.facts.state != "aging" })
        else { return }
        for (text, _) in marks(in: Mark.candidates(in: former.facts.values.joined(separator: " "))) {
            marks[text]?.places.append(.number(exchange.subject, period: model.past.count))
        }
    }

    /// Earlier values belong to the present owner again, unless they were erased.
    func observeRestored(_ facts: NumberFacts, _ model: NumberModel) {
        let number = facts.number
        for (text, mark) in marks(in: Mark.candidates(in: facts.values.joined(separator: " "))) {
            if mark.isErased { report(.erasedValue("\(mark.kind)", in: "a reclaimed number"), text, about: number) }
            // A carrier that has bought the number meanwhile gets them too.
            marks[text]?.places.append(.number(number, period: model.past.count))
        }
    }

    /// Runs after `observeChange`, which ends the credentials.
    func observeReclaim(of facts: NumberFacts, _ model: NumberModel) {
        let (number, versions) = (facts.number, model.versions.map(\.facts))
        observeRestored(facts, model)
        guard let index = versions.lastIndex(where: { $0.state != model.facts.state }),
            versions[index].isInService || model.facts.state == "available"
        else {
            return
        }
        let former = versions[index]
        let isErased = versions[index...].contains { $0.operation == .eraseData } && facts.values.isEmpty
        let isMerged = versions[index...].contains { $0.operation == .mergeCarriers }
        let customer = former.customer.map { (facts.carrier ?? "") + $0.dropFirst(4) }
        let mayBeGone = isErased || [former.customer, customer].contains { removedCustomers.contains($0 ?? "") }
        let results = [
            ("state", facts.state == former.state && facts.stateUntil == former.stateUntil),
            ("carrier", facts.carrier == former.carrier || isMerged),
            // A merger stores an inherited LRN on the number.
            ("LRN", facts.routingNumber == former.routingNumber || isMerged && former.routingNumber == nil),
            ("SIP address", facts.addresses == (facts.customer == customer ? former.addresses : []) || isErased),
            ("customer", facts.customer == customer || facts.customer == nil && mayBeGone),
            ("fields", facts.fields == former.fields || isErased),
            ("locks", facts.locks == former.locks),
        ]
        for (what, isBack) in results where !isBack { report(.reclaim("without its \(what)"), "", about: number) }
        if !facts.contacts.isEmpty { report(.reclaim("with a contact that could reset a password"), "", about: number) }
    }
}
