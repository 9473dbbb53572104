import Numbering
import Paxos
import Replication

/// What the scheduler remembers about one task. Nothing is stored, so a node tries every item again after a restart.
struct TaskState {
    /// An item whose last step failed.
    struct Failure {
        var setback: Setback
        /// The version that the step failed on.
        var version: UInt64?
        /// The number of consecutive failures, and the time of the first.
        var count: Int
        var since: Timestamp
        var retryAt: Duration
    }

    /// When the next pass starts, or `nil` before the task is first scheduled.
    var nextPass: Duration?
    var setting: Int?
    /// The steps in progress, by the key of their first item.
    var steps: [RegisterKey: Task<Void, Never>] = [:]
    /// The items of those steps.
    var running: Set<RegisterKey> = []
    /// The items that were to start at once, but had to wait for a step to end.
    var deferred: Set<RegisterKey> = []
    /// The number of steps that have ended, but may still start a deferred item.
    var releasing = 0
    var failures: [RegisterKey: Failure] = [:]
    /// The passes that are waiting for a step to end.
    var waiters: [AsyncStream<Void>.Continuation] = []

    /// The maximum number of failures, and of deferred items. Any further items are left to the next pass.
    static let limit = 10_000
    private static let firstBackoff = Duration.milliseconds(500)
    /// Shorter than `RegistryLimits.jobSilence`, so that an owner tries again before another node takes over.
    private static let longestBackoff = Duration.seconds(20)
    /// The longest wait for the pass that repeats a failed or interrupted one.
    private static let longestRetry = Duration.seconds(600)

    var isIdle: Bool { steps.isEmpty && releasing == 0 }

    /// Whether an item has been given up, or is backing off at `time`. A change of its record ends both.
    func holdsBack(_ item: WorkItem, at time: Duration?) -> Bool {
        guard let failure = failures[item.key], failure.version == item.version?.number else { return false }
        return !failure.setback.isTemporary || time.map { $0 < failure.retryAt } ?? false
    }

    /// Records a failed step, and returns the item's number of consecutive failures.
    mutating func fail(_ item: WorkItem, _ setback: Setback, at time: Duration, now: Timestamp) -> Int {
        let former = failures[item.key]
        let count = (former?.count ?? 0) + 1
        let failure = Failure(
            setback: setback,
            version: item.version?.number,
            count: count,
            since: former?.since ?? now,
            retryAt: time + min(Self.firstBackoff * (1 << min(count - 1, 10)), Self.longestBackoff)
        )
        if former != nil || failures.count < Self.limit { failures[item.key] = failure }
        if setback.isTemporary { repeatPass(from: time) }
        return count
    }

    mutating func repeatPass(from time: Duration) {
        nextPass = nextPass.map { min($0, time + Self.longestRetry) }
    }
}
