import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// `/port-orders/new`: creates a port order, with or without a PIN.
struct PortOrderFormPages: Sendable {
    let portOrders: PortOrders

    private static let path = "/port-orders/new"

    var routes: [PageRoute] {
        [
            PageRoute(.get, Self.path, .operation(.requestPort)) { request in await form(request) },
            PageRoute(
                .post,
                Self.path,
                .operation(.requestPort),
                formLimit: PortOrderPages.formLimit,
                handle: place
            ),
        ]
    }

    private func form(_ request: PageRequest, problem: Explanation? = nil, _ more: Model = [:]) async -> Response {
        var model = await PortOrderForm.model(request, problem: problem).merging(more) { _, new in new }
        if let problem { model["problem"] = AlertModel.make(problem) }
        let title = request.form["corrects"] == nil ? "New port order" : "Resubmit numbers"
        return request.page("port-order-new", title: title, model, status: problem?.status ?? .ok)
    }

    /// Checks the order, or places it. The buttons of a check's result (`checked`, and `rest` to leave out what is not
    /// portable) place the order only if the form is still what was checked.
    private func place(_ request: PageRequest) async throws -> Response {
        try await request.failing({ await form(request, problem: $0) }) {
            let run = request.form["run"]
            let list = try request.routedNumbers(limit: PortOrderRecord.maximumCount)
            let (numbers, unread) = Self.rows(list.texts, request)
            request.country.follow(number: numbers.first)
            var draft = try await Self.draft(numbers, unread, request)
            draft.routing = try await PortRoutingForm(request: request).orderChanges(with: list)
            draft.leavesOut = run == "rest" || request.form.flag("leaveOut")
            let zone = try await portOrders.zone(of: draft, request.command()).value(request.site)
            draft.dueAt = try request.dueAt(in: zone)
            let fingerprint = PortOrderForm.fingerprint(of: draft, unread: unread.count, request)
            let confirmsCheck = run == "checked" || run == "rest"
            let wasEdited = confirmsCheck && request.form["draft.checked"] != fingerprint
            // An entry that is not a valid phone number prevents the order from being placed, just as a number that is
            // not portable does.
            var isPlaced = (run == "real" || confirmsCheck) && !wasEdited && (unread.isEmpty || draft.leavesOut)
            let command = try request.command()
            // An order that needs a warning is placed only from the check that says so.
            if isPlaced, !confirmsCheck { isPlaced = await portOrders.needsNoWarning(draft, command) }
            let answer = isPlaced ? await portOrders.place(draft, command) : await portOrders.check(draft, command)
            try PortRoutingForm.checkRows(answer, draft.routing)
            let report = try answer.value(request.site, zone: zone)
            let ignored = PortWarning.losingValues(in: report.ignoredFields).map { " " + $0.detail } ?? ""
            let unused = PortRoutingForm.unusedColumns(of: list) + ignored
            if let order = report.order?.record {
                let notice = "Port order submitted for \(PortOrderModel.count(order.count))." + unused
                return request.redirect(afterPortChange: "/port-orders/" + order.id.uuid, notice: notice)
            }
            var results = results(report, unread, request)
            results["moves"] = request.site.clock(draft.dueAt, zone)
            results["hasPIN"] = draft.pin != nil
            results["wasEdited"] = wasEdited
            results["noRoute"] =
                PortWarning.noRoute(report.unrouted, at: "the gaining carrier", terms: PageCountry.terms)?.detail
            results["notInService"] = PortWarning.notInService(report.idle)?.detail
            results["unusedColumns"] = unused
            results["hasRouting"] = report.routing != PortOrderRouting.none
            let free = report.numbers.filter { report.obstacles[$0] == nil }
            results["routingFacts"] = PortRoutingForm(request: request).facts(ofOrder: report.routing, free)
            return await form(request, ["results": results, "checked": fingerprint])
        }
    }

    private func results(_ report: PortOrderReport, _ unread: [UnreadRow], _ request: PageRequest) -> Model {
        var rows = unread.map { row -> Model in
            ["text": row.text, "outcome": "invalid", "class": "tag-bad", "detail": row.problem.title]
        }
        rows += report.numbers.compactMap { number -> Model? in
            guard let obstacles = report.obstacles[number] else { return nil }
            return [
                "number": request.site.numberModel(number), "outcome": "not portable", "class": "tag-bad",
                "detail": obstacles.map { Explanation($0, site: request.site, reader: request.caller).title }
                    .joined(separator: " "),
            ]
        }
        let free = report.numbers.filter { report.obstacles[$0] == nil }
        let ranges = Self.ranges(free)
        let hidden = ranges.count - PortOrderModel.rowLimit
        let national = request.site.configuration.national
        return [
            "ranges": ranges.prefix(PortOrderModel.rowLimit).map { first, last -> Model in
                let size = PortOrderModel.count(Int(last.value - first.value) + 1)
                return ["text": national(first) + (first == last ? "" : " to \(national(last)) (\(size))")]
            },
            "hiddenRanges": hidden > 0 ? "and \(CountWords.grouped(hidden)) more numbers or ranges" : "",
            "free": PortOrderModel.count(free.count), "hasFree": !free.isEmpty, "hasRows": !rows.isEmpty,
            "obstructed": "\(rows.count)", "rows": Array(rows.prefix(PortOrderModel.rowLimit)),
            "losing": request.site.carrierModel(report.losing) ?? [:],
        ]
    }

    /// Groups numbers into runs of consecutive numbers, in ascending order.
    private static func ranges(_ numbers: [TelephoneNumber]) -> [(first: TelephoneNumber, last: TelephoneNumber)] {
        numbers.sorted().reduce(into: []) { ranges, number in
            if let range = ranges.last, range.last.value + 1 == number.value {
                ranges[ranges.count - 1].last = number
            } else {
                ranges.append((number, number))
            }
        }
    }

    // MARK: - Reading forms

    /// The list entries that are not valid numbers.
    private struct UnreadRow {
        let text: String
        let problem: Explanation
    }

    private static func rows(_ texts: [String], _ request: PageRequest) -> (
        numbers: [TelephoneNumber], unread: [UnreadRow]
    ) {
        var (numbers, unread): ([TelephoneNumber], [UnreadRow]) = ([], [])
        for text in texts {
            do throws(Problem) {
                numbers.append(try request.site.configuration.api.number(text))
            } catch {
                unread.append(UnreadRow(text: String(text.prefix(64)), problem: Explanation(error)))
            }
        }
        return (numbers, unread)
    }

    /// Reads everything but the due date, whose time zone depends on the numbers.
    private static func draft(
        _ numbers: [TelephoneNumber],
        _ unread: [UnreadRow],
        _ request: PageRequest
    ) async throws -> PortOrderDraft {
        let pin = try await PortOrderPINField(request: request).pin()
        guard !numbers.isEmpty || unread.isEmpty && pin != nil else {
            throw unread.first?.problem
                ?? Explanation.field("csv", "must contain a telephone number unless you enter a \(PageCountry.pin)")
        }
        var draft = PortOrderDraft(
            ocn: try request.ocn("ocn"),
            numbers: numbers.isEmpty ? nil : numbers,
            pin: pin,
            dueAt: .epoch,
            details: try request.portDetails()
        )
        draft.corrects = try request.form.read("corrects", "must be a port order's ID") { Identifier(uuid: $0) }
        do throws(FieldError) {
            draft.reference = try PortDetails.text(request.form["reference"], "reference", atMost: 64)
            draft.remarks = try PortDetails.text(request.form["remarks"], "remarks", atMost: 500)
        } catch {
            throw Explanation(Problem(error))
        }
        return draft
    }
}
