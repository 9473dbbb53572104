import Formats
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// Says what a port-in does with each group of its numbers.
struct PortInDisplay {
    let plan: PortInPlan
    let form: PortInForm
    let request: PageRequest

    private var site: Site { request.site }
    private var leftOut: Int { plan.obstacles.count + form.list.unread.count }

    func display(isSubmitted: Bool) -> Display {
        let good = plan.groups.filter { isSubmitted ? $0.isPlaced : $0.stage != nil }
        let size = PortWords.count(good.reduce(0) { $0 + $1.numbers.count })
        let obstructed = plan.obstacles.sorted { $0.key < $1.key }.map { number, obstacles in
            let titles = obstacles.map { Explanation($0, site: site, reader: request.caller, zone: form.zone).title }
            return OutcomeRow(
                number: number,
                outcome: "not portable",
                tag: "tag-bad",
                detail: titles.joined(separator: " ")
            )
        }
        let rows =
            form.list.unread.map { OutcomeRow.invalid($0.text, Explanation($0.problem).sentence) }
            + site.folded(obstructed)
        let results: Display = [
            "heading": isSubmitted ? "\(size) submitted" : "\(size) can be ported", "size": size,
            "isSubmitted": isSubmitted,
            "groups": plan.groups.map(display(of:)), "gainer": site.company(plan.gaining).asSentence,
            "unusedColumns": form.unusedColumns, "hasReadings": !isSubmitted && !form.readings.isEmpty,
            "readings": form.readings.map(\.display),
            "newCustomer": plan.newCustomer?.label ?? "",
            "run": isSubmitted || !plan.canBePlaced ? "" : leftOut > 0 ? "rest" : "checked",
            "leftOut": leftOut > 0 ? PortWords.count(leftOut) : "",
            "rows": Array(rows.prefix(PortOrderNumbersDisplay.rowLimit)),
        ]
        return ["results": results, "isFinished": isSubmitted && good.count == plan.groups.count]
    }

    /// The error to show instead of a plan, if the form is about just one port or order, or if one field fails them all.
    var onlyProblem: Explanation? {
        if plan.groups.isEmpty, leftOut == 1, let refusal = plan.obstacles.first?.value.first {
            return Explanation(refusal, site: site, reader: request.caller, zone: form.zone)
        }
        let problems = plan.groups.compactMap(problem)
        guard problems.count == plan.groups.count, Set(problems.map(\.sentence)).count == 1 else { return nil }
        return problems.count == 1 || problems[0].field != nil ? problems[0] : nil
    }

    /// What became of the only group.
    var notice: String {
        let rest = leftOut > 0 ? " Left out: \(PortWords.count(leftOut))." : ""
        return outlook(of: plan.groups[0]) + rest + form.unusedColumns
    }

    func path(of group: PortInPlan.Group) -> String {
        guard case .placed(let port) = group.stage else { return "" }
        let hasPage: Bool = port.state.isOpen && PageHandler.admits(request.caller, .operation(.listPorts))
        return hasPage || !port.isInNumber ? port.address.path : "/numbers/\(group.numbers[0])"
    }

    private func display(of group: PortInPlan.Group) -> Display {
        let problem = problem(of: group)
        let lrns = group.routingNumbers.prefix(3).map { request.country.written(lrn: $0) }.joined(separator: ", ")
        let hasAddress: Bool = group.numbers.contains {
            !SIPAddresses.inOrder(group.routing.routing(of: $0).reachability).isEmpty
        }
        let first: String = hasAddress ? ", first to the SIP address" + (lrns.isEmpty ? "" : " and otherwise") : ""
        let through =
            lrns.isEmpty
            ? "" : PageCountry.terms(" through LRN ") + lrns + (group.routingNumbers.count > 3 ? " and others" : "")
        return [
            "size": PortWords.count(group.numbers.count), "loser": group.losing.map(site.company) ?? "",
            "ranges": site.ranges(group.numbers, limit: 20), "href": path(of: group),
            "failure": problem.map { $0.sentence + ($0.isUnknown || group.hasWrongPIN ? " " + $0.advice : "") } ?? "",
            "outlook": outlook(of: group),
            "csr": PortDetailsDisplay.facts(form.portIn.rows.isEmpty ? .none : group.draft.details),
            "calls": group.numbers.isEmpty
                ? "" : "Calls then go to \(site.company(plan.gaining))\(first)\(through)".asSentence,
            "warnings": (PortWarning.all(of: group).map { site.readable($0.detail) } + anonymity(of: group)).map {
                ["text": $0] as Display
            },
            "routingFacts": PortRoutingForm(request: request).facts(group.routing, of: group.numbers),
        ]
    }

    private func outlook(of group: PortInPlan.Group) -> String {
        if case .placed(let port) = group.stage { return PortWords.result(of: port, site) }
        guard let dueAt = group.dueAt else {
            return "If the \(PageCountry.pin) is right, the number ports at once, unless a hold period applies."
        }
        let zone = site.ports.calendar(ofOrder: group.numbers).zone
        let due = "One port, due \(group.isOrder ? site.clock(dueAt, zone) : site.deadline(dueAt, zone))."
        guard let silence = group.silence else { return "\(due) \(PageCountry.pin) verified, so it needs no approval." }
        return due
            + (silence == .approves
                ? " The losing carrier reviews it, and without an answer it is auto-approved if it has the customer's account number."
                : " It needs the losing carrier's approval.")
    }

    /// A mistyped number would be a stranger's, and its carrier could not tell from the request.
    private func anonymity(of group: PortInPlan.Group) -> [String] {
        let details = group.draft.details
        guard !group.isPlaced, group.draft.pin == nil, details.accountNumber == nil,
            request.caller?.role.isServed == false
        else { return [] }
        let missing: String = details.name == nil ? "name or account number" : "account number"
        return ["There is no \(missing), so the losing carrier can't check that this is your customer."]
    }

    private func problem(of group: PortInPlan.Group) -> Explanation? {
        guard case .failure(let failure) = group.outcome else { return nil }
        var explanation =
            PortRoutingForm.rowProblem(failure, group.draft.routing, site)
            ?? Explanation(failure, site: site, reader: request.caller, zone: form.zone)
        if explanation?.isUnknown == true {
            explanation?.advice = "Preview the list again to see whether these numbers have a port."
        }
        return explanation
    }
}
