import Numbering
import Paxos
import Replication
import Wire

/// Stores and reads the results of jobs.
extension Jobs {
    func store(_ results: [JobReport.Result], of job: BulkJob) async throws(RequestFailure) {
        let new = JobResults(step: job.step, results: results)
        let key = JobResults.key(job, part: job.position / BulkJob.partSize)
        let stored = try? await records.update(key) { base in
            let content = new.following(base.flatMap { JobResults(content: $0.content) })?.content
            return content.flatMap { $0.count <= RecordCodec.byteLimit ? $0 : nil }
        }
        guard stored != nil else { throw .unavailable(.noQuorum) }
    }

    private func stored(_ job: BulkJob, from first: Int, count: Int) async -> [JobReport.Result]? {
        var results: [JobReport.Result] = []
        for part in first / BulkJob.partSize...(first + count - 1) / BulkJob.partSize {
            guard let version = await latest(JobResults.key(job, part: part)),
                let found = JobResults(content: version.content),
                (found.step == .checking) == job.step.isTrial
            else { return nil }
            results += found.results
        }
        return Array(results.dropFirst(first % BulkJob.partSize).prefix(count))
    }

    /// Returns the results for some of a job's numbers. `first` is a zero-based offset.
    public func results(of job: BulkJob, from first: Int, limit: Int) async -> [JobReport.Result] {
        let isUndone = job.step == .undoing || job.step == .undone
        var looked = job.position
        // During and after a rollback, `position` tracks the rollback, so use `total` to cover every processed number.
        if isUndone { looked = job.total }
        let count = min(limit, records.limits.pageSize, looked - first)
        guard count > 0, !job.isForeign else { return [] }
        if let results = await stored(job, from: first, count: count) { return results }

        // Earlier releases stored no results, so the numbers' current records have to do.
        let numbers: [TelephoneNumber]
        switch job.selection {
        case .range: numbers = job.numbers(from: first, count: count)
        case .matching, .holdings, .job: numbers = planned(job, from: first, count: count)
        }
        let results = try? await deciding(job.spec(.numbers([])), numbers, job.request) { items in
            job.step.isTrial ? await dryRun(of: items) : items.map { known($0, isUndone: isUndone) }
        }
        return results ?? []
    }

    /// Returns a job's numbers from its stored plans, as known to this node.
    private func planned(_ job: BulkJob, from first: Int, count: Int) -> [TelephoneNumber] {
        var numbers: [TelephoneNumber] = []
        for part in first / BulkJob.partSize...(first + count - 1) / BulkJob.partSize {
            numbers += knownPlan(job.request, part: part + 1)?.numbers ?? []
        }
        return Array(numbers.dropFirst(first % BulkJob.partSize).prefix(count))
    }

    private func known(_ item: Item, isUndone: Bool) -> JobReport.Result {
        if let refusal = item.refusal { return .init(number: item.number, outcome: .rejected(refusal)) }
        let entry = records.local(item.command.key, as: NumberRecord.self)
        let outcome: JobReport.Outcome
        let portOrder = entry?.record.boundOrder.flatMap(self.numbers.portOrderBook.localPortOrder)
        switch item.command.under(portOrder, at: records.now).decide(entry?.record, entry?.version ?? 0) {
        case .repeated: outcome = isUndone ? .released : .done(version: entry?.version ?? 0)
        case .refuse(let refusal): outcome = .rejected(refusal)
        case .write: outcome = .unknown
        }
        return .init(number: item.number, outcome: outcome)
    }
}
