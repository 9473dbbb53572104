import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Display text for ports.
enum PortWords {
    /// Formats a count of phone numbers, such as `300 numbers`.
    static func count(_ count: Int) -> String { CountWords.counted(count, "number") }

    /// Formats a port's size, such as `6 of 9 numbers` if some numbers have left it and others remain.
    static func count(_ remaining: Int, of requested: Int) -> String {
        (remaining > 0 && remaining < requested ? ProgressText.grouped(remaining) + " of " : "") + count(requested)
    }

    static func size(of port: PortRecord) -> String { count(port.count, of: port.allNumbers.count) }

    /// What happens at an open port's next deadline.
    static func deadline(in state: PortState) -> String {
        state == .requested ? "Response due" : state == .conflict ? "Expires on" : "Ports on"
    }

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
        String(cause.sentence.dropLast()).replacing("ZIP or postal code", with: PageCountry.current.plan.postalCodeWord)
    }

    /// Why a port failed. `state` is `.rejected`, `.expired`, or `.cancelled` if the subscriber stopped the port.
    static func failure(_ state: PortState, _ cause: PortCause?) -> String {
        if state == .expired { return "Not approved in time" }
        return cause.map { Self.cause($0) } ?? "Stopped by or for the customer"
    }

    /// Why numbers have left an order, or an empty text if their carrier has simply removed them.
    static func reason(of removal: PortRemoval) -> String {
        if removal.isByMerger { return "The two carriers merged, so no port is needed" }
        if removal.isFailure { return failure(removal.state.portState, removal.cause) }
        return removal.cause.map { cause($0) } ?? removal.obstacle.flatMap { obstacle($0) } ?? ""
    }

    /// What has become of a port, as a sentence for the user who just acted on it.
    static func result(of port: PortRecord, _ site: Site) -> String {
        let numbers: [TelephoneNumber] = port.count > 0 ? port.numbers : port.allNumbers
        let name: String = numbers.count == 1 ? site.configuration.national(numbers[0]) : count(numbers.count)
        let (gaining, zone) = (site.company(port.gaining), site.ports.calendar(of: port).zone)
        let due: String =
            "\(name) will be ported to \(gaining) on \(site.clock(port.shown(port.dueAt, in: zone), zone))"
        let text =
            switch port.state {
            case .completed: "\(name) \(numbers.count == 1 ? "is" : "are") now with \(gaining)"
            case .placing, .requested:
                "The port of \(name) is awaiting a response. \(site.company(port.losing)) has until "
                    + "\(site.deadline(port.answerDeadline, zone)); \(silence(port.silence))"
            case .approved where port.pin != nil: due + ", unless the port is stopped before then"
            case .approved: "The port is approved. " + due
            case .moving: "The port was started. The numbers port in one minute"
            case .conflict: "The port of \(name) is on hold until the dispute is resolved"
            case .rejected: "The port of \(name) was rejected"
            case .cancelled: "The port of \(name) was canceled"
            case .expired: "The port of \(name) has expired"
            }
        return text.asSentence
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

    /// What happens if the losing carrier does not respond.
    static func silence(_ silence: PortSilence) -> String {
        switch silence {
        case .approves: "otherwise the port is auto-approved, but only if its account number is right"
        case .refuses: "otherwise the request expires"
        }
    }
}
