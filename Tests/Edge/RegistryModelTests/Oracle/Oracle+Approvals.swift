import Foundation
import Numbering

/// What a carrier can rely on once a port is approved, or once it has locked a number.
extension Oracle {
    func observePort(of facts: NumberFacts, _ model: inout NumberModel, during exchange: Exchange?) {
        let number = facts.number
        // A job's warnings come later.
        if facts.locks.contains("carrier_port"), !model.facts.locks.contains("carrier_port"),
            exchange.map({ $0.reply.status == 202 || $0.reply.text.contains("port-pending") }) ?? true
        {
            model.port?.outlastsLock = true
        }
        guard let old = model.facts.port, old.state == .approved, let new = facts.port,
            new.requestedAt == old.requestedAt
        else { return }
        let party = exchange?.party ?? .stranger
        switch new.state {
        case .approved, .completed:
            if new.dueAt < old.dueAt, !old.hasPIN, !isCarrierOrAdministrator(party, of: number) {
                report(.brokenApproval("got an earlier date that its carrier had not accepted"), "", about: number)
            }
        case .cancelled, .rejected, .conflict:
            // Deactivations and mergers end ports in the background.
            guard new.changedBy != .registry || exchange != nil else { break }
            if !speaks(party, for: number), !protects(party, number), party != .carrier("\(old.gaining)") {
                report(.brokenApproval("was stopped by somebody who is not entitled to"), "", about: number)
            }
        default: report(.brokenApproval("became \(new.state)"), "", about: number)
        }
    }

    func checkDuePorts() {
        for (number, model) in numbers where model.facts.port.map({ $0.state == .approved && $0.dueAt < now }) == true {
            report(.brokenApproval("did not happen when it was due"), "", about: number)
        }
    }
}
