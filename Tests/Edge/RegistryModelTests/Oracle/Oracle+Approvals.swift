import Foundation
import Numbering

/// What a carrier can rely on once a port is approved, or once it has locked a number.
extension Oracle {
    func observePort(of facts: NumberFacts, _ model: inout NumberModel, during exchange: Exchange?) {
        let number = facts.number
        guard let old = model.facts.port, let new = facts.port, new.requestedAt == old.requestedAt else { return }
        let party = exchange?.party ?? .stranger
        let isPortNow = exchange?.request.route.hasSuffix("/now") == true && new.dueAt < old.dueAt
        if let fault = isPortNow ? faultOfPortNow(old, model.port, by: party) : faultOfStep(from: old, to: new) {
            report(.shortenedTime(fault), "", about: number)
        }
        guard old.state == .approved else { return }
        switch new.state {
        case .approved, .completed:
            if new.dueAt < old.dueAt, !isPortNow, !old.hasPIN, !isCarrierOrAdministrator(party, of: number) {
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

    private func faultOfPortNow(_ port: NumberPort, _ model: PortModel?, by party: Party) -> String? {
        if party != .carrier("\(port.gaining)"), party != .administrator { return "the port was started by a stranger" }
        if now < port.portNowFrom ?? port.dueAt { return "Port now came before the time that the owner was told" }
        if now.adding(milliseconds: 25 * Time.hour) < port.dueAt { return "Port now came before the agreed day" }
        let hold = port.hasPIN ? model?.holdUntil ?? .epoch : port.requestedAt.adding(days: 1)
        return now < hold ? "Port now came before the owner had a day to stop it" : nil
    }

    private func faultOfStep(from old: NumberPort, to new: NumberPort) -> String? {
        guard old.isOpen, new.isOpen else { return nil }
        if new.state == .requested, new.respondBy ?? .latest < old.respondBy ?? .epoch {
            return "the losing carrier's deadline moved up"
        }
        guard let start = new.portNowFrom, start < old.portNowFrom ?? old.dueAt.adding(milliseconds: -60_000) else {
            return nil
        }
        return start < now.adding(days: 1) ? "Port now moved up without a day's notice" : nil
    }

    func checkDuePorts() {
        for (number, model) in numbers where model.facts.port.map({ $0.state == .approved && $0.dueAt < now }) == true {
            report(.brokenApproval("did not happen when it was due"), "", about: number)
        }
    }
}
