import Numbering
import Paxos
import Replication
import Synchronization

/// The list of past and running jobs.
extension Jobs {
    /// Lists the jobs of the caller's carrier from the local replica, newest first. A system administrator's first page
    /// starts with everybody else's running jobs.
    package func list(after cursor: String?, limit: Int, withPreviews: Bool = true, caller: Caller)
        async throws(RequestFailure) -> Page<JobSummary, String>
    {
        try records.authorize(.importNumbers, caller: caller, resource: .init(ocn: caller.ocn))
        let prefix = RegistryIndex.jobs(of: JobSummary.owner(caller))
        let limit = max(1, min(limit, records.limits.pageSize))
        let after = cursor.map { prefix + $0.utf8 }
        let rows = await records.registers.scan(index: prefix, after: after).first(limit + 1)
        let jobs = rows.prefix(limit).compactMap { row -> JobSummary? in
            guard let key = RegistryIndex.listedJob(row), let version = records.registers.local(key)?.version,
                let job = JobSummary(content: version.content), RegistryIndex.jobRow(job, key) == row,
                withPreviews || !job.isEndedPreview
            else { return nil }
            let operation = JobSpec.Operation(rawValue: job.kind)?.permission ?? .importNumbers
            return caller.hasScope(operation) ? noticingSilence(job) : nil
        }
        let next = rows.count > limit ? String(decoding: rows[limit - 1].dropFirst(prefix.count), as: UTF8.self) : nil
        let others = cursor == nil ? await foreignJobs(for: caller).map { JobSummary($0.job.foreign($0.key)) } : []
        return Page(items: others + jobs, next: next, asOf: records.now)
    }

    /// Returns the caller's job that a version's mark names. A retry began later than its job.
    func summary(of mark: JobMark, _ caller: Caller) async -> JobSummary? {
        let prefix: [UInt8] = RegistryIndex.jobs(of: JobSummary.owner(caller))
        let rows = await records.registers.scan(index: prefix, after: prefix + RegistryIndex.jobTime(mark.start)).first(
            16
        )
        return rows.lazy.compactMap(RegistryIndex.listedJob)
            .compactMap { self.records.registers.local($0).flatMap { JobSummary(content: $0.version.content) } }
            .first { !$0.isDryRun && JobMark.digest($0.id, caller) == mark.digest }.map(noticingSilence)
    }

    /// Counts the jobs of the caller's carrier, without previews.
    package func count(caller: Caller) async -> ListTotal {
        let prefix = RegistryIndex.jobs(of: JobSummary.owner(caller))
        let rows = await records.registers.scan(index: prefix).first(ListTotal.limit + 1)
        let count = await records.registers.reading { view in
            view.registers(rows.compactMap(RegistryIndex.listedJob)).count {
                $0.flatMap { JobSummary(content: $0.version.content) }?.isEndedPreview == false
            }
        }
        return ListTotal(count: count, isExact: rows.count <= ListTotal.limit)
    }

    /// Adds a job that ran while its client waited, unless the job was a dry run, had only one number, or came
    /// from a caller who may not place such a job for any number.
    public func note(_ spec: JobSpec, _ report: JobReport, _ request: RegistryRequest) async {
        guard !spec.isDryRun, report.results.count > 1, denial(of: spec, to: request.caller) == nil else { return }
        var job = JobSummary(request.id, kind: spec.operation.rawValue, by: request.caller, at: report.startedAt)
        job.fields = spec.changes.texts.map(\.name)
        job.step = BulkJob.Step(rawValue: report.state.rawValue) ?? .done
        (job.total, job.done, job.rejected) = (
            report.results.count, report.count(where: \.isDone), report.count(where: \.isRejected)
        )
        // A retry reports on the whole job again, and may have decided more of it.
        await write(job) { [job] known in
            var known = known
            (known.step, known.done, known.rejected) = (job.step, job.done, job.rejected)
            return known
        }
    }

    /// Adds to the list in the background, so that a response does not wait for it.
    public func noteLater(_ note: @escaping @Sendable (Jobs) async -> Void) {
        notesInFlight.add(1, ordering: .relaxed)
        // The task ends when its consensus round ends.
        Task {
            await note(self)
            notesInFlight.subtract(1, ordering: .releasing)
        }
    }

    /// Whether this node is neither running a job nor adding to the list.
    public var isIdle: Bool { !scheduler.isRunning(progress) && notesInFlight.load(ordering: .acquiring) == 0 }

    /// Stores a summary or merges it into the stored one. The work itself is already done, so a failure is not reported.
    func write(_ job: JobSummary, merge: @escaping @Sendable (JobSummary) -> JobSummary) async {
        guard !records.isDryRun else { return }
        _ = try? await records.update(job.key) { base in
            guard let base else { return job.content }
            guard let known = JobSummary(content: base.content) else { return nil }
            let merged = merge(known)
            return merged == known ? nil : merged.content
        }
    }
}
