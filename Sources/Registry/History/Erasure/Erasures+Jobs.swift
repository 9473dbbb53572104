import Numbering
import Paxos
import Replication
import Wire

/// A finished job is erased completely, because it stores its requester's address, its filters and the field values
/// that it sets.
extension Erasures {
    /// Erases the jobs that ended at least 30 days ago.
    package var oldJobs: BackgroundTask {
        BackgroundTask(
            "old-jobs",
            on: records,
            .init(every: .seconds(86_400), after: .seconds(86_400), batchSize: WorkList.pageSize),
            list: .sweep { [RegisterKeys.jobPrefix] },
            due: { [records] item in
                guard let job = item.version.flatMap(records.endedJob) else { return nil }
                return Due(since: job.updatedAt.adding(days: JobSummary.keptDays), by: .everyNode)
            },
            batch: { [self] items in
                await eraseJobs(items.map(\.key), unlessHeld: nil, if: { _ in true }).reduce(into: [:]) {
                    $0[$1.key] = $1.answer.setback
                }
            }
        )
    }

    /// Erases those of the registers that are finished jobs and meet a condition.
    ///
    /// A finished job never changes, so this node's copy is enough to decide whether to erase the job.
    func eraseJobs(_ keys: [RegisterKey], unlessHeld check: HoldCheck?, if isDue: (JobSummary) -> Bool) async -> [(
        key: RegisterKey, answer: Answer<Void>
    )] {
        let changes = keys.compactMap { key -> (key: RegisterKey, change: Change)? in
            guard let version = records.registers.local(key)?.version, let job = records.endedJob(version), isDue(job)
            else { return nil }
            return (key, Change(remembered: nil) { $0 == version ? Redaction.erasedContent : nil })
        }
        guard !records.isDryRun else { return changes.map { ($0.key, .success(())) } }
        return zip(changes, await write(changes, unlessHeld: check)).map { ($0.key, $1.map { _ in () }) }
    }
}
