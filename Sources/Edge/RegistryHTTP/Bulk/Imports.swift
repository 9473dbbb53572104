import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import Synchronization

/// Starts, finds and stops imports, for the API and the console.
package struct Imports: Sendable {
    private let registry: Registry
    private let configuration: APIConfiguration

    package init(registry: Registry, configuration: APIConfiguration) {
        (self.registry, self.configuration) = (registry, configuration)
    }

    private var jobs: ImportJobs { configuration.imports }
    private var storedJobs: Jobs { registry.jobs }
    private var records: Records { registry.records }

    // MARK: - Starting

    /// Takes a file and starts its job. `length` is what the request says about the file's size.
    package func start(
        _ body: Hummingbird.RequestBody,
        length: Int?,
        _ settings: ImportSettings,
        _ request: RegistryRequest
    )
        async throws -> ImportJob
    {
        let plan: NumberingPlan = try await admit(settings, request.caller)
        let limit: Int = jobs.limits.fileSize
        let tooLarge = Problem(
            .bodyTooLarge,
            "A file can have at most \(limit >> 20) MB. Split it into smaller files.",
            [.init("limit", .number("\(limit)"))]
        )
        guard length ?? 0 <= limit else { throw tooLarge }
        let (file, digest) = try await configuration.uploads.run(for: request.caller) { [jobs] () async throws in
            var (file, hasher) = (try ScratchFile(in: jobs.limits.folder), Hasher())
            do {
                for try await piece in body {
                    guard file.size + piece.readableBytes <= limit else { throw tooLarge }
                    piece.withUnsafeReadableBytes { hasher.combine(bytes: $0) }
                    try file.append(piece.readableBytesView)
                }
            } catch {
                throw error as? Problem ?? Problem(.malformedBody)
            }
            return (file, hasher.finalize())
        }.get()
        guard file.size > 0 else { throw Problem(.malformedCSV, "The file is empty.") }
        return try start(ImportJob(file, digest: digest, settings, request, records), in: plan)
    }

    /// Imports the file of a preview, exactly as it was previewed. A retry returns the same job.
    package func confirm(_ id: Numbering.RequestID, caller: Caller) async throws -> ImportJob {
        let preview: ImportJob = try await job(id, caller: caller)
        guard preview.settings.isDryRun else { return preview }
        guard preview.summary.importState == .done else { throw Problem(.state, "The preview has not succeeded.") }
        guard var settings = preview.outcome?.settings else { throw Self.fileIsGone }
        settings.query.dryRun = false
        return try await restart(preview, settings, caller: caller)
    }

    /// Starts another job with the file and the ID of a preview.
    package func restart(_ preview: ImportJob, _ settings: ImportSettings, caller: Caller) async throws -> ImportJob {
        let plan: NumberingPlan = try await admit(settings, caller)
        guard let file = preview.file, preview.hasEnded else { throw Self.fileIsGone }
        let request = RegistryRequest(id: preview.request.id, caller: caller)
        return try start(ImportJob(file, digest: preview.digest, settings, request, records), in: plan)
    }

    private static let fileIsGone = Problem(
        .noSuchResource,
        "The node no longer has the file. It keeps that for an hour, or until personal data is erased. Upload it again."
    )

    /// Checks what doesn't depend on the file, before any of it is read. Returns the plan of its country.
    private func admit(_ settings: ImportSettings, _ caller: Caller) async throws -> NumberingPlan {
        try storedJobs.authorize(settings.kind, caller: caller)
        if settings.kind.isPrivate, let company = storedJobs.company(ofStranger: caller) {
            let detail =
                "Another member company runs this node, so it takes no file of \(company). Use one of your own nodes."
            throw Problem(.forbidden, detail, [.init("company", .string(company))])
        }
        try settings.check()
        let named: NumberingPlan? = try await registry.countries.plan(ofImport: settings.query.country)
        let isPublished: Bool = settings.kind == .areaCodes || settings.kind == .blocks && settings.isAwaited
        return named ?? (isPublished ? nil : APIConfiguration.pinnedCountry ?? records.tables.policy.numbering.homePlan)
            ?? .northAmerica
    }

    private func start(_ job: ImportJob, in plan: NumberingPlan) throws(Problem) -> ImportJob {
        // Another file would take the place of a job's record, and its rows would pass for retries.
        if let ended = jobs[job.request.id, job.request.caller], !job.settings.isAwaited, !ended.settings.isDryRun,
            ended.summary.position > 0, ended.digest != job.digest
        {
            throw Problem(.requestIDReused)
        }
        let known: ImportJob = jobs.add(job, storedJobs)
        guard known === job else {
            guard known.digest == job.digest, known.settings == job.settings else { throw Problem(.requestIDReused) }
            return known
        }
        guard !jobs.isClosed.load(ordering: .sequentiallyConsistent) else {
            jobs.remove(job)
            throw Problem(.stopping)
        }
        job.start { await run(job, in: plan) }
        return job
    }

    // MARK: - Running

    private func run(_ job: ImportJob, in plan: NumberingPlan) async {
        let (caller, isStored) = (job.request.caller, !job.settings.isDryRun)
        // The job's own lane is busy while it reads.
        let heartbeat = Task.detached {
            if job.settings.isAwaited { try? await Task.sleep(for: Jobs.importHeartbeat) }
            while isStored, !Task.isCancelled {
                job.update { $0.updatedAt = records.now }
                await Task { await storedJobs.store(import: job.summary) }.value
                try? await Task.sleep(for: Jobs.importHeartbeat)
            }
        }
        var outcome = ImportOutcome()
        if await jobs.turns.take(for: caller) {
            job.update { $0.importState = .reading }
            outcome = await self.outcome(of: job, in: plan)
            jobs.turns.end(for: caller)
        } else {
            outcome.failure = Problem(.overloaded, "This node has too many imports. Retry, or use another node.")
        }
        heartbeat.cancel()
        await heartbeat.value
        var summary: JobSummary = job.summary
        let stopped: ImportState = jobs.isClosed.load(ordering: .relaxed) ? .interrupted : .canceled
        summary.importState = outcome.failure == nil ? .done : job.isStopping ? stopped : .failed
        summary.updatedAt = records.now
        if job.isStopping { outcome.failure = nil }
        if isStored, !job.settings.isAwaited {
            await Task { [summary] in await storedJobs.store(import: summary) }.value
        } else if isStored, outcome.rows > 0 || job.summary.updatedAt != summary.createdAt {
            storedJobs.noteLater { [summary] in await $0.store(import: summary) }
        }
        job.end(as: summary, outcome)
        if job.settings.isAwaited, !isStored || job.isForgotten { jobs.remove(job) }
        jobs.tidy(at: records.now)
    }

    private func outcome(of job: ImportJob, in plan: NumberingPlan) async -> ImportOutcome {
        guard let file = job.file else { preconditionFailure("a job has its file until it ends") }
        var run = ImportRun(job: job, file: file, registry: registry, configuration: configuration, plan: plan)
        do { try await run.run() } catch {
            var problem: Problem = error as? Problem ?? Problem(RequestFailure(error), requestID: job.request.id)
            if run.outcome.report.changed + run.outcome.unknown > 0, !job.settings.isDryRun {
                let detail = "The import stopped partway (\(problem.code.rawValue)). Send the file again to finish it."
                problem = Problem(.unknownOutcome, detail, [.init("requestId", .string(job.request.id.text))])
            }
            run.outcome.failure = problem
        }
        return run.outcome
    }

    // MARK: - Finding

    /// Returns an import of the caller's carrier, with its job if this node has that.
    package func find(_ id: Numbering.RequestID, caller: Caller) async throws -> (summary: JobSummary, job: ImportJob?)
    {
        if ImportKind.allCases.allSatisfy({ (try? storedJobs.authorize($0, caller: caller)) == nil }) {
            try storedJobs.authorize(.numbers, caller: caller)
        }
        let job: ImportJob? = jobs[id, caller]
        let known: JobSummary? = if let job { job.summary } else { try await stored(id, caller) }
        guard var summary = known, let kind = summary.importKind else {
            throw Problem(
                .noSuchResource,
                "There is no such import. A preview is only at the node that took its file, until that restarts. Upload the file again."
            )
        }
        try storedJobs.authorize(kind, caller: caller)
        if job == nil, summary.node == records.node, summary.importState?.isEnd == false {
            summary.importState = .interrupted
        }
        // The report has customers' names and addresses.
        let isShown: Bool = job?.settings.query.addCustomers != true || caller.hasScope(.manageCustomers)
        return (summary, isShown || job?.request.caller.actor == caller.actor ? job : nil)
    }

    private func stored(_ id: Numbering.RequestID, _ caller: Caller) async throws(RequestFailure) -> JobSummary? {
        do { return try await storedJobs.storedImport(id, caller: caller) } catch {
            guard error.refusal == .notFound else { throw error }
            return nil
        }
    }

    package func job(_ id: Numbering.RequestID, caller: Caller) async throws -> ImportJob {
        let (summary, job) = try await find(id, caller: caller)
        guard let job else {
            let place: String = summary.node.map { "node \($0)" } ?? "its node"
            throw Problem(
                .noSuchResource,
                "Only \(place) has this import's job and lists, for a day or until it restarts."
            )
        }
        return job
    }

    /// Stops a job, or deletes the file and the report of one that has ended.
    package func cancel(_ id: Numbering.RequestID, caller: Caller) async throws -> ImportJob {
        let job: ImportJob = try await job(id, caller: caller)
        if job.hasEnded { job.forget() } else { job.stop() }
        return job
    }

    /// Waits for a job's end. If the client leaves before anything is written, the job stops.
    package func awaitEnd(of job: ImportJob) async throws(Problem) -> ImportOutcome {
        while await !job.wait(upTo: .milliseconds(500)) {
            guard Reading.isAbandoned else { continue }
            if job.settings.isDryRun || job.summary.importState != .working { job.stop() }
            break
        }
        guard let outcome = job.outcome, outcome.failure != nil || job.summary.importState == .done else {
            throw .unknownOutcome(job.request.id)
        }
        return outcome
    }

    /// The lists that an import leaves.
    package enum List: String, Sendable {
        case rejected, absent
    }

    package func download(_ list: List, of id: Numbering.RequestID, caller: Caller) async throws -> Response {
        let job: ImportJob = try await job(id, caller: caller)
        guard let outcome = job.outcome else {
            let state: String =
                job.hasEnded ? "lists were deleted, on request or by an erasure" : "job is still running"
            throw Problem(.noSuchResource, "This import's \(state).")
        }
        var writer = CSVWriter()
        if list == .absent {
            guard caller.hasScope(.listHoldings) else { throw Problem(refused: .denied(.outsideScopes(.listHoldings))) }
            guard let absent = outcome.absent else {
                let detail: String =
                    "Only a finished import of one carrier's numbers has this list. POST /v1/numbers/import makes it only in a dry run."
                throw Problem(.noSuchResource, detail)
            }
            for text in ["number"] + absent.numbers.map(\.description) { writer.write([text]) }
        }
        let headers: HTTPFields = [
            .contentType: "text/csv; charset=utf-8", .cacheControl: "no-store",
            .contentDisposition: "attachment; filename=\"\(list.rawValue).csv\"",
        ]
        let bytes: [UInt8] = list == .absent ? writer.bytes : outcome.rejectedRows.bytes
        return Response(status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: bytes)))
    }
}
