import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/orders`: bulk operations on numbers.
struct OrderController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.orders
        return [
            Handler(api.place, place), Handler(api.list, list), Handler(api.show, show), Handler(api.cancel, cancel),
        ]
    }

    private func place(_ call: APIRequest, _ body: Model<API.Order>) async throws -> Reply<API.OrderResponse> {
        let command = try call.command()
        var unread: [Unread] = []
        var order = JobSpec(
            operation: JobSpec.Operation(body.operation),
            selection: try selection(body, unread: &unread)
        )
        (order.ocn, order.undone) = (body.ocn, body.undoes.flatMap { Numbering.RequestID($0) })
        if body[json: \.ocn] == .null, command.caller.role == .systemAdministrator, order.spansCarriers {
            let whose = command.caller.boundary == nil ? "every carrier's" : "your company's"
            throw Problem.field("ocn", "must not be null; omit it to change \(whose) numbers")
        }
        order.changes = try await NumberFieldValues.changes(
            body[json: \.fields]?.members ?? [],
            plan: order.selection.plan(under: configuration.numbering()),
            call
        )
        (order.locks, order.days) = (body.locks, body.days)
        order.isDryRun = body.dryRun
        order.isAllOrNothing = body.allOrNothing
        if body.job || !isAnsweredAtOnce(order.selection) {
            return try await submit(order, command)
        }
        guard !order.isAllOrNothing || unread.isEmpty else { throw unread[0].problem }
        let isCounted = order.isDryRun && !order.operation.isTaking
        let watch = RouteWatch(isCounting: isCounted || ChangePreview.current != nil)
        let report = try await rewording(.unavailable(.noQuorum), as: Self.unavailable) {
            try await watch.observing { try await jobs.place(order, command, through: configuration.orderQueue) }
        }
        try Self.check(report)
        jobs.noteLater { [order] in await $0.note(order, report, command) }
        return reply(report, order, isCounted ? watch.impact : nil, unread: unread, command)
    }

    // MARK: - Jobs

    /// Whether the order runs synchronously, unless the client asks for a job.
    private func isAnsweredAtOnce(_ selection: JobSpec.Selection) -> Bool {
        switch selection {
        case .range(_, let count), .matching(_, let count): count <= records.limits.orderSize
        case .numbers, .block: true
        // A filter can match any quantity of numbers, and the count is unknown until they are listed.
        case .holdings, .job: false
        }
    }

    private func submit(_ order: JobSpec, _ command: RegistryRequest) async throws -> Reply<API.OrderResponse> {
        guard ChangePreview.current == nil else {
            throw Problem.field("preview", "is not supported for a background job. Preview the job's numbers as lists")
        }
        if case .numbers = order.selection {
            throw Problem.field("job", "must be omitted for a list of numbers, which is always processed immediately")
        }
        let job = try await rewording(.unavailable(.noQuorum), as: Self.unavailable) {
            try await jobs.submit(order, command)
        }
        return Reply(Model(unchecked: Model<API.OrderJob>(job).json), status: .accepted)
            .setting(.location, "/v1/orders/" + command.id.text.percentEncoded)
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<
        API.Page<API.JobSummary>
    > {
        let page = try await jobs.list(after: query.cursor, limit: query.limit, caller: try call.identifiedCaller())
        return Reply(page, cursor: \.self, item: { Model<API.JobSummary>($0) })
    }

    private func show(_ call: APIRequest, _ query: Model<API.OrderJobQuery>) async throws -> Reply<API.OrderJob> {
        let first = query.cursor ?? 0
        let job = try await jobs.job(try id(call), caller: try call.identifiedCaller())
        let results = await jobs.results(of: job, from: first, limit: query.limit)
        let end = first + results.count
        var model = Model<API.OrderJob>(job)
        model.next = results.isEmpty || end >= job.total ? nil : "\(end)"
        return .written { $0.order(model, results: results, isDryRun: job.step.isTrial) }
    }

    private func cancel(_ call: APIRequest) async throws -> Reply<API.OrderJob> {
        let command = try call.command()
        return Reply(Model(try await jobs.cancel(try id(call), caller: command.caller)))
    }

    private func id(_ call: APIRequest) throws(Problem) -> Numbering.RequestID {
        try call.id(of: "order") { Numbering.RequestID($0) }
    }

    // MARK: - Selection

    /// A list entry that is not a valid phone number.
    private struct Unread {
        var text: String
        var problem: Problem
    }

    /// A script that lacks a value sends null, an empty text or no filter, and doesn't mean every number.
    private static func requireValues(in body: Model<API.Order>) throws(Problem) {
        for filter in body[json: \.matching]?.members ?? [] where filter.value == .null && filter.name != "consecutive"
        {
            throw .field("matching.\(filter.name)", "must not be null; omit it instead")
        }
        guard let held = body.held, let filters = body[json: \.held]?.members else { return }
        for filter in filters where filter.value == .null || filter.value.string?.allSatisfy(\.isWhitespace) == true {
            throw .field("where.\(filter.name)", "must have a value")
        }
        // Released programs write "none" and "all" in these ways, which only a release can't afford.
        guard body.operation == .release || body.operation == .reclaim else { return }
        if let rest = held.custom?.drop(while: { $0 != "=" }), !rest.isEmpty,
            rest.dropFirst().allSatisfy(\.isWhitespace)
        {
            throw .field("where.custom", "must have a value after '='; write NAME:none for the numbers that have none")
        }
        if let text = held.text, !text.contains(where: \.isLetter), let code = UInt16(text.filter(\.isNumber)),
            CallingCode.of(code) != nil, code < 10 || text.contains("+")
        {
            throw .field("where.q", "is only a country code, which every number has; add the rest of the number")
        }
        guard held.all == true || filters.contains(where: { $0.name != "all" }) else {
            throw .field("where", #"must have a filter; to change all numbers, send {"all": true}"#)
        }
    }

    private func selection(_ body: Model<API.Order>, unread: inout [Unread]) throws -> JobSpec.Selection {
        try Self.requireValues(in: body)
        var selections: [JobSpec.Selection] = []
        if let texts = body.numbers {
            let limit = records.limits.orderSize
            guard texts.count <= limit else { throw RequestFailure.tooLarge(count: texts.count, limit: limit) }
            var numbers: [TelephoneNumber] = []
            numbers.reserveCapacity(texts.count)
            for text in try configuration.expanded(texts, limit: limit) {
                do throws(Problem) {
                    numbers.append(try configuration.number(text))
                } catch {
                    unread.append(Unread(text: FieldError(field: "", value: text, rule: "").value, problem: error))
                }
            }
            selections.append(.numbers(numbers))
        }
        if let range = body.range {
            selections.append(.range(first: try configuration.number(range.first), count: range.count))
        }
        if let block = body.block { selections.append(.block(block)) }
        if let search = body.matching {
            var query = try AvailableQuery(search.filters, freeNumbers, limit: search.count, path: "matching.")
            query.isConsecutive = search.consecutive ?? false
            selections.append(.matching(query, count: search.count))
        }
        if let filters = body.held {
            selections.append(
                .holdings(try HoldingsQuery(filters, configuration, limit: records.limits.pageSize, path: "where."))
            )
        }
        if body.undoes != nil { selections.append(.job) }
        guard selections.count == 1 else {
            throw Problem.field(
                "numbers",
                "or range, block, matching, where or undoes is required, and only one of them is allowed"
            )
        }
        return selections[0]
    }

    // MARK: - Responses

    /// An order can be unavailable for other reasons than a missing quorum, so the text names none.
    private static let unavailable = Problem(.noQuorum, "Nothing was written. Retry on another node.")

    /// Fails the whole request if no number could be attempted, so that clients retry on another node.
    private static func check(_ report: JobReport) throws(Problem) {
        let isUnavailable = report.results.allSatisfy { result in
            if case .unavailable = result.outcome { true } else { false }
        }
        if isUnavailable, !report.results.isEmpty { throw unavailable }
        if report.results.spoilPreview { throw unavailable }
    }

    private func reply(
        _ report: JobReport,
        _ order: JobSpec,
        _ impact: RouteImpact?,
        unread: [Unread],
        _ command: RegistryRequest
    ) -> Reply<
        API.OrderResponse
    > {
        var counts = OrderCounts(rejected: unread.count)
        for result in report.results { counts.add(result.outcome, isDryRun: order.isDryRun) }
        let model = Model<API.OrderReport> {
            $0.id = command.id.text
            $0[text: \.state] = report.state.rawValue
            $0.counts = counts.model
            $0.undo = counts.done > 0 ? Model(kind: order.operation.rawValue, command.id) : nil
            $0.warnings = ReclaimWarning(partlyRestored: jobs.partlyRestored(by: order, report.results)).map {
                [$0.model]
            }
            $0.routes = impact.map { Model($0) }
            $0.carriers = report.carriers.isEmpty ? nil : report.carriers.sorted()
            $0.results = unread.map { entry in
                Model {
                    $0.number = entry.text
                    $0.outcome = .rejected
                    $0.code = entry.problem.code.rawValue
                    $0.detail = entry.problem.detail
                }
            }
            $0.next = nil
        }
        return .written { $0.order(model, results: report.results, isDryRun: order.isDryRun) }
    }
}

extension JobSpec.Operation {
    fileprivate init(_ operation: API.Order.Operation) {
        switch operation {
        case .allocate: self = .allocate
        case .reserve: self = .reserve
        case .release: self = .release
        case .update: self = .update
        case .lock: self = .lock
        case .unlock: self = .unlock
        case .suspend: self = .suspend
        case .resume: self = .resume
        case .reclaim: self = .reclaim
        case .undo: self = .undo
        }
    }
}
