import Numbering
import Registry

/// The timeline of a port or a port order: who did what, and when.
struct PortTimelineDisplay {
    let gaining: OCN
    let losing: OCN?
    let zone: CivilZone
    let site: Site

    func display(_ timeline: PortTimeline) -> Display {
        let events = timeline.events.map { event -> Display in
            [
                "what": what(event), "who": who(event), "clock": site.clock(event.time, zone),
                "at": site.timeDisplay(event.time), "why": why(event),
                "said": event.remarks ?? "",
            ]
        }
        return ["events": events, "isCut": timeline.isCut]
    }

    private func what(_ event: PortEvent) -> String {
        let text =
            switch event.kind {
            case .requested(let hasPIN): hasPIN ? "requested with a valid \(PageCountry.pin)" : "requested"
            case .approved: event.party == nil ? "auto-approved" : "approved"
            case .rejected: "rejected"
            case .disputed: "disputed"
            case .cancelled: [.subscriber, .losing].contains(event.party) ? "stopped" : "canceled"
            case .restored: "cancellation undone"
            case .resubmitted: "resubmitted"
            case .rescheduled(let dueAt): "rescheduled to " + site.clock(dueAt, zone)
            case .dateProposed(let dueAt): "earlier date of \(site.clock(dueAt, zone)) requested"
            case .dateKept:
                "request for an earlier date "
                    + (event.party == nil ? "lapsed" : event.party == .gaining ? "withdrawn" : "declined")
            case .remark: "remark"
            case .corrected: "details corrected"
            case .broughtForward: "started early"
            case .rerouted: "routing changed"
            case .expired: "expired"
            case .completed: "ported"
            case .reversed: "reversed"
            case .reversalRequested: "reversal requested"
            case .reversalApproved: "reversal approved"
            case .reversalDeclined: "reversal declined"
            case .reversalWithdrawn: "reversal request withdrawn"
            case .merged: "canceled because the two carriers merged"
            case .dismissed: "dismissed"
            case .leftOut: "left out as not portable"
            }
        return event.count.map { PortWords.count($0) + " " + text } ?? text.capitalizedFirst
    }

    private func why(_ event: PortEvent) -> String {
        if case .reversalRequested(let cause) = event.kind { return String(cause.sentence.dropLast()) }
        return event.cause.map { PortWords.cause($0) } ?? ""
    }

    func who(_ event: PortEvent) -> String {
        let party: String
        switch event.party {
        case nil: return ""
        case .gaining: party = site.carrier(gaining)
        case .losing: party = losing.map { site.carrier($0) } ?? PortWords.party(.losing)
        case .subscriber: party = "the subscriber or customer"
        case .registry: party = PortWords.party(.registry)
        }
        return event.author.map { "\(HistoryDisplay.name(ofActor: $0)), for \(party)" } ?? party
    }
}
