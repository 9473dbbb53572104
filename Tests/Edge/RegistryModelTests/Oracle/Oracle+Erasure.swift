import Formats
import Foundation
import Numbering

/// What an erasure must remove. The privacy checks then treat an erased value as one that nobody may see.
extension Oracle {
    var erasedValues: [String] { marks.filter(\.value.isErased).keys.sorted() }

    func learnErasure(_ exchange: Exchange) {
        let (route, subject, party) = (exchange.request.route, exchange.subject, exchange.party)
        guard route.hasSuffix("/erase"), exchange.reply.isSuccess, !exchange.request.isDryRun else { return }
        func require(oneOf carriers: [String?]) {
            guard party != .administrator, !carriers.contains(where: { party == $0.map(Party.carrier) }) else { return }
            report(.unauthorizedChange(route: route), "", about: subject)
        }
        switch route {
        case "POST /v1/numbers/{number}/erase":
            eraseNumber(subject, by: party)
        case "POST /v1/port-orders/{id}/erase":
            if portOrders[subject]?.heirs.contains(party) != true {
                require(oneOf: [portOrders[subject]?.gaining, portOrders[subject]?.losing])
            }
            erase { _, place in if case .port(_, _, _, order: subject) = place { true } else { false } }
        case "POST /v1/customers/{id}/erase":
            require(oneOf: [customerCarriers[subject]])
            // An account that was enabled again after the customer's removal is in use, and stays.
            let closed = accounts.filter { $0.value.party == .customer(subject) && $0.value.isDisabled }
            let users = closed.keys.map(Mark.Place.account)
            erase { _, place in place == .customer(subject) || users.contains(place) }
        default:
            require(oneOf: [accounts[subject]?.carrier])
            erase { _, place in place == .account(subject) }
        }
    }

    /// Former holders' values go, as do the details of finished ports. A carrier erases only its own.
    private func eraseNumber(_ number: String, by party: Party) {
        guard let model = numbers[number] else { return }
        func isOwn(_ carrier: String?) -> Bool { party == .administrator || party == carrier.map(Party.carrier) }
        let isVacant = ["aging", "available"].contains(model.facts.state)
        // What a reversal could still restore is never erased.
        let returning = model.portedAt.flatMap { now < $0.adding(days: 7) ? model.beforePort?.holder : nil }
        // A carrier's versions are erased oldest first, so those after one that could be restored wait too.
        let lastBeforePort = model.versions.lastIndex { $0.facts.carrier == model.beforePort?.facts.carrier } ?? 0
        let kept = model.versions.enumerated().filter { index, version in
            let waits = model.versions[..<min(index, lastBeforePort)].contains {
                $0.holder == returning && $0.facts.carrier == version.facts.carrier
            }
            return ([model.present.holder, returning].contains(version.holder) || waits) && !isVacant
                || !isOwn(version.facts.carrier)
        }.map(\.element)
        if let port = model.port, !model.facts.hasOpenPort, party == .carrier(port.gaining) {
            numbers[number]?.port?.routing.own = port.routing.own.filter { $0.key == "routingNumber" }
        }
        // A port that can be tried again keeps its routing, unless its gaining carrier erases it.
        let waiting = numbers[number]?.port.flatMap {
            $0.routing.own.keys.contains { $0 != "routingNumber" } ? $0 : nil
        }
        // A port of a released number keeps the versions that it is in, with the former subscriber's values.
        let inPort = isVacant && (model.facts.hasOpenPort || waiting != nil) ? [model.facts] : []
        let keptValues = Mark.candidates(in: (kept.map(\.facts) + inPort).flatMap(\.values).joined(separator: " "))
        erase { text, place in
            switch place {
            case .number(number, _): !keptValues.contains(text)
            case .port([number], let gaining, let losing, nil):
                waiting == nil && !model.facts.hasOpenPort && (isOwn(gaining) || isOwn(losing))
            default: false
            }
        }
    }

    /// A value that a bulk request stored in several places counts as erased when it is gone from the last one.
    private func erase(where isErased: (String, Mark.Place) -> Bool) {
        for (text, mark) in marks where !mark.places.isEmpty {
            let remaining = mark.places.filter { !isErased(text, $0) }
            guard remaining.count < mark.places.count else { continue }
            marks[text]?.places = remaining
            marks[text]?.isErased = remaining.isEmpty
        }
    }

    /// A search for an erased value finds nothing.
    func checkSearch(_ exchange: Exchange) {
        guard exchange.request.route == "GET /v1/numbers" else { return }
        for (text, mark) in marks(in: Mark.candidates(in: exchange.request.uri)) where mark.isErased {
            guard exchange.reply.json?["items"]?.elements?.isEmpty == false else { continue }
            report(.erasedValue("\(mark.kind)", in: "the search index"), text, about: text)
        }
    }

    /// No stored version and no index row has an erased value, apart from the exceptions in docs/guides/ERASURE.md.
    func checkStore(_ rows: [StoredRow], for values: [String]) {
        let all = Data(rows.flatMap(\.bytes))
        for text in values where all.range(of: Data(text.utf8)) != nil {
            for row in rows where Data(row.bytes).range(of: Data(text.utf8)) != nil {
                // A job keeps what it was asked to do, and an account's address is its record's key.
                guard !row.key.hasPrefix("j"), !row.key.hasPrefix("u" + text) else { continue }
                let kind = marks[text].map { "\($0.kind)" } ?? ""
                report(.erasedValue(kind, in: "the store"), "\(text) is in \(row.key).", about: text)
            }
        }
    }
}
