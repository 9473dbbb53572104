import Formats
import Numbering
import Replication
import Synchronization

/// The state of one background task, as one node sees it.
public struct WorkReport: Equatable, Sendable {
    /// The count at which a node stops counting a backlog.
    public static let backlogLimit = 1_000
    /// How many seconds an item can be due before an operator should look. The alert rules use the same value.
    public static let overdueSeconds = 900

    public let task: String
    /// The number of items that are due, whichever node's turn it is.
    public internal(set) var backlog = 0
    /// When the oldest of them became due. For a job or merger, this is its last heartbeat, or the
    /// first of its consecutive failures.
    public internal(set) var oldestDue: Timestamp?
    /// The number of items that this node no longer tries.
    public internal(set) var givenUp = 0
    /// Why this node gave up on an item, or else why the item that has been failing longest last failed.
    public internal(set) var problem: String?

    /// Returns how many seconds the oldest item has been due, or 0 if nothing is due.
    public func waitingSeconds(at now: Timestamp) -> Int {
        guard let oldestDue, oldestDue < now else { return 0 }
        return Int((now.millisecondsSinceEpoch - oldestDue.millisecondsSinceEpoch) / 1_000)
    }

    /// Returns the reports in Prometheus text format.
    public static func metrics(_ reports: [WorkReport], now: Timestamp) -> String {
        var metrics = PrometheusText()
        func gauge(_ name: String, _ help: String, _ value: (WorkReport) -> Int) {
            metrics.begin(.gauge, name, help)
            for report in reports { metrics.add(value(report), [("task", report.task)]) }
        }
        gauge("e164_work_backlog", "Due items of background work, counted up to \(backlogLimit).", \.backlog)
        gauge("e164_work_oldest_due_seconds", "How long the oldest item has been due.") { $0.waitingSeconds(at: now) }
        gauge("e164_work_given_up", "Items that this node no longer tries.", \.givenUp)
        return metrics.text
    }
}

extension Scheduler {
    /// Reports on the tasks that are running.
    func reports() async -> [WorkReport] {
        var reports: [WorkReport] = []
        for task in tasks.withLock({ $0 }) { reports.append(await report(on: task)) }
        return reports
    }

    /// Counts the backlog from the task's list, so that it is right even if the task is stuck or not allowed to run.
    package func report(on task: BackgroundTask) async -> WorkReport {
        let failures = update(task) { Array($0.failures.values) }
        let givenUp = failures.filter { !$0.setback.isTemporary }
        var times: [Timestamp] = []
        if task.list.isSweep {
            times = failures.map(\.since)
        } else {
            var examined = 0
            _ = await task.list.forEachPage(in: task.records) { page in
                let due = page.compactMap { task.due($0)?.since }
                let now = task.records.now
                times += due.filter { $0 <= now }
                examined += WorkList.pageSize
                return examined < WorkReport.backlogLimit
            }
        }
        return WorkReport(
            task: task.name,
            backlog: min(times.count, WorkReport.backlogLimit),
            // An owner that keeps failing also keeps renewing its heartbeat.
            oldestDue: (times + failures.map(\.since)).min(),
            givenUp: givenUp.count,
            problem: (givenUp.isEmpty ? failures : givenUp).min { $0.since < $1.since }?.setback.reason
        )
    }
}
