import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/jobs`: past and running jobs and imports.
struct JobPages: Sendable {
    let jobs: Jobs

    var handlers: [PageHandler] {
        [PageHandler(.get, "/jobs", .operation(.importNumbers), handle: list)]
    }

    private static func table() -> SortedList<JobSummary> {
        SortedList<JobSummary>(
            path: "/jobs",
            noun: "job",
            columns: [
                .init(key: "job", title: "Job") { title($0) },
                .init(key: "status", title: "Status") { status($0) },
                .init(title: "Result"), .init(key: "by", title: "Started by") { $0.actor },
                .init(key: "started", title: "Started") { $0.createdAt.description },
                .init(key: "total", title: "") { "\($0.total)" }, .init(key: "changed", title: "") { "\($0.done)" },
                .init(key: "rejected", title: "") { "\($0.rejected)" }, .init(key: "id", title: "") { $0.id.text },
            ]
        )
    }

    private func list(_ request: PageRequest) async throws -> Response {
        let (caller, site) = (try request.person(), request.site)
        let table = Self.table()
        let read: SortedList<JobSummary>.Reader = { cursor, limit, _ in
            var page = try await jobs.list(after: cursor, limit: limit, withPreviews: false, caller: caller)
            while page.items.isEmpty, let next = page.next {
                page = try await jobs.list(after: next, limit: limit, withPreviews: false, caller: caller)
            }
            return (page.items, page.next)
        }
        if table.isDownload(request) { return table.download(request, read: read) }
        let (entries, list) = try await table.page(request, read: read) { await jobs.count(caller: caller) }
        let display: Display = [
            "list": list, "jobs": entries.map { Self.row($0, site, caller) }, "isEmpty": entries.isEmpty,
        ]
        return request.page("jobs", title: "Jobs", display)
    }

    private static func row(_ job: JobSummary, _ site: Site, _ caller: Caller) -> Display {
        let isUnfinished = job.importState.map { $0 != .done } ?? !job.step.isEnd
        let isDone = job.step == .done
        let path: String =
            job.importKind != nil
            ? ImportPages.path(job.id)
            : job.isBackground
                ? "/orders/" + job.id.text.percentEncoded : job.done == 0 ? "" : ActivityPages.path(job: job.id.text)
        return [
            "name": title(job), "path": path, "file": job.file ?? "",
            "status": status(job), "class": isUnfinished ? "tag-warn" : isDone ? "tag-ok" : "",
            "result": result(job),
            "undo": job.isUndoable ? BulkPages.undoPath(job.id) : "",
            "rejected": job.rejected == 0 ? "" : ProgressText.grouped(job.rejected),
            "actor": HistoryDisplay.name(ofActor: job.actor, site.records.name(ofActor: job.actor, for: caller))
                + (job.carrier.map { " at \(site.carrier($0))" } ?? ""),
            "started": site.timeDisplay(job.createdAt),
        ]
    }

    static func title(_ job: JobSummary) -> String {
        if let kind = job.importKind { return ImportForm.title(kind) }
        let operation = JobSpec.Operation(rawValue: job.kind)
        guard operation == .update else { return operation?.verb ?? job.kind }
        if job.fields.count == 1, let edit = TagEdit(rawValue: job.fields[0]) {
            return edit == .add ? "Add tags" : "Remove tags"
        }
        return "Update " + job.fields.map(FieldWords.label).joined(separator: ", ")
    }

    private static func status(_ job: JobSummary) -> String {
        job.importState?.words ?? job.step.words(isDryRun: job.isDryRun)
    }

    static func result(_ job: JobSummary) -> String {
        let (done, total) = (ProgressText.grouped(job.done), ProgressText.grouped(job.total))
        if job.remaining ?? 0 > 0 {
            return "\(ProgressText.grouped(job.position)) of \(total) rows processed, \(done) changed"
        }
        let customers: String =
            job.done == 0 && job.customers > 0 ? ", and " + CountWords.counted(job.customers, "customer") : ""
        return job.step == .listing
            ? "" : "\(done) of \(total) " + (job.isDryRun ? "would change" : "changed") + customers
    }
}

extension BulkJob.Step {
    func words(isDryRun: Bool) -> String {
        switch self {
        case .listing: "finding numbers"
        case .checking: "checking"
        case .working: "running"
        case .undoing: "rolling back"
        case .done: "done"
        case .notDone: isDryRun ? "preview only" : "nothing changed"
        case .undone: "rolled back"
        case .cancelled: "stopped"
        }
    }
}
