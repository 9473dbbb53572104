import Foundation
import Numbering

/// Who must be told what, and who must not.
extension Oracle {
    /// `before`: the numbers as they were when the step began.
    func checkMessages(_ effects: Effects, _ exchange: Exchange?, before: [String: NumberModel]) {
        for message in effects.messages { checkRecipient(of: message, before: before) }

        for number in Set(effects.numbers.map(\.number)).sorted() {
            guard let old = before[number], let new = numbers[number], old.facts.isInService else { continue }
            func expect(_ event: String, as names: Set<String>, carriers: [String?], of facts: NumberFacts? = nil) {
                let told = Set(effects.messages.filter { names.contains($0.event) }.map(\.recipient))
                for (who, addresses) in stakeholders(of: facts ?? old.facts, carriers: carriers)
                where told.isDisjoint(with: addresses) {
                    report(.missingNotice(of: event, to: who), "Expected one of \(addresses).", about: number)
                }
            }
            if new.facts.operation == .mergeCarriers {
                if effects.messages.contains(where: { $0.text.contains(number) }) {
                    report(.merger("caused a notice about a number"), "", about: number)
                }
            } else if new.facts.operation == .reversePort {
                let carriers = [old.facts.carrier, new.facts.carrier]
                expect("a reversal", as: ["port-reversal-completed"], carriers: carriers, of: new.facts)
            } else if new.facts.isInService, new.facts.carrier != old.facts.carrier {
                let names: Set = ["port-completed", "port-order-completed"]
                expect("a port", as: names, carriers: [old.facts.carrier, new.facts.carrier])
            }
            guard let exchange, exchange.tookEffect else { continue }
            if exchange.request.route.hasSuffix("/pin"), exchange.reply["pin"] != nil {
                expect("a new PIN", as: ["pin-changed", "customer-pin-set"], carriers: [old.facts.carrier])
            }
            if exchange.request["code"] != nil, exchange.request.route.hasSuffix("/reset"),
                logins[number]?.resetAt == now
            {
                expect(
                    "a password reset",
                    as: ["password-changed", "subscriber-password-reset"],
                    carriers: [old.facts.carrier]
                )
            }
        }
    }

    /// Everybody with a stake in a number, each with the addresses of which at least one must get the notice.
    private func stakeholders(of facts: NumberFacts, carriers: [String?]) -> [(who: String, addresses: [String])] {
        let users = addresses { $0.party == facts.customer.map(Party.customer) }
        var stakeholders = users.map { (who: "a customer's user", addresses: [$0]) }
        stakeholders += facts.contacts.map { ("a verified contact", [$0]) }
        // A customer's number that nobody else answers for is reached through the customer alone.
        if facts.customer == nil || logins[facts.number]?.password != nil {
            stakeholders.append(("the subscriber", [facts.number] + facts.contacts))
        }
        for case let carrier? in carriers {
            let contacts = carrierContacts[carrier] ?? []
            let managers = contacts.isEmpty ? addresses { $0.isManager && $0.carrier == carrier } : []
            stakeholders += contacts.map { ("a carrier's contact", [$0]) } + managers.map { ("an OCN manager", [$0]) }
        }
        return stakeholders
    }

    private func addresses(where isIncluded: (Account) -> Bool) -> [String] {
        accounts.filter { !$0.value.isDisabled && isIncluded($0.value) }.keys.sorted()
    }

    /// A message reveals nothing that its recipient may not see, and does not go to a former owner.
    private func checkRecipient(of message: SentMessage, before: [String: NumberModel]) {
        let address = marks(in: Mark.candidates(in: message.recipient)).first
        if let address, address.mark.isErased {
            report(.erasedValue("\(address.mark.kind)", in: "the recipient of a message"), "", about: address.text)
        }
        let reader: Party
        switch address?.mark.places.last {
        case .account(let mail): reader = accounts[mail]?.party ?? .stranger
        case .carrier(let carrier): reader = .carrier(carrier)
        case .customer(let id): reader = .customer(id)
        case .number(let number, let period):
            let owner = numbers[number]?.periods[period].owner ?? 0
            reader = .subscriber(of: number, owner: owner)
            if owner != numbers[number]?.present.owner, owner != before[number]?.present.owner {
                report(.misdirectedNotice, "\(message.event) went to \(message.recipient).", about: number)
            }
        // Anybody might be holding the phone.
        default: reader = .stranger
        }
        if case .customer = reader {
            for number in numbers.keys.sorted() where message.text.contains(number) {
                // After a partial merger, the same customer has a record at both carriers.
                let owners = [numbers[number], before[number]].compactMap { $0?.facts.customer }
                let places = address?.mark.places ?? []
                if owners.contains(where: { places.contains(.customer($0)) || isUser(reader, of: $0) }) { continue }
                report(.misdirectedNotice, "\(message.event) went to \(message.recipient).", about: number)
            }
        }
        for (text, mark) in marks(in: Mark.candidates(in: message.text)) {
            // An invitation names its sender, so that the recipient can tell it from phishing.
            if message.event == "invitation", mark.kind == .account { continue }
            check(text, mark, shownTo: reader, through: "the message " + message.event, in: message.text)
        }
    }
}
