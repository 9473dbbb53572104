import Numbering
import Registry

/// The forms of a port's page that work the port out: dates, corrections, routing, remarks and resubmissions.
extension PortDisplay {
    func forms(problem: Explanation?) -> Display {
        let policy: PortingPolicy = site.ports.policy.following(site.ports.calendar(of: port))
        var display: Display = [
            "due": clock(port.dueAt), "dueTime": site.timeDisplay(port.shown(port.dueAt, in: zone)),
            "hasApproval": port.pin == nil && !port.agreed.isEmpty, "zone": zone.longName, "isLosing": isLosing,
            // A visitor who can choose any other due date can also postpone by a minute.
            "canMove": allows(.move(to: port.dueAt.adding(milliseconds: 60_000))), "dueValue": dueValue,
            "latestDays": CountWords.counted(port.isSimple ? policy.simpleDays : policy.otherDays, "business day"),
            "canRemark": allows(.remark("?")), "typedRemark": request.form.raw("text") ?? "",
        ]
        display["proposal"] = proposal
        display["otherDesk"] = otherDesk
        display["detailsChange"] = detailsChange

        if allows(.route(.none)),
            var form = PortRoutingForm(request: request).display(
                to: port.gaining,
                request.form,
                otherwise: port.routing.common,
                action: address.path + "/routing"
            )
        {
            form["takesRows"] = !port.isInNumber
            if isAnswer(to: "routing") { form["isUnfolded"] = true }
            display["routingChange"] = form.merging(list(of: ["routing"], problem)) { $1 }
        }
        return display.merging(list(of: ["approve", "reject", "cancel"], problem)) { $1 }
    }

    /// The form that resumes a disputed port, or requests numbers again. `failed` are those that await a correction.
    func resubmission(of failed: [TelephoneNumber], problem: Explanation?) -> Display? {
        // Numbers that failed for different reasons need different corrections, so the most common reason comes first.
        let groups = Dictionary(grouping: port.removals) { "\($0.state) \($0.cause?.rawValue ?? "")" }.sorted {
            $0.key < $1.key
        }
        .map { $1.flatMap(\.numbers).filter(failed.isSortedAndContains).sorted() }
        let numbers: [TelephoneNumber] = groups.max { $0.count < $1.count } ?? []
        // An order gives its failed numbers a new one.
        let obstacle: Refusal? =
            port.isInNumber || numbers.isEmpty
            ? refusal(.resubmit(), nil) : site.ports.policy.refusal(ofResubmitting: port, at: request.now)
        let canDismiss: Bool = port.needsCorrection && !failed.isEmpty
        guard obstacle == nil || canDismiss, request.may(.resubmitPort, .init(ocn: port.gaining)) else { return nil }
        var form: Display = PortDetailsDisplay.fields(request.form, otherwise: port.details)
        form["obstacle"] = obstacle.map { Explanation($0, site: site).title } ?? ""
        (form["canDismiss"], form["isUnfolded"]) = (canDismiss, !port.isDismissed || isAnswer(to: "resubmit"))
        form["wasStopped"] = port.removals.contains {
            $0.isFailure && $0.state == .cancelled && $0.numbers.contains(where: numbers.isSortedAndContains)
        }
        form["failedCount"] = numbers.count < failed.count ? PortWords.count(failed.count) : ""
        if !port.isInNumber, !numbers.isEmpty {
            form.merge(list(of: ["resubmit"], problem, otherwise: numbers)) { $1 }
            form["size"] = PortWords.count(numbers.count)
            // The others may still be on their way, and a business wants its numbers on one day.
            form["dueValue"] = port.closesAt > request.now ? dueValue : request.form.raw("due") ?? ""
        }
        // A port that is resumed has a form of its own for the routing.
        if !numbers.isEmpty {
            form["routingForm"] = PortRoutingForm(request: request).display(
                to: port.gaining,
                request.form,
                otherwise: port.routing.common
            )
        }
        return form
    }

    private var dueValue: String { request.form.raw("due") ?? String(zone.reading(port.dueAt).description.prefix(16)) }

    private func isAnswer(to verb: String) -> Bool { request.ownAddress.hasSuffix("/" + verb) }

    /// A refused list returns only to its own form, because another one removes numbers from the port.
    private func list(of verbs: [String], _ problem: Explanation?, otherwise numbers: [TelephoneNumber] = []) -> Display
    {
        guard verbs.contains(where: isAnswer(to:)) else {
            return ["csv": numbers.map(\.description).joined(separator: "\n"), "listColumns": ""]
        }
        return ["csv": request.form.raw("csv") ?? "", "listColumns": request.listColumns(after: problem) ?? ""]
    }

    /// The request for an earlier date, if there is one.
    private var proposal: Display? {
        port.proposedDueAt.map {
            [
                "asker": site.company(port.gaining), "answerer": site.company(port.losing), "earlier": clock($0),
                "earlierValue": $0.description, "agreedValue": port.dueAt.description,
                "canAccept": request.may(.approvePort, .init(ocn: port.losing)),
                "canWithdraw": request.may(.requestPort, .init(ocn: port.gaining)),
            ]
        }
    }

    private var otherDesk: Display? {
        guard let desk = request.caller.flatMap({ site.ports.otherDesk(of: port, for: $0) }) else { return nil }
        let contacts = desk.contacts.map { contact -> Display in
            [
                "contactName": contact.name, "contactMail": contact.mail,
                "contactPhone": contact.telephone.map(site.configuration.national) ?? "",
            ]
        }
        return ["deskCompany": site.company(desk.ocn), "contacts": contacts, "hasContacts": !contacts.isEmpty]
    }

    private var detailsChange: Display? {
        guard port.details.corrections < PortDetails.correctionLimit, allows(.correct(.none)) else {
            return nil
        }
        var form = PortDetailsDisplay.fields(request.form, otherwise: port.details)
        // The page can also have these fields for an order's rejected numbers.
        form["idPrefix"] = "new-"
        form["isUnfolded"] = isAnswer(to: "correct")
        form["correctionsLeft"] = CountWords.counted(
            Int(PortDetails.correctionLimit - port.details.corrections),
            "more time"
        )
        return form
    }
}
