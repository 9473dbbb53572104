import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Display text for ports.
package enum PortWords {
    /// A port's state, as a heading.
    static func state(_ state: PortState) -> String {
        switch state {
        case .idle: "No port"
        case .cooling: "In hold period"
        case .requested: "Awaiting response"
        case .approved: "Approved"
        case .conflict: "In conflict"
        case .completed: "Completed"
        case .rejected: "Rejected"
        case .cancelled: "Canceled"
        case .expired: "Expired"
        }
    }

    /// A port order's state, as a heading.
    static func state(_ state: PortStage) -> String {
        switch state {
        case .placing: "Submitting"
        case .moving: "About to port"
        case .requested, .approved, .conflict, .completed, .rejected, .cancelled, .expired: self.state(state.portState)
        }
    }

    /// Explains why a number is not portable, given the API's problem code. Returns `nil` for an unknown code.
    static func obstacle(_ code: String) -> String? {
        code == PortRemoval.noRoute
            ? "The gaining carrier has no route for it" : ProblemCode(rawValue: code)?.title
    }

    /// The CSS class that colors a state's tag.
    static func tag(_ state: PortState) -> String {
        switch state {
        case .cooling, .requested: "tag-violet"
        case .conflict: "tag-warn"
        case .completed: "tag-ok"
        case .rejected, .expired: "tag-bad"
        case .idle, .approved, .cancelled: ""
        }
    }

    /// The party that acted.
    static func party(_ party: PortParty?) -> String {
        switch party {
        case .gaining: "the gaining carrier"
        case .losing: "the losing carrier"
        case .subscriber: "the subscriber"
        case .registry: "the registry"
        case nil: "the system"
        }
    }

    /// Why a port was rejected or is in conflict.
    static func cause(_ cause: PortCause) -> String {
        causes[cause.rawValue].map(PageCountry.current.reworded) ?? cause.rawValue
    }

    /// The display text for each cause, keyed by the cause's name in the API. A test checks that every cause has text.
    package static let causes: [String: String] = [
        "number-not-served": "The losing carrier does not serve the number",
        "account-number-mismatch": "The account number does not match",
        "postal-code-mismatch": "The ZIP code does not match",
        "passcode-mismatch": "The account passcode does not match",
        "not-authorised": "The subscriber did not authorize the port",
        "request-not-received": "The losing carrier did not receive the port request",
        "not-confirmed": "The losing carrier has not confirmed the port yet",
        "due-date-mismatch": "The due date is not the agreed date",
        "general": "The losing carrier disputes the port",
        "gaining-carrier-inactive": "The gaining carrier is no longer active",
    ]

    /// Why a port failed. `state` is `.rejected`, `.expired`, or `.cancelled` if the subscriber stopped the port.
    static func failure(_ state: PortState, _ cause: PortCause?) -> String {
        if state == .expired { return "Not approved in time" }
        return cause.map { Self.cause($0) } ?? "Stopped by the subscriber or customer"
    }

    /// Why numbers have left an order, or an empty text if their carrier has simply removed them.
    static func reason(of removal: PortRemoval) -> String {
        if removal.isByMerger { return "The two carriers merged, so no port is needed" }
        if removal.isFailure { return failure(removal.state.portState, removal.cause) }
        return removal.cause.map { cause($0) } ?? removal.obstacle.flatMap { obstacle($0) } ?? ""
    }

    /// The time to show for a port's deadline or due date. A port order's due date is shown exactly as it was chosen.
    static func shown(_ time: Timestamp, orderDueAt: Timestamp?, _ zone: CivilZone) -> Timestamp {
        time == orderDueAt ? time : zone.lastMinute(before: time)
    }

    /// What has become of a number's port, as a sentence for the user who just acted on it.
    static func result(of port: NumberPort, _ number: TelephoneNumber, _ site: Site) -> String {
        let (name, gaining) = (site.configuration.national(number), site.company(port.gaining))
        let losing = port.losing.map(site.company) ?? "The current carrier"
        let zone = site.ports.calendar(of: number).zone
        let due = site.clock(shown(port.dueAt, orderDueAt: port.order == nil ? nil : port.dueAt, zone), zone)
        let text =
            switch port.state {
            case .completed: "\(name) is now with \(gaining)"
            case .cooling: "\(name) ports to \(gaining) on \(due), unless the port is stopped before then"
            case .requested:
                "The port of \(name) is awaiting a response. \(losing) has until "
                    + "\(site.deadline(port.responseDeadline ?? port.dueAt, zone)); \(silence(port.silence))"
            case .approved: "The port is approved. \(name) ports to \(gaining) on \(due)"
            case .conflict: "The port of \(name) is on hold until the dispute is resolved"
            case .rejected: "The port of \(name) was rejected"
            case .cancelled: "The port of \(name) was canceled"
            case .expired: "The port of \(name) has expired"
            case .idle: "\(name) has no port"
            }
        return text.asSentence
    }

    static func dateProposed(to losing: OCN, _ site: Site) -> String {
        "\(site.company(losing)) was asked to accept the earlier date."
    }

    /// Says from when the gaining carrier can choose *Port now*. The text is empty if it can't.
    static func earlyStart(
        _ time: Timestamp?,
        _ state: PortState,
        by gaining: OCN,
        _ zone: CivilZone,
        _ request: PageRequest
    ) -> String {
        guard let time else { return "" }
        let opening = state == .requested ? "After the approval, " : ""
        let you = opening.isEmpty ? "You" : "you"
        let who = request.caller?.isCarrier(gaining) == true ? you : request.site.company(gaining)
        let when = time > request.now ? "from " + request.site.clock(time, zone) : "at any moment"
        return "\(opening)\(who) can choose Port now \(when), instead of waiting until the port is due."
    }

    /// A warning if this carrier has entered wrong PINs or is temporarily blocked, and otherwise an empty text.
    static func attempts(of ocn: OCN, _ request: PageRequest) -> String {
        guard let attempts = request.records.tables.ocn(ocn)?.record.portAttempts else { return "" }
        let now = request.now
        if let end = attempts.lockedUntil, now < end {
            return
                "Your company entered too many wrong \(PageCountry.pin)s, and can port by \(PageCountry.pin) again \(TimeWords.ahead(end, now: now))."
        }
        guard attempts.since.adding(milliseconds: PortAttempts.period) > now, attempts.failures > 0 else { return "" }
        let pins =
            attempts.failures == 1 ? "1 wrong \(PageCountry.pin)" : "\(attempts.failures) wrong \(PageCountry.pin)s"
        return "Your company entered \(pins) within the hour (limit: \(PortAttempts.limit))."
    }

    /// What happens to a port order's numbers if the losing carrier does not respond.
    static func silence(ofOrder silence: PortSilence) -> String {
        switch silence {
        case .approves: "otherwise they are auto-approved, unless the order lacks their account number"
        case .refuses: "otherwise they are not ported"
        }
    }

    /// What happens if the losing carrier does not respond.
    static func silence(_ silence: PortSilence) -> String {
        switch silence {
        case .approves: "otherwise the port is auto-approved, unless it lacks the account number"
        case .refuses: "otherwise the request expires"
        }
    }
}

extension NumberPort {
    /// The time by which the losing carrier must respond. An order that is due soon closes before the usual deadline.
    var responseDeadline: Timestamp? {
        respondBy.map { order == nil ? $0 : min($0, dueAt.adding(milliseconds: -PortRecord.cutoff)) }
    }
}
