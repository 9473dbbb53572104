import Formats
import Numbering
import Registry

/// A port reversal as its pages, and the pages that link to it, show it.
enum PortReversalDisplay {
    /// The maximum count of numbers in one list on a page.
    private static let shownNumbers = 100

    static func path(_ reversal: PortReversalRecord) -> String { "/port-reversals/\(reversal.id.uuid)" }

    static func path(of subject: PortAddress) -> String {
        switch subject {
        case .number(let number): "/numbers/\(number)"
        case .order(let id): "/port-orders/\(id.uuid)"
        }
    }

    /// Returns the page that asks to reverse a port, or `nil` if the visitor can't do that.
    static func requestPath(_ port: CompletedPort?, of subject: PortAddress, _ request: PageRequest) -> String? {
        guard let port, let caller = request.caller,
            request.site.portReversals.allowsRequest(subject, of: port, caller: caller)
        else { return nil }
        return path(of: subject) + "/reverse"
    }

    /// Returns the unanswered request to reverse a number's port, or `nil` if the visitor can see none.
    static func openRequest(for record: NumberRecord, _ request: PageRequest) async -> Display? {
        guard let caller = request.caller, let port = CompletedPort(record.port) else { return nil }
        for case let subject? in [.number(record.number), port.order.map(PortAddress.order)] {
            let open = await request.site.portReversals.reversals(about: subject, caller: caller).map(\.record).first {
                $0.port == port && $0.state(at: request.now) == .requested && $0.numbers.contains(record.number)
            }
            if let open { return row(open, request) }
        }
        return nil
    }

    /// The time zone of the reversal's first number, which the port queue uses too.
    private static func zone(of reversal: PortReversalRecord, _ site: Site) -> CivilZone {
        (reversal.numbers.first ?? reversal.skipped.values.joined().min()).map { site.ports.calendar(of: $0).zone }
            ?? .utc
    }

    /// Says who asked for a reversal and who answered, and when.
    static func steps(_ events: [PortEvent], of reversal: PortReversalRecord, _ site: Site) -> [Display] {
        let (port, zone) = (reversal.port, zone(of: reversal, site))
        let words = PortTimelineDisplay(gaining: port.gaining, losing: port.losing, zone: zone, site: site)
        return events.map { event in
            let label =
                switch event.kind {
                case .reversalRequested: "Requested by"
                case .reversalWithdrawn: "Withdrawn by"
                default: "Decided by"
                }
            return ["label": label, "who": words.who(event), "clock": site.clock(event.time, zone)]
        }
    }

    static func row(_ reversal: PortReversalRecord, _ request: PageRequest) -> Display {
        let site = request.site
        let state = reversal.state(at: request.now)
        let isMine = request.caller?.sides(with: reversal.respondent, against: reversal.requester) ?? false
        var subject = "Port order, " + CountWords.counted(reversal.numbers.count, "number")
        if case .number(let number) = reversal.subject { subject = site.configuration.national(number) }
        let (text, tag) =
            switch state {
            case .requested: isMine ? ("Awaiting your response", "tag-warn") : ("Awaiting response", "tag-violet")
            case .approved: ("Reversing", "tag-violet")
            case .completed: ("Reversed", "tag-ok")
            case .failed, .declined, .expired: (state.rawValue.capitalizedFirst, "tag-bad")
            case .withdrawn: ("Withdrawn", "")
            }
        return [
            "path": path(reversal), "subject": subject, "stateText": text, "class": tag,
            "gaining": site.carrierDisplay(reversal.port.gaining) ?? [:],
            "losing": site.carrierDisplay(reversal.port.losing) ?? [:],
            "requested": site.timeDisplay(reversal.requestedAt), "deadline": site.timeDisplay(reversal.respondBy),
        ]
    }

    static func details(_ reversal: PortReversalRecord, _ request: PageRequest) -> Display {
        let site = request.site
        let state = reversal.state(at: request.now)
        var display = row(reversal, request)
        display["subjectPath"] = reversal.subject.map(path(of:)) ?? ""
        display["ported"] = site.timeDisplay(reversal.port.portedAt)
        display["cause"] = reversal.cause.sentence
        display["respondBy"] = site.deadline(reversal.respondBy, zone(of: reversal, site))
        display["respondent"] = reversal.respondent.map(site.carrier) ?? ""
        display["isOpen"] = state == .requested
        display["isWorking"] = state == .approved
        display["isCompleted"] = state == .completed
        display["count"] = CountWords.counted(reversal.numbers.count, "number")
        if reversal.isWholeOrder, !reversal.numbers.isEmpty { display["returned"] = list(reversal.numbers, site) }
        display["skipped"] = reversal.skipped.sorted { $0.key < $1.key }.map { code, numbers -> Display in
            list(numbers, site).merging(["reason": reason(code)]) { $1 }
        }
        return display
    }

    private static func list(_ numbers: [TelephoneNumber], _ site: Site) -> Display {
        let hidden = numbers.count - shownNumbers
        return [
            "listCount": CountWords.counted(numbers.count, "number"),
            "numbers": numbers.prefix(shownNumbers).map(site.numberDisplay),
            "others": hidden > 0 ? "and \(ProgressText.grouped(hidden)) more" : "",
        ]
    }

    /// Explains a problem code that keeps a number from being returned.
    private static func reason(_ code: String) -> String {
        switch code {
        case Refusal.notAssigned.code: "The number was released"
        case Refusal.portState(.idle).code: "The number was already returned, or has had another port since"
        case Refusal.notFound.code: "No node has the number's record from before the port"
        default: PortWords.obstacle(code) ?? code
        }
    }
}
