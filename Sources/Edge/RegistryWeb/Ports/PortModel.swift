import Numbering
import Registry

/// A port's status, history, next step and available actions, limited to what the visitor may see.
struct PortModel {
    let request: PageRequest
    let entry: Versioned<NumberRecord>
    let port: NumberPort
    /// The path of the page to return to after a form is submitted.
    var next = ""
    /// Whether the model is for the port's own page, which has the form that resubmits the port.
    var isOwnPage = false
    /// The first of the actions, which only the port's own page has.
    var portNow: PortAction?
    private let verdict: PortVerdict?

    private var site: Site { request.site }
    private var record: NumberRecord { entry.record }

    /// Creates the model, or returns `nil` if the visitor may not see the port.
    init?(_ request: PageRequest, _ entry: Versioned<NumberRecord>, next: String = "") {
        guard let port = entry.record.port, entry.record.showsPort(to: request.caller) else { return nil }
        self.request = request
        self.entry = entry
        self.port = port
        self.next = next
        let reader = port.showsDetails(to: request.caller) ? request.caller : nil
        verdict = reader.flatMap { request.site.portQueue.verdict(onPortOf: entry.record, for: $0) }
    }

    var model: Model {
        var model: Model = [
            "number": site.numberModel(record.number),
            "portText": port.isReversed ? "Reversed" : PortWords.state(port.state),
            "portTag": PortWords.tag(port.state),
            "summary": summary, "isPortOpen": port.isOpen, "isPorted": port.state == .completed,
            "hasPIN": port.hasPIN,
            "gaining": site.carrierModel(port.gaining) ?? [:], "requested": site.timeModel(port.requestedAt),
            "cause": port.cause.map { PortWords.cause($0) } ?? "",
            "path": PortAddress.number(record.number).path, "version": "\(entry.version)", "next": next,
            "token": request.formToken, "request": request.records.identifiers.requestID().text,
            "steps": steps,
        ]
        if let losing = port.losing { model["losing"] = site.carrierModel(losing) ?? [:] }
        if let deadline { model["deadline"] = deadline }
        if port.showsDetails(to: request.caller) {
            if let order = port.order { model["orderPath"] = "/port-orders/" + order.uuid }
            model["answer"] = port.details.readable.answer ?? ""
            model["csr"] = PortDetailsModel.facts(port.details.readable, besideVerdict: isOwnPage && verdict != nil)
            model["verdict"] = verdict.map { PortVerdictModel.make($0, port.details.readable, request.site) }
        }
        if port.order == nil, PageRoute.admits(request.caller, .operation(.listPorts)) {
            model["deskPath"] = PortAddress.number(record.number).path
        }
        if port.state == .completed, record.ocn == port.gaining {
            model["reversePath"] = PortReversalModel.requestPath(
                CompletedPort(port),
                of: .number(record.number),
                request
            )
        }
        model["earlyStart"] = PortWords.earlyStart(port.portNowFrom, port.state, by: port.gaining, zone, request)
        if port.isOpen, let cause = port.formerCause { model["formerCause"] = PortWords.cause(cause).lowercasedFirst }
        model.merge(choices) { _, new in new }
        return model
    }

    // MARK: - Text

    private var summary: String {
        let gaining = site.carrier(port.gaining)
        let losing = port.losing.map { site.carrier($0) } ?? "the current carrier"
        return switch port.state {
        case .idle: ""
        case .cooling:
            "\(PageCountry.pin) verified. The number ports to \(gaining) unless stopped during the hold period."
        case .requested where port.changedBy == .subscriber:
            "The subscriber asked to port this number to \(gaining). \(losing) must respond; "
                + PortWords.silence(port.silence) + "."
        case .requested:
            "\(gaining) requested this number. \(losing) must respond; \(PortWords.silence(port.silence))."
        case .approved: "The number will be ported to \(gaining)."
        case .conflict: "\(losing) disputes the port. The port expires unless the conflict is resolved."
        case .completed: "The number was ported from \(losing) to \(gaining)."
        case .rejected where port.changedBy == nil: "The port was rejected at its deadline. The number was not ported."
        case .rejected: "\(losing) rejected the port. The number was not ported."
        case .cancelled where port.isReversed: "The port to \(gaining) was reversed. The number went back to \(losing)."
        case .cancelled: "Canceled by \(PortWords.party(port.changedBy)). The number was not ported."
        case .expired: "The port was not approved in time. The number was not ported."
        }
    }

    /// The next deadline and the progress toward it.
    private var deadline: Model? {
        guard let end = port.deadline else { return nil }
        let text =
            switch port.state {
            case .requested: "Response due"
            case .conflict: "Expires on"
            default: "Ports on"
            }
        let start = port.changedAt.millisecondsSinceEpoch
        let whole = Double(end.millisecondsSinceEpoch) - Double(start)
        let passed = Double(request.now.millisecondsSinceEpoch) - Double(start)
        let percent = whole > 0 ? min(100, max(0, Int(passed * 100 / whole))) : 100
        return [
            "what": text, "at": site.timeModel(shown(end)), "percent": "\(percent)",
            "clock": clock(end),
            "isNear": end.millisecondsSinceEpoch < request.now.adding(milliseconds: 7_200_000).millisecondsSinceEpoch,
        ]
    }

    private var zone: CivilZone { site.ports.calendar(of: record.number).zone }

    /// The time to show for an upcoming step.
    private func shown(_ time: Timestamp) -> Timestamp {
        PortWords.shown(time, orderDueAt: port.order == nil ? nil : port.dueAt, zone)
    }

    private func clock(_ time: Timestamp) -> String { site.clock(shown(time), zone) }

    /// The past and upcoming steps, in order.
    private var steps: [Model] {
        var steps = [
            step(
                "done",
                "Requested" + (port.hasPIN ? " with a valid \(PageCountry.pin)" : " without a \(PageCountry.pin)"),
                port.requestedAt
            )
        ]
        if let approvedAt = port.approvedAt {
            let byTime = approvedAt == port.silenceAt
            steps.append(step("done", byTime ? "Auto-approved" : "Approved", approvedAt))
        }
        switch port.state {
        case .requested:
            if let respondBy = port.responseDeadline { steps.append(step("next", "Response due", respondBy)) }
            steps.append(step("later", "Ports if approved", port.dueAt))
        case .cooling, .approved: steps.append(step("next", "Ports", port.dueAt))
        case .conflict:
            steps.append(step("now", "In conflict", port.changedAt))
            if let end = port.conflictUntil { steps.append(step("next", "Expires", end)) }
        case .completed: steps.append(step("done", "Ported", port.changedAt))
        case .cancelled where port.isReversed:
            steps += [step("done", "Ported", port.dueAt), step("stopped", "Reversed", port.changedAt)]
        case .rejected, .cancelled, .expired:
            let who = port.changedBy.map { " by " + PortWords.party($0) } ?? ""
            steps.append(step("stopped", PortWords.state(port.state) + who, port.changedAt))
        case .idle: break
        }
        return steps
    }

    private func step(_ kind: String, _ text: String, _ time: Timestamp) -> Model {
        let isAhead = kind == "next" || kind == "later"
        return [
            "kind": kind, "stepText": text, "at": site.timeModel(isAhead ? shown(time) : time),
            "clock": isAhead ? clock(time) : "",
        ]
    }

    // MARK: - Actions

    /// Whether the visitor may perform a port action, according to the same rules that apply when the form is
    /// submitted.
    func permits(_ step: PortStep) -> Bool {
        guard let caller = request.caller else { return false }
        return request.site.ports.refusal(of: step, on: entry, caller: caller) == nil
    }

    private var actions: [PortAction] {
        let path = PortAddress.number(record.number).path
        let seen: KeyValuePairs = ["version": "\(entry.version)", "next": next]
        let doubt = verdict.flatMap { $0.result.isMismatch ? $0.summary + " The number ports out anyway." : nil }
        let approval = PortAction(
            label: "Approve port",
            path: path + "/approve",
            style: doubt == nil ? .main : .plain,
            question: doubt ?? "",
            fields: seen
        )
        let isLosing: Bool = request.caller?.sides(with: port.losing, against: port.gaining) == true
        // Like a rejection, this names no version, or the gaining carrier could make it fail by changing the port.
        let cancellation = PortAction(
            label: request.caller?.role.isServed == true
                ? "Stop port" : isLosing ? "Stop port for the customer" : "Cancel port",
            path: path + "/cancel",
            style: .danger,
            question: "The number stays with its current carrier.",
            fields: ["next": next]
        )
        return [
            portNow, permits(.approve(dueAt: nil)) ? approval : nil,
            permits(.cancel) ? cancellation : nil,
        ].compactMap(\.self)
    }

    /// The form with which the losing carrier rejects or disputes a port.
    static func objection(rejecting rejection: [PortCause], disputing dispute: [PortCause], _ request: PageRequest)
        -> Model?
    {
        let steps = [("reject", rejection), ("dispute", dispute)].filter { !$0.1.isEmpty }.map {
            verb,
            causes -> Model in
            let options = causes.map { ($0.rawValue, PortWords.cause($0)) }
            return [
                "verb": verb, "label": verb.capitalizedFirst + " port",
                "causes": Choices.model(options, chosen: request.form["cause"]),
            ]
        }
        return steps.first?.merging(["objections": steps, "typedRemarks": request.form["remarks"] ?? ""]) { $1 }
    }

    /// A cause that fits both steps is offered for the one that suits the port: a rejection before the approval, a dispute after it.
    private var objection: Model? {
        // The rules accept a repeated rejection, for the sake of programs.
        let rejection = port.isOpen ? PortCause.allCases.filter { permits(.reject($0)) } : []
        let dispute = PortCause.allCases.filter { permits(.dispute($0)) }
        return port.state == .requested
            ? Self.objection(rejecting: rejection, disputing: dispute.filter { !rejection.contains($0) }, request)
            : Self.objection(rejecting: rejection.filter { !dispute.contains($0) }, disputing: dispute, request)
    }

    private var choices: Model {
        let (actions, objection, canResubmit) = (
            actions, objection, !isOwnPage && (port.isOpen || port.needsCorrection) && permits(.resubmit())
        )
        var model: Model = [
            "actions": actions.map(\.model), "canResubmit": canResubmit,
            "hasChoices": !actions.isEmpty || objection != nil || canResubmit,
        ]
        model["objection"] = objection
        if port.state == .conflict, let caller = request.caller,
            case .portTooEarly(let until) = request.site.ports.refusal(
                of: .resubmit(),
                on: entry,
                caller: caller
            )
        {
            model["resubmitFrom"] = clock(until)
        }
        return model
    }
}
