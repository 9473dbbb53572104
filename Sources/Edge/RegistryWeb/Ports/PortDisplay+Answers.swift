import Numbering
import Registry

/// The main steps on a port's page: approving, objecting, stopping, resuming and *Port now*.
extension PortDisplay {
    func answers(to verdict: PortVerdict?, at version: UInt64) -> Display {
        let canApprove: Bool = (!port.asked.isEmpty || port.state == .conflict) && allows(.approve())
        let suggested =
            port.count == 1 ? nil : verdict.flatMap { PortVerdictDisplay.answer($0, port, due: clock(port.dueAt)) }
        let doubt = verdict.flatMap { $0.result.isMismatch || $0.groups.count > 1 ? $0.summary + " " : nil } ?? ""
        let approvalDue: String = clock(port.proposedDueAt ?? port.dueAt)
        let approval = PortAction(
            label: port.count == 1 ? "Approve port" : "Approve all numbers",
            path: address.path + "/approve",
            style: doubt.isEmpty ? .main : .plain,
            question: port.count > 1
                ? doubt + "All the numbers that are waiting port out on \(approvalDue)."
                : doubt.isEmpty ? "" : doubt + "The number ports out anyway.",
            fields: port.isInNumber ? ["version": "\(version)"] : ["reschedulings": "\(port.reschedulings)"]
        )
        // The form for resubmitting is then about the numbers that have left the port.
        let canResume: Bool = port.state == .conflict && !port.removals.isEmpty && allows(.resubmit())
        let resumption =
            canResume ? PortAction(label: "Resume port", path: address.path + "/resubmit", style: .main) : nil
        let cancellation: PortAction? = cancellation
        let actions: [PortAction?] = [portNow, canApprove ? suggested ?? approval : resumption, cancellation]
        // The rules treat waiting and approved numbers differently, so ask about one of each.
        let samples: [TelephoneNumber] = [port.asked.first, port.agreed.first].compactMap(\.self)
        let causes = PortCause.allCases.filter { cause in samples.contains { refusal(.reject(cause), [$0]) == nil } }
        let isPicking: Bool = request.form.flag(PortStepPages.pickingField)
        var display: Display = [
            "actions": actions.compactMap { $0?.display }, "doubt": doubt, "suggested": suggested != nil,
            "approvalDue": approvalDue, "canApprove": canApprove, "canReject": !causes.isEmpty,
            "canCancel": cancellation != nil, "causes": choices(causes), "isPicking": isPicking,
            "isAll": isPicking && request.form.flag("all"),
            "canPick": port.count > 1 && (canApprove || cancellation != nil || !causes.isEmpty),
            "pickText": canApprove ? "Other answer" : causes.isEmpty ? "Remove numbers" : "Reject numbers",
            "typedRemarks": request.form["remarks"] ?? "",
        ]
        display["objection"] = objection(rejecting: port.count == 1 ? causes : [])
        if port.state == .conflict, case .portTooEarly(let until) = refusal(.resubmit(), nil) {
            display["resubmitFrom"] = clock(until)
        }
        return display
    }

    /// The gaining carrier's main step on the agreed day.
    private var portNow: PortAction? {
        guard allows(.portNow) else { return nil }
        let when =
            port.isInNumber ? "The number ports at once." : "The numbers port in one minute, and that can't be stopped."
        return PortAction(
            label: "Port now",
            path: address.path + "/now",
            style: .main,
            question: when + " Calls then go to \(site.company(port.gaining)), so its switch must be ready."
        )
    }

    /// The form that rejects or disputes the whole port. A cause that fits both steps is offered for the one that suits the
    /// port: a rejection before the approval, a dispute after it.
    private func objection(rejecting causes: [PortCause]) -> Display? {
        let dispute = PortCause.allCases.filter {
            allows(.dispute($0)) && (port.state != .requested || !causes.contains($0))
        }
        let steps = [("reject", causes.filter { !dispute.contains($0) }), ("dispute", dispute)].filter { !$0.1.isEmpty }
            .map { ["verb": $0, "label": $0.capitalizedFirst + " port", "causes": choices($1)] as Display }
        return steps.first?.merging(["objections": steps]) { $1 }
    }

    private func choices(_ causes: [PortCause]) -> [Display] {
        Choices.display(causes.map { ($0.rawValue, PortWords.cause($0)) }, chosen: request.form["cause"])
    }
}
