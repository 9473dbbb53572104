import Numbering
import Registry

/// Where a port stands, as its own page and its number's page show it.
struct PortDisplay {
    let request: PageRequest
    let address: PortAddress
    /// Limited to what the visitor may see.
    let port: PortRecord
    let zone: CivilZone
    /// Asks the rules about a step of the visitor for some or all numbers, so that a page offers only what works.
    let refusal: (PortStep, [TelephoneNumber]?) -> Refusal?

    var site: Site { request.site }
    var isLosing: Bool { request.caller?.sides(with: port.losing, against: port.gaining) == true }

    /// Returns `nil` if there is no port that the visitor may see.
    init?<Home: PortHome>(_ request: PageRequest, _ shown: ShownPort, _ entry: Versioned<Home>) {
        guard let port = shown.port, let caller = request.caller else { return nil }
        let ports: Ports = request.site.ports
        (self.request, self.port, zone) = (request, port, ports.calendar(of: port).zone)
        address = shown.number.map { .number($0.record.number) } ?? port.address
        refusal = { ports.refusal(of: $0, numbers: $1, on: entry, caller: caller) }
    }

    func allows(_ step: PortStep) -> Bool { refusal(step, nil) == nil }
    func clock(_ time: Timestamp) -> String { site.clock(port.shown(time, in: zone), zone) }

    /// The display of the `port-status` partial.
    var display: Display {
        var display: Display = [
            "path": address.path,
            "portText": port.isReversed
                ? "Reversed" : port.status == .cooling ? PortWords.state(port.status) : PortWords.state(port.state),
            "portTag": PortWords.tag(port.status), "summary": summary, "answer": port.answer ?? "",
            "cause": port.conflictCause != nil || port.count == 0 ? port.cause.map { PortWords.cause($0) } ?? "" : "",
            "gaining": site.carrierDisplay(port.gaining) ?? [:], "losing": site.carrierDisplay(port.losing) ?? [:],
            "earlyStart": allows(.portNow) ? "" : earlyStart,
            "token": request.formToken, "request": request.records.identifiers.requestID().text,
        ]
        display["deadline"] = deadline
        return display
    }

    /// Like a rejection, this names no version, or the gaining carrier could make it fail by changing the port.
    var cancellation: PortAction? {
        guard allows(.cancel) else { return nil }
        return PortAction(
            label: request.caller?.role.isServed == true
                ? "Stop port" : isLosing ? "Stop port for the customer" : "Cancel port",
            path: address.path + "/cancel",
            style: .danger,
            question: port.count == 1
                ? "The number stays with its current carrier." : "All numbers stay with their current carrier.",
            fields: ["all": "1"]
        )
    }

    private var summary: String {
        let (gaining, losing) = (site.carrier(port.gaining), site.carrier(port.losing))
        let size: Int = port.count > 0 ? port.count : port.allNumbers.count
        let (numbers, were) = size == 1 ? ("The number", "was") : ("The numbers", "were")
        let (those, stay) = (size == 1 ? "this number" : PortWords.count(size), "\(numbers) \(were) not ported.")
        let asker: String =
            port.changedBy == .subscriber
            ? "The subscriber asked to port \(those) to \(gaining)." : "\(gaining) requested \(those)."
        let rest: String = port.agreed.isEmpty ? "" : " for \(port.asked.count) of them"
        return switch port.state {
        case .placing: "The numbers are being added. The port will then be sent to the losing carrier."
        case .requested: "\(asker) \(losing) must respond\(rest); \(PortWords.silence(port.silence))."
        case .approved where port.pin != nil:
            "\(PageCountry.pin) verified. \(numbers) will be ported to \(gaining) unless the port is stopped."
        case .approved: "\(numbers) will be ported to \(gaining)."
        case .moving: "\(numbers) will be ported to \(gaining). The port can no longer be stopped."
        case .conflict: "\(losing) disputes the port. The port expires unless the conflict is resolved."
        case .completed: "\(numbers) \(were) ported from \(losing) to \(gaining)."
        case .rejected where port.changedBy == nil: "The port was rejected at its deadline. \(stay)"
        case .rejected: "\(losing) rejected the port. \(stay)"
        case .cancelled where port.isReversed: "The port to \(gaining) was reversed. The number went back to \(losing)."
        case .cancelled: "Canceled by \(PortWords.party(port.changedBy)). \(stay)"
        case .expired: "The port was not approved in time. \(stay)"
        }
    }

    /// The next deadline and the progress toward it.
    private var deadline: Display? {
        guard let end = port.deadline else { return nil }
        let start = Double(port.changedAt.millisecondsSinceEpoch)
        let (whole, passed) = (
            Double(end.millisecondsSinceEpoch) - start, Double(request.now.millisecondsSinceEpoch) - start
        )
        return [
            "what": PortWords.deadline(in: port.status), "at": site.timeDisplay(port.shown(end, in: zone)),
            "percent": "\(whole > 0 ? min(100, max(0, Int(passed * 100 / whole))) : 100)", "clock": clock(end),
            "isNear": end < request.now.adding(milliseconds: 7_200_000),
        ]
    }

    /// Says from when the gaining carrier can choose *Port now*.
    private var earlyStart: String {
        guard let time = port.portNowFrom else { return "" }
        let opening = port.status == .requested ? "After the approval, " : ""
        let you = opening.isEmpty ? "You" : "you"
        let who = request.caller?.isCarrier(port.gaining) == true ? you : site.company(port.gaining)
        let when = time > request.now ? "from " + site.clock(time, zone) : "at any moment"
        return "\(opening)\(who) can choose Port now \(when), instead of waiting until the port is due."
    }
}
