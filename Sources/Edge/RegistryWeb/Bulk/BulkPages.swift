import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryHTTP

/// Runs the jobs of other pages, and shows their progress at `/orders/{id}`.
struct BulkPages: Sendable {
    let jobs: Jobs

    static let shownResults = 200

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/orders/{id}", .operation(.importNumbers), handle: show),
            PageHandler(.post, "/orders/{id}/cancel", .operation(.importNumbers), handle: cancel),
            PageHandler(.post, "/orders/{id}/carry-out", .operation(.importNumbers), handle: carryOut),
            PageHandler(.post, "/orders/{id}/undo", .operation(.importNumbers), handle: undo),
        ]
    }

    /// Runs a job. Throws if the job as a whole is invalid.
    func run(_ spec: JobSpec, _ request: PageRequest) async throws -> JobReport {
        let command = try request.command()
        let report = try await jobs.place(spec, command, through: request.site.configuration.api.orderQueue)
        await jobs.note(spec, report, command)
        return report
    }

    func submit(_ spec: JobSpec, _ request: PageRequest) async throws -> Response {
        let job = try await jobs.submit(spec, request.command())
        return request.redirect(
            "/orders/" + job.requestID.text.percentEncoded,
            notice: request.country.reading?.sentence
        )
    }

    static func row(_ result: JobReport.Result, isDryRun: Bool, _ site: Site) -> OutcomeRow {
        func row(_ outcome: String, _ tag: String = "tag-warn", _ detail: String = "") -> OutcomeRow {
            OutcomeRow(number: result.number, outcome: outcome, tag: tag, detail: detail)
        }
        return switch result.outcome {
        case .done: row(isDryRun ? "will change" : "done", "tag-ok")
        case .rejected(let refusal): row("rejected", "tag-bad", Explanation(refusal, site: site).sentence)
        case .released: row("released")
        case .skipped: row("skipped")
        case .unknown: row("outcome unknown")
        case .unavailable: row("node unavailable")
        }
    }

    private func id(_ request: PageRequest) throws -> Numbering.RequestID {
        try request.parameter("id") { Numbering.RequestID($0) }
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let job = try await jobs.job(try id(request), caller: request.person())
        let first = request.query["from"].flatMap { Int($0) }.map { max(0, $0) } ?? 0
        let results = job.step == .listing ? [] : await jobs.results(of: job, from: first, limit: 1_000)
        let isTrial = job.step.isTrial
        var change = BulkChange(job.carriedOut, request)
        // The page of a running job reloads itself, which would fill the carrier's place in the order queue.
        if job.isDryRun, job.step.isEnd { try await change.read(results.filter(\.isDone).map(\.number)) }
        let counts = [
            ("done", job.counts.done), ("will change", job.counts.possible), ("rejected", job.counts.rejected),
            ("released", job.counts.released), ("outcome unknown", job.counts.unknown),
            (
                (job.customers.done == 1 ? "customer " : "customers ")
                    + (isTrial ? "to restore or remove" : "restored or removed"),
                job.customers.done
            ),
            ("customers left alone", job.customers.left),
        ]
        var display: Display = [
            "id": job.requestID.text,
            "step": job.step.words(isDryRun: job.isDryRun).capitalizedFirst,
            "isOver": job.step.isEnd,
            "isListing": job.step == .listing, "total": "\(job.total)",
            "position": "\(job.position)", "created": request.site.timeDisplay(job.createdAt),
            "verb": job.operation.verb,
            "isTried": !job.isForeign && job.isDryRun && job.step == .notDone
                && job.counts.possible + job.customers.done > 0,
            "node": "n\(job.node)",
            "counts": counts.filter { $0.1 > 0 }.map { ["name": $0.0, "count": "\($0.1)"] as Display },
            "rows": request.site.folded(change.rows(results, isDryRun: isTrial)),
            "hasRows": !results.isEmpty, "isDryRun": job.isDryRun, "effects": change.effects,
            "label": change.label(job.counts.possible),
        ]
        display["problem"] = job.problem
        if let id = job.carriedOut.undone {
            var query = LogQuery(limit: 1)
            query.job = id.text
            let entry: LogEntry? = try? await request.site.log.list(query, caller: request.person()).items.first
            display["undoes"] = entry.map { LogDisplay($0, request).origin }
        }
        if JobSummary(job).isUndoable { display["undo"] = Self.undoPath(job.requestID) }
        display["shortfall"] = ReclaimWarning(partlyRestored: job.partlyRestored)?.text
        let national = request.site.configuration.national
        let routes =
            job.isDryRun ? job.routes.sentences : job.routeWarnings.map { PageCountry.terms($0.detail(national)) }
        let carriers = jobs.sentences(naming: job.changedCarriers, to: try request.person())
        display["routes"] = (carriers + routes).map { ["text": $0] as Display }
        if first + results.count < job.position, !results.isEmpty {
            display["more"] = "/orders/" + job.requestID.text.percentEncoded + "?from=\(first + results.count)"
        }
        return request.page("order", title: job.operation.verb, display)
    }

    /// Resubmits a dry-run job as a real one.
    private func carryOut(_ request: PageRequest) async throws -> Response {
        let job = try await jobs.job(try id(request), caller: request.person())
        guard !job.isForeign else { return request.redirect("/orders/" + job.requestID.text) }
        return try await submit(job.carriedOut, request)
    }

    static func undoPath(_ job: Numbering.RequestID) -> String { "/orders/\(job.text.percentEncoded)/undo" }

    private func undo(_ request: PageRequest) async throws -> Response {
        try await submit(JobSpec(undoing: try id(request), isDryRun: true), request)
    }

    private func cancel(_ request: PageRequest) async throws -> Response {
        let id = try await jobs.cancel(try id(request), caller: request.person()).requestID
        return request.redirect(
            "/orders/" + id.text.percentEncoded,
            notice: "The order will stop after the current batch."
        )
    }
}
