import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// The forms that take a port's steps, below both of its addresses.
struct PortStepPages: Sendable {
    let page: PortPage
    /// A port can be stopped on its number's page too, and that form returns there.
    let numberPage: NumberPages

    /// The maximum form size in bytes, which is enough for 20,000 numbers in a file with additional columns.
    static let formLimit: Int = 2 << 20
    /// Marks the form in which numbers are picked. There, picking none never means all.
    static let pickingField: String = "picking"

    private typealias Reader = @Sendable (PageRequest, CivilZone) async throws -> PortStep

    var handlers: [PageHandler] {
        let steps: [(verb: String, operation: Numbering.Operation, read: Reader)] = [
            ("approve", .approvePort, { _, _ in .approve() }),
            (
                "reject", .rejectPort,
                { request, _ in .reject(try request.form.choice("cause", among: PortCause.allCases)) }
            ),
            (
                "dispute", .disputePort,
                { request, _ in .dispute(try request.form.choice("cause", among: PortCause.allCases)) }
            ),
            ("cancel", .cancelPort, { _, _ in .cancel }),
            (
                "resubmit", .resubmitPort,
                { .resubmit(try $0.portDetails(), dueAt: $0.form["due"] == nil ? nil : try $0.dueAt(in: $1)) }
            ),
            ("remark", .listPorts, { request, _ in .remark(request.form["text"] ?? "") }),
            ("correct", .requestPort, { request, _ in .correct(try request.portDetails()) }),
            ("move", .listPorts, { .move(to: try $0.dueAt(in: $1)) }),
            ("now", .requestPort, { _, _ in .portNow }),
            ("routing", .requestPort, { _, _ in .route(.none) }),
            ("dismiss", .resubmitPort, { _, _ in .dismiss }),
        ]
        return PortPage.addresses.flatMap { root, addressing in
            steps.map { verb, operation, read in
                PageHandler(.post, root + "/" + verb, .operation(operation), formLimit: Self.formLimit) { request in
                    let address: PortAddress = try addressing(request)
                    guard case .number(let number) = address, verb == "cancel", request.form["next"] != address.path
                    else {
                        return try await request.failing(on: { try await page.show(address, $0, problem: $1) }) {
                            try await take(read, at: address, returningTo: nil, request)
                        }
                    }
                    return try await request.failing(on: numberPage.show) {
                        try await take(read, at: address, returningTo: "/numbers/\(number)", request)
                    }
                }
            }
        }
    }

    private func take(_ read: Reader, at address: PortAddress, returningTo path: String?, _ request: PageRequest)
        async throws -> Response
    {
        let (command, orders) = (try request.command(), page.portOrders)
        var (order, first): (PortRecord?, TelephoneNumber?) = (nil, nil)
        switch address {
        case .number(let number): first = number
        case .order(let id):
            order = try await orders.show(id, caller: command.caller).record
            first = order?.allNumbers.first
        }
        request.country.follow(number: first)
        let zone: CivilZone = request.site.ports.calendar(of: order?.numbers.first ?? first).zone
        var step: PortStep = try await read(request, zone)
        var (list, numbers): (RoutedNumbers?, [TelephoneNumber]?) = (nil, nil)
        if step.operation == .setRouting || step.operation == .resubmitPort {
            if step.operation == .setRouting { list = try Self.routedRows(request) }
            let plan: NumberingPlan? = await orders.steps.plan(at: address, for: command.caller)
            step.routing = try await PortRoutingForm(request: request).orderChanges(with: list, in: plan)
            if step.operation == .resubmitPort, order != nil, request.form.raw("csv") != nil {
                numbers = try Self.numbers(request)
            }
        } else if let order, step.takesNumbers, step.operation != .disputePort {
            numbers = try Self.picked(request, in: order, mayBeAll: step == .approve())
        }
        // Like a rejection, a cancellation must not fail because the gaining carrier has changed the port.
        let seen: UInt32? =
            [.approvePort, .requestPort].contains(step.operation)
            ? request.form["reschedulings"].flatMap { UInt32($0) } : nil
        let shown: ShownPort = try await request.explaining(reader: request.caller, zone: zone) {
            do throws(RequestFailure) {
                return try await orders.steps.take(
                    step,
                    at: address,
                    numbers: numbers,
                    remarks: request.form["remarks"],
                    seenReschedulings: seen,
                    command
                )
            } catch {
                if let problem = PortRoutingForm.rowProblem(error, step.routing, request.site) { throw problem }
                throw error
            }
        }
        let notice: String =
            Self.notice(step, shown, after: order, numbers, zone, request.site)
            + PortRoutingForm.unusedColumns(of: list)
        let own: PortAddress = shown.number == nil ? shown.port.map { .order($0.id) } ?? address : address
        return request.redirect(afterPortChange: path ?? own.path, notice: notice)
    }

    private static func notice(
        _ step: PortStep,
        _ shown: ShownPort,
        after former: PortRecord?,
        _ numbers: [TelephoneNumber]?,
        _ zone: CivilZone,
        _ site: Site
    ) -> String {
        guard let port = shown.port else { return "The number has no port." }
        switch step {
        case .remark: return "Your remark was added."
        case .correct: return "The details were saved."
        case .route: return "The routing was saved."
        case .dismiss: return "The failed port was dismissed, and no longer needs attention."
        case .move where port.proposedDueAt != nil:
            return "\(site.company(port.losing)) was asked to accept the earlier date."
        case .move: return "The port is due on \(site.clock(port.shown(port.dueAt, in: zone), zone))."
        default: break
        }
        let verbs: [Numbering.Operation: String] = [
            .approvePort: "approved", .rejectPort: "rejected", .cancelPort: "canceled",
        ]
        guard let numbers, let done = verbs[step.operation] else { return PortWords.result(of: port, site) }
        let mismatched: Int = step == .approve() ? port.rejected.count - (former?.rejected.count ?? 0) : 0
        return "The port of \(PortWords.count(numbers.count)) was \(done)."
            + (mismatched > 0 ? " The port of \(PortWords.count(mismatched)) that didn't match was rejected." : "")
    }

    // MARK: - Reading forms

    /// Reads numbers from a pasted list or table.
    private static func numbers(_ request: PageRequest) throws -> [TelephoneNumber] {
        guard request.form["csv"] != nil else { return [] }
        let texts = try request.numberTexts(limit: PortRecord.maximumCount)
        let numbers = try texts.map { try request.site.configuration.api.number($0) }
        // Reject an empty list, which would otherwise be treated as selecting all numbers.
        guard !numbers.isEmpty else { throw Explanation.field("csv", "must contain a telephone number") }
        return numbers
    }

    /// Reads the table of numbers' own routing, or returns `nil` if the form has none.
    private static func routedRows(_ request: PageRequest) throws -> RoutedNumbers? {
        guard request.form["csv"] != nil else { return nil }
        let list = try request.routedNumbers(limit: PortRecord.maximumCount)
        guard !list.groups.isEmpty else {
            throw Explanation.field(
                "csv",
                PageCountry.terms("must have a column named LRN, Reachability, CNAM or Customer")
            )
        }
        for text in list.texts where (try? request.site.configuration.api.number(text)) == nil {
            throw Explanation.field("csv", "must all be telephone numbers, and “\(text.prefix(64))” is not")
        }
        return list
    }

    /// The checked or listed numbers, or `nil` for all numbers in the order.
    ///
    /// If `mayBeAll` is true, an empty selection means all numbers. Actions that end ports require an explicit
    /// selection.
    private static func picked(_ request: PageRequest, in order: PortRecord, mayBeAll: Bool) throws
        -> [TelephoneNumber]?
    {
        if request.form.flag("all") { return nil }
        let numbers = try numbers(request) + PortOrderNumbersDisplay(request: request, order: order).tickedNumbers
        guard numbers.isEmpty else { return numbers }
        guard mayBeAll, request.form.raw("number") == nil, !request.form.flag(pickingField) else {
            throw Explanation.field("number", "is required. Select at least one number")
        }
        return nil
    }
}

extension PageRequest {
    /// Reads the due date from the form. The time is interpreted in the numbers' time zone unless it includes its own
    /// zone.
    func dueAt(in zone: CivilZone) throws -> Timestamp {
        guard let dueAt = Timestamp(typed: form["due"] ?? "", in: zone) else {
            throw Explanation.field("due", "must be a date and time, such as 2026-12-26 22:00")
        }
        return dueAt
    }
}

extension PageRequest {
    /// Redirects after a change to a port, to a page whose counts include that change.
    func redirect(afterPortChange path: String, notice: String) -> Response {
        if let caller { site.portQueue.noteChange(by: caller) }
        return redirect(path, notice: notice)
    }
}
