import Numbering
import Registry

extension PortDisplay {
    /// The port on its number's page, which is all that an owner sees of it. There, a port can only be stopped.
    func card(of record: NumberRecord) -> Display {
        var card: Display = display
        let hasDesk: Bool = PageHandler.admits(request.caller, .operation(.listPorts))
        (card["deskPath"], card["isInOrder"]) = (hasDesk ? port.address.path : "", !port.isInNumber)
        card["needsDesk"] = allows(.approve()) || port.needsCorrection && allows(.resubmit())
        (card["steps"], card["actions"]) = (record.port.map(steps) ?? [], [cancellation?.display].compactMap(\.self))
        card["csr"] = PortDetailsDisplay.facts(port.details)
        card["reversePath"] = reversePath(of: record)
        return card
    }

    func reversePath(of record: NumberRecord) -> String? {
        guard record.ocn == port.gaining else { return nil }
        return PortReversalDisplay.requestPath(CompletedPort(record.port), of: address, request)
    }

    /// The past and upcoming steps, in order.
    private func steps(of stored: NumberPort) -> [Display] {
        func step(_ kind: String, _ text: String, _ time: Timestamp) -> Display {
            let isAhead = kind == "next" || kind == "later"
            return [
                "kind": kind, "stepText": text, "at": site.timeDisplay(isAhead ? port.shown(time, in: zone) : time),
                "clock": isAhead ? clock(time) : "",
            ]
        }
        let request: String = "Requested \(stored.hasPIN ? "with a valid" : "without a") \(PageCountry.pin)"
        var steps: [Display] = [step("done", request, stored.requestedAt)]
        if let time = stored.approvedAt {
            steps.append(step("done", time == stored.silenceAt ? "Auto-approved" : "Approved", time))
        }
        switch port.state {
        case .placing, .requested:
            steps += [
                step("next", "Response due", port.answerDeadline), step("later", "Ports if approved", port.dueAt),
            ]
        case .approved, .moving: steps.append(step("next", "Ports", port.dueAt))
        case .conflict:
            steps += [
                step("now", "In conflict", port.changedAt), step("next", "Expires", port.conflictUntil ?? port.dueAt),
            ]
        case .completed: steps.append(step("done", "Ported", port.changedAt))
        case .cancelled where port.isReversed:
            steps += [step("done", "Ported", port.dueAt), step("stopped", "Reversed", port.changedAt)]
        case .rejected, .cancelled, .expired:
            let who = port.changedBy.map { " by " + PortWords.party($0) } ?? ""
            steps.append(step("stopped", PortWords.state(port.state) + who, port.changedAt))
        }
        return steps
    }
}
