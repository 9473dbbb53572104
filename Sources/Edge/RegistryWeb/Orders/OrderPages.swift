import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/orders`: bulk orders, with a preview and a progress page.
struct OrderPages: Sendable {
    let freeNumbers: FreeNumbers
    let numbers: Numbers
    let orders: Orders

    /// The maximum count of phone numbers in a pasted list. Larger orders must use a range.
    static let maximumListed = 10_000
    static let shownResults = 200
    static let formLimit = 2 << 20

    var routes: [PageRoute] {
        [
            PageRoute(.get, "/orders", .operation(.importNumbers)) { request in form(request) },
            PageRoute(.post, "/orders", .operation(.importNumbers), formLimit: Self.formLimit, handle: place),
            PageRoute(.get, "/orders/{id}", .operation(.importNumbers), handle: show),
            PageRoute(.post, "/orders/{id}/cancel", .operation(.importNumbers), handle: cancel),
            PageRoute(.post, "/orders/{id}/carry-out", .operation(.importNumbers), handle: carryOut),
        ]
    }

    private func form(_ request: PageRequest, problem: Explanation? = nil, results: Model? = nil) -> Response {
        let form = request.form
        var model: Model = [
            "isAdministrator": request.caller?.role == .systemAdministrator, "ocn": form["ocn"] ?? "",
            "csv": form.raw("csv") ?? "", "count": form["count"] ?? "", "areaCode": form["areaCode"] ?? "",
            "contains": form["contains"] ?? "", "first": form["first"] ?? "", "cnam": form["cnam"] ?? "",
            "operations": Order.Operation.menu(
                Order.Operation.allCases,
                chosen: form["operation"] ?? Order.Operation.allocate.rawValue
            ), "allOrNothing": form.flag("allOrNothing"), "consecutive": form.flag("consecutive"),
            "isMatching": (form["how"] ?? "matching") == "matching", "isRange": form["how"] == "range",
            "isList": form["how"] == "list", "types": Choices.model(LineType.self, chosen: form["type"]),
        ]
        model["listColumns"] = request.listColumns(after: problem)
        if let problem { model["problem"] = AlertModel.make(problem) }
        if let results { model["results"] = results }
        model["back"] = "/orders"
        return request.page("orders", title: "Number orders", model, status: problem?.status ?? .ok)
    }

    private func place(_ request: PageRequest) async throws -> Response {
        do {
            var unread: [String] = []
            let order = try order(request, unread: &unread)
            guard Self.count(order.selection) <= 1_000 else {
                return try await submit(order, request)
            }
            return form(request, results: try await results(of: order, unread: unread, request))
        } catch let explanation as Explanation where !explanation.isUnknown {
            return form(request, problem: explanation)
        }
    }

    private static func count(_ selection: Order.Selection) -> Int {
        switch selection {
        case .range(_, let count), .matching(_, let count): count
        // An order for a list of numbers always runs synchronously, regardless of the list's length.
        case .numbers, .block, .holdings: 0
        }
    }

    private func order(_ request: PageRequest, unread: inout [String]) throws -> Order {
        let form = request.form
        let operation = form["operation"].flatMap(Order.Operation.init) ?? .allocate
        var order = Order(operation: operation, selection: try selection(request, unread: &unread))
        order.ocn = try request.ocn("ocn")
        if operation == .allocate || operation == .update {
            var values: [String: String] = [:]
            for name in ["cnam", "type"] { values[name] = form[name] }
            order.changes = try NumberChanges.reading(values, plan: order.selection.plan(under: request.country.policy))
        }
        order.isDryRun = form["run"] != "real"
        order.isAllOrNothing = form.flag("allOrNothing")
        if order.isAllOrNothing, let text = unread.first {
            throw Explanation.field(
                "csv",
                "must all be valid in an all-or-nothing order, but “\(text.prefix(40))” is not"
            )
        }
        return order
    }

    private func selection(_ request: PageRequest, unread: inout [String]) throws -> Order.Selection {
        let form = request.form
        let api = request.site.configuration.api
        switch form["how"] {
        case "list":
            var numbers: [TelephoneNumber] = []
            for text in try request.numberTexts(limit: Self.maximumListed) {
                if let number = try? api.number(text) { numbers.append(number) } else { unread.append(text) }
            }
            guard !numbers.isEmpty else { throw Explanation.field("csv", "must contain a telephone number") }
            return .numbers(numbers)
        case "range":
            let first: TelephoneNumber
            do {
                first = try api.number(form["first"] ?? "")
            } catch {
                throw Explanation(error)
            }
            request.country.reading = NationalReading([form["first"] ?? ""], request)
            return .range(first: first, count: try count(request))
        default:
            var place = SearchPlace()
            place.areaCode = try request.areaCode(form)
            do {
                let pattern = try NumberPattern(contains: form["contains"] ?? "")
                var query = AvailableQuery(
                    place: try place.resolved(freeNumbers),
                    pattern: pattern,
                    limit: 1_000
                )
                query.isConsecutive = form.flag("consecutive")
                return .matching(query, count: try count(request))
            } catch let problem as Problem {
                throw Explanation(problem)
            } catch let error as FieldError {
                throw Explanation(Problem(error))
            }
        }
    }

    private func count(_ request: PageRequest) throws -> Int {
        let limit = request.records.limits.jobSize
        guard let count = request.form["count"].flatMap({ Int($0) }), (1...limit).contains(count) else {
            throw Explanation.field("count", "must be 1 to \(limit)")
        }
        return count
    }

    // MARK: - Running orders

    /// Runs an order. Throws if the order as a whole is invalid.
    func run(_ order: Order, _ request: PageRequest) async throws -> OrderReport {
        do {
            let command = try request.command()
            let report = try await orders.place(order, command)
            await orders.note(order, report, command)
            return report
        } catch let error as OrderError {
            throw Self.explanation(error, request.site)
        }
    }

    private static func explanation(_ error: OrderError, _ site: Site) -> Explanation {
        switch error {
        case .refused(let refusal): Explanation(refusal, site: site)
        case .tooLarge(let count, let limit):
            Explanation.field("count", "is \(count), but the limit is \(limit)")
        case .unknown: Explanation(Problem(.unknownOutcome))
        case .unavailable: Explanation(Problem(.noQuorum))
        }
    }

    func submit(_ order: Order, _ request: PageRequest) async throws -> Response {
        do {
            let job = try await orders.submit(order, request.command())
            return request.redirect(
                "/orders/" + job.requestID.text.percentEncoded,
                notice: request.country.reading?.sentence
            )
        } catch let error as OrderError {
            throw Self.explanation(error, request.site)
        }
    }

    static func summary(_ report: OrderReport) -> String {
        let done = report.count { if case .done = $0 { true } else { false } }
        let rejected = report.count { if case .rejected = $0 { true } else { false } }
        let text = done == 1 ? "1 number is yours." : "\(done) numbers are yours."
        return rejected == 0 ? text : text + " \(rejected) could not be allocated."
    }

    // MARK: - Results

    static func model(_ report: OrderReport, _ order: Order, unread: [String], _ site: Site) -> Model {
        var counts: [String: Int] = [:]
        var rows: [Model] = []
        for result in report.results {
            let row = row(result, isDryRun: order.isDryRun, site)
            counts[row["outcome"] as? String ?? "", default: 0] += 1
            if rows.count < shownResults { rows.append(row) }
        }
        for text in unread.prefix(50) {
            rows.append([
                "text": FieldError(field: "", value: text, rule: "").value, "outcome": "invalid", "class": "tag-bad",
                "detail": "This is not a valid telephone number.",
            ])
        }
        if !unread.isEmpty { counts["invalid"] = unread.count }
        return [
            "isDryRun": order.isDryRun, "rows": rows, "isShortened": report.results.count > shownResults,
            "isNotDone": report.state == .notDone && !order.isDryRun, "isUndone": report.state == .undone,
            "counts": counts.sorted { $0.key < $1.key }.map { ["name": $0.key, "count": "\($0.value)"] as Model },
        ]
    }

    static func row(_ result: OrderReport.Result, isDryRun: Bool, _ site: Site) -> Model {
        var model: Model = ["number": site.numberModel(result.number), "detail": ""]
        let (outcome, kind): (String, String)
        switch result.outcome {
        case .done: (outcome, kind) = (isDryRun ? "will change" : "done", "tag-ok")
        case .rejected(let refusal):
            (outcome, kind) = ("rejected", "tag-bad")
            let explanation = Explanation(refusal, site: site)
            model["detail"] = explanation.sentence
        case .released: (outcome, kind) = ("released", "tag-warn")
        case .skipped: (outcome, kind) = ("skipped", "tag-warn")
        case .unknown: (outcome, kind) = ("outcome unknown", "tag-warn")
        case .unavailable: (outcome, kind) = ("node unavailable", "tag-warn")
        }
        model["outcome"] = outcome
        model["class"] = kind
        return model
    }

    // MARK: - Jobs

    private func id(_ request: PageRequest) throws -> Numbering.RequestID {
        guard let id = Numbering.RequestID(try request.parameter("id")) else { throw Explanation.notFound }
        return id
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let job = try await orders.job(try id(request), caller: request.person()).value(request.site)
        let first = request.query["from"].flatMap { Int($0) }.map { max(0, $0) } ?? 0
        let results = await orders.results(of: job, from: first, limit: 100)
        let isTrial = job.step.isTrial
        var change = BulkChange(job.carriedOut, request)
        if job.isDryRun { await change.read(results.filter(\.isDone).map(\.number)) }
        let counts = [
            ("done", job.counts.done), ("will change", job.counts.possible), ("rejected", job.counts.rejected),
            ("released", job.counts.released), ("outcome unknown", job.counts.unknown),
        ]
        var model: Model = [
            "id": job.requestID.text,
            "step": job.step.words(isDryRun: job.isDryRun).capitalizedFirst,
            "isOver": job.step.isEnd,
            "isListing": job.step == .listing, "total": "\(job.total)",
            "position": "\(job.position)", "created": request.site.timeModel(job.createdAt),
            "verb": job.operation.verb,
            "isTried": !job.isForeign && job.isDryRun && job.step == .notDone && job.counts.possible > 0,
            "node": "n\(job.node)",
            "counts": counts.filter { $0.1 > 0 }.map { ["name": $0.0, "count": "\($0.1)"] as Model },
            "rows": results.map { result in
                Self.row(result, isDryRun: isTrial, request.site).merging(["changes": change.changes(of: result.number)]
                ) { $1 }
            },
            "hasRows": !results.isEmpty, "isDryRun": job.isDryRun, "effects": change.effects,
            "label": change.label(job.counts.possible),
        ]
        model["problem"] = job.problem
        model["routes"] = job.routes.sentences.map { ["text": $0] as Model }
        if first + results.count < job.position, !results.isEmpty {
            model["more"] = "/orders/" + job.requestID.text.percentEncoded + "?from=\(first + results.count)"
        }
        return request.page("order", title: "Order", model)
    }

    /// Resubmits a dry-run order as a real one.
    private func carryOut(_ request: PageRequest) async throws -> Response {
        let job = try await orders.job(try id(request), caller: request.person()).value(request.site)
        guard !job.isForeign else { return request.redirect("/orders/" + job.requestID.text) }
        return try await submit(job.carriedOut, request)
    }

    private func cancel(_ request: PageRequest) async throws -> Response {
        let id = try await orders.cancel(try id(request), caller: request.person()).value(request.site).requestID
        return request.redirect(
            "/orders/" + id.text.percentEncoded,
            notice: "The order will stop after the current batch."
        )
    }
}
