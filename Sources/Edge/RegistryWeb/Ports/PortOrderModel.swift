import Formats
import Numbering
import Registry

/// A port order's numbers, its deadline and the party that must act next, limited to what the visitor may see.
struct PortOrderModel {
    let request: PageRequest
    let order: PortRecord
    /// The time zone of the order's numbers.
    let zone: CivilZone

    private var site: Site { request.site }

    private var isForVisitor: Bool { request.caller?.sides(with: order.losing, against: order.gaining) ?? false }

    var model: Model {
        var model: Model = [
            "id": order.id.uuid, "path": "/port-orders/" + order.id.uuid, "title": size,
            "stateText": PortWords.state(order.state), "tag": PortWords.tag(order.state.portState),
            "gaining": site.carrierModel(order.gaining) ?? [:], "losing": site.carrierModel(order.losing) ?? [:],
            "due": site.clock(order.dueAt, zone), "dueTime": site.timeModel(order.dueAt),
            "reference": order.reference ?? "", "remarks": order.remarks ?? "", "answer": order.answer ?? "",
            "isOpen": order.state.isOpen, "isPorted": order.state == .completed, "hasPIN": order.pin != nil,
        ]
        if order.state == .requested {
            model["isLate"] = order.dueAt < request.now.adding(days: 1)
            model["waitsFor"] = isForVisitor ? "you" : site.carrier(order.losing)
            model["respondBy"] = site.deadline(order.answerDeadline, zone)
            model["silence"] = PortWords.silence(ofOrder: order.silence)
            model["hasIdleNumbers"] = order.hasIdleNumbers
            model["unanswered"] = Self.count(order.asked.count)
        }
        return model
    }

    /// Formats a count of phone numbers, such as `300 numbers`.
    static func count(_ count: Int) -> String { ProgressText.grouped(count) + (count == 1 ? " number" : " numbers") }

    /// Formats an order's size, such as `6 of 9 numbers` if some numbers have left it and others remain.
    static func count(_ remaining: Int, of requested: Int) -> String {
        (remaining > 0 && remaining < requested ? ProgressText.grouped(remaining) + " of " : "") + count(requested)
    }

    private var size: String { Self.count(order.count, of: order.count + removedCount) }

    /// The due date after an approval of the whole order, which accepts a proposed date.
    private var approvalDue: String { site.clock(order.proposedDueAt ?? order.dueAt, zone) }

    private var removedCount: Int { order.removals.reduce(0) { $0 + $1.numbers.count } }

    // MARK: - The order's page

    /// Builds the page without its table of numbers.
    func page() async throws -> Model {
        request.country.follow(number: order.numbers.first ?? order.removals.first?.numbers.first)
        let porting = site.ports.policy.following(site.ports.calendar(ofOrder: order.numbers))
        var model = model
        model["ahead"] = ahead
        let export = "/port-orders/\(order.id.uuid)/export?format="
        model["downloads"] = ["csv": export + "csv", "xlsx": export + "xlsx"] as Model
        model["ranges"] = site.ranges(order.numbers, limit: 10)
        // Reload the page automatically when the due date is near, because porting teams watch the page at that time.
        let isNear = order.state == .approved && order.dueAt < request.now.adding(milliseconds: 900_000)
        model["reload"] = order.state == .placing || order.state == .moving ? "1000" : isNear ? "5000" : ""
        model["routingFacts"] = PortRoutingForm(request: request).facts(ofOrder: order.routing, order.numbers)
        model["removals"] = order.removals.map { removal -> Model in
            let reason = PortWords.reason(of: removal)
            let state = PortWords.state(removal.state).lowercasedFirst
            return ["text": "\(Self.count(removal.numbers.count)) \(state)" + (reason.isEmpty ? "" : ": " + reason)]
        }
        if let original = order.corrects { model["original"] = "/port-orders/" + original.uuid }
        if let port = CompletedPort(order, at: request.now) {
            let reversals = await site.portReversals.reversals(about: .order(order.id), caller: try request.person())
            model["reversals"] = reversals.map { PortReversalModel.row($0.record, request) }
            if !reversals.contains(where: { $0.record.state(at: request.now) == .requested }) {
                model["reversePath"] = PortReversalModel.requestPath(port, of: .order(order.id), request)
            }
        }
        (model["heading"], model["cardID"]) = ("Port of " + size, "port-order")
        (model["portText"], model["portTag"]) = (model["stateText"], model["tag"])
        (model["isPortOpen"], model["approvalDue"]) = (order.state.isOpen, approvalDue)
        model["latestDays"] = CountWords.counted(porting.otherDays, "business day")
        model["typedRemarks"] = request.form["remarks"] ?? ""
        model["isAll"] = request.form.flag("all")
        model["token"] = request.formToken
        model["request"] = request.records.identifiers.requestID().text
        return model
    }

    /// The actions that the rules would accept from the visitor at this version of the order.
    func choices(at version: UInt64, verdict: PortVerdict?, portNow: PortAction?) throws -> Model {
        let caller = try request.person()
        func allows(_ step: PortStep, _ numbers: [TelephoneNumber]? = nil) -> Bool {
            site.ports.refusal(of: step, numbers: numbers, on: Versioned(order, version: version), caller: caller)
                == nil
        }
        // The rules treat waiting and approved numbers differently, so ask about one of each.
        let samples = [order.asked.first, order.agreed.first].compactMap(\.self)
        let causes = PortCause.allCases.filter { cause in samples.contains { allows(.reject(cause), [$0]) } }
        let (canApprove, canCancel) = (
            (!order.asked.isEmpty || order.state == .conflict) && allows(.approve()), allows(.cancel)
        )
        let suggested = verdict.flatMap { PortVerdictModel.answer($0, order, due: site.clock(order.dueAt, zone)) }
        let doubt = verdict.flatMap { $0.result.isMismatch || $0.groups.count > 1 ? $0.summary + " " : nil } ?? ""
        let resumption = PortAction(
            label: "Resubmit port",
            path: PortAddress.order(order.id).path + "/resubmit",
            style: .main
        )
        let actions = [
            portNow, canApprove ? suggested ?? approval(doubt) : nil,
            order.state == .conflict && allows(.resubmit()) ? resumption : nil, canCancel ? cancellation : nil,
        ]
        var model: Model = [
            "actions": actions.compactMap { $0?.model }, "doubt": doubt, "suggested": suggested != nil,
            "canApprove": canApprove, "canReject": !causes.isEmpty, "canCancel": canCancel,
            "pickText": canApprove
                ? "Other answer" : causes.isEmpty ? "Remove numbers" : "Reject numbers",
            "canPick": canApprove || canCancel || !causes.isEmpty,
            "causes": Choices.model(causes.map { ($0.rawValue, PortWords.cause($0)) }, chosen: request.form["cause"]),
        ]
        model["objection"] = PortModel.objection(
            rejecting: [],
            disputing: PortCause.allCases.filter { allows(.dispute($0)) },
            request
        )
        return model
    }

    private func approval(_ doubt: String) -> PortAction {
        PortAction(
            label: "Approve all numbers",
            path: "/port-orders/\(order.id.uuid)/approve",
            style: doubt.isEmpty ? .main : .plain,
            question: doubt + "All the numbers that are waiting port out on \(approvalDue).",
            fields: ["reschedulings": "\(order.reschedulings)"]
        )
    }

    private var cancellation: PortAction {
        let isLosing: Bool = request.caller?.sides(with: order.losing, against: order.gaining) == true
        return PortAction(
            label: isLosing ? "Stop port for the customer" : "Cancel port",
            path: "/port-orders/\(order.id.uuid)/cancel",
            style: .danger,
            question: isLosing
                ? "All numbers stay with you, and the gaining carrier is told."
                : "All numbers stay with their current carrier. To port them later, request them again.",
            fields: ["all": "1"]
        )
    }

    /// The links to the orders that correct this one, and the form for the failed numbers that remain.
    func model(of corrections: PortOrderCorrections) -> Model {
        var model: Model = [
            "corrections": corrections.orders.map { correction -> Model in
                let own = PortOrderModel(request: request, order: correction, zone: zone).model
                return ["href": own["path"], "size": own["title"], "tag": own["tag"], "stateText": own["stateText"]]
                    .compactMapValues(\.self)
            }
        ]
        // Numbers that failed for different reasons need different corrections, so the most common reason comes first.
        let failures = order.removals.filter(\.isFailure)
        let groups = failures.map { reason in
            failures.filter { $0.state == reason.state && $0.cause == reason.cause }
                .flatMap(\.numbers).filter(corrections.uncorrected.isSortedAndContains)
        }
        let open = groups.max { $0.count < $1.count }?.sorted() ?? []
        guard !open.isEmpty, request.may(.requestPort, .init(ocn: order.gaining)) else { return model }
        var form = PortInForm.model(correcting: order, open, zone, request)
        form["size"] = Self.count(open.count)
        form["failedCount"] =
            open.count < corrections.uncorrected.count ? Self.count(corrections.uncorrected.count) : ""
        form["canDismiss"] = order.needsCorrection
        form["wasStopped"] = order.removals.contains { removal in
            removal.isFailure && removal.state == .cancelled
                && removal.numbers.contains(where: open.isSortedAndContains)
        }
        model["orderCorrection"] = form
        return model
    }

    /// A description of the order's next automatic step. The text is empty if a carrier must act or the order has
    /// ended.
    private var ahead: String {
        switch order.state {
        case .placing: "The numbers are being added. The order will then be sent to the losing carrier."
        case .approved where order.portNowFrom != nil: "The numbers port automatically when the order is due."
        case .approved:
            "The numbers port automatically. The order can be changed until \(site.clock(order.closesAt, zone))."
        case .conflict:
            "\(site.carrier(order.losing)) disputes the port. \(PortWords.cause(order.conflictCause ?? .general)). Unless that is resolved, the port expires on \(site.clock(order.conflictUntil ?? order.dueAt, zone))."
        case .moving: "The numbers port automatically. The order can no longer be stopped."
        case .requested, .completed, .rejected, .cancelled, .expired: ""
        }
    }
}
