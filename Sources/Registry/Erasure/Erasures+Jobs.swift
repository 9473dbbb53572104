import Numbering
import Paxos
import Replication

/// A finished job is erased completely, because it stores its requester's address, its filters and the field values
/// that it sets.
extension Erasures {
    /// How long a finished job's progress and results can be read.
    private static let jobDays = 30

    /// Erases the jobs that ended at least 30 days ago.
    package var oldJobs: BackgroundTask {
        BackgroundTask(
            "old-jobs",
            on: records,
            // Wait a day before the first pass, so that an upgrade can still be rolled back.
            .init(every: .seconds(86_400), after: .seconds(86_400)),
            list: .sweep { [records] in records.upgradeNeeded(for: .third) == nil ? [OrderJob.keyPrefix] : [] },
            due: { item in
                guard let job = item.version.flatMap({ JobSummary(content: $0.content) }), job.step.isEnd else {
                    return nil
                }
                return Due(since: job.updatedAt.adding(days: Self.jobDays), by: .everyNode)
            },
            step: { [self] item in
                guard let version = item.version else { return nil }
                return await eraseJob(item.key, version, if: { _ in true })?.setback
            }
        )
    }

    /// Erases a finished job if it meets the given condition. Returns `nil` if the version is not a finished job that
    /// meets the condition.
    ///
    /// A finished job never changes, so this node's copy is enough to decide whether to erase the job.
    func eraseJob(_ key: RegisterKey, _ version: Version, if isDue: (JobSummary) -> Bool) async -> Answer<Void>? {
        guard let job = JobSummary(content: version.content), job.step.isEnd, isDue(job) else { return nil }
        if let refusal = records.upgradeNeeded(for: .third) { return .rejected(refusal) }
        guard !records.isDryRun else { return .done((), isReplay: false) }
        let change = Change(remembered: nil) { $0 == version ? Redaction.erasedContent : nil }
        switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
        case .chosen, .unchanged: return .done((), isReplay: false)
        case .refused(let reason): return .unavailable(reason)
        case .unknown: return .unknown
        }
    }
}
