import Algorithms
import Numbering
import Paxos
import Replication

/// One kind of background work: its name, where its due work is listed, who acts, and one repeatable step. `Scheduler`
/// does everything else.
package struct BackgroundTask: Sendable {
    /// The name in metrics, logs and the cluster's status.
    package let name: String
    let records: Records
    let list: WorkList
    /// Says when a listed record is due and who acts. Returns `nil` if the record needs no work.
    let due: @Sendable (WorkItem) -> Due?
    let options: Options
    /// Processes a batch, and returns the setbacks of the items that it could not finish.
    ///
    /// A step must be safe to repeat, and to run on several nodes at once. It finds its items in the local replica, so
    /// it must leave the final decision to a command.
    let step: @Sendable ([WorkItem]) async -> [RegisterKey: Setback]

    package struct Options: Sendable {
        /// The time between the starts of two passes over the list.
        var interval: Duration
        /// The time from the node's start, or from a change of `setting`, to the first pass.
        var firstDelay: Duration
        /// The maximum number of steps in progress.
        var concurrency: Int
        /// The maximum number of items in one step.
        var batchSize: Int
        /// Whether an item takes so long that it gets a step of its own, so that no batch waits for it.
        var isSlow: @Sendable (WorkItem) -> Bool = { _ in false }
        /// Whether the task ends something because its time has come, which a node with a skewed clock must not do.
        var needsClock: Bool
        /// A value that the list depends on. When it changes, the task doesn't wait for the rest of its interval.
        var setting: @Sendable () -> Int?

        package init(
            every interval: Duration,
            after firstDelay: Duration = .zero,
            concurrency: Int = 1,
            batchSize: Int = 1,
            needsClock: Bool = true,
            setting: @escaping @Sendable () -> Int? = { nil }
        ) {
            self.interval = interval
            self.firstDelay = firstDelay
            self.concurrency = concurrency
            self.batchSize = batchSize
            self.needsClock = needsClock
            self.setting = setting
        }
    }

    package init(
        _ name: String,
        on records: Records,
        _ options: Options,
        list: WorkList,
        due: @escaping @Sendable (WorkItem) -> Due?,
        batch step: @escaping @Sendable ([WorkItem]) async -> [RegisterKey: Setback]
    ) {
        self.name = name
        self.records = records
        self.options = options
        self.list = list
        self.due = due
        self.step = step
    }

    /// Creates a task whose step takes one item, and returns `nil` if it has finished that item.
    package init(
        _ name: String,
        on records: Records,
        _ options: Options,
        list: WorkList,
        due: @escaping @Sendable (WorkItem) -> Due?,
        step: @escaping @Sendable (WorkItem) async -> Setback?
    ) {
        let batch: @Sendable ([WorkItem]) async -> [RegisterKey: Setback] = { items in
            var setbacks: [RegisterKey: Setback] = [:]
            for item in items { setbacks[item.key] = await step(item) }
            return setbacks
        }
        self.init(name, on: records, options, list: list, due: due, batch: batch)
    }

    /// A node that is behind would take on work that is done, and list a job's numbers from its old copy.
    var canChange: Bool { records.isCurrent && records.status.canChange }

    var isAllowed: Bool { records.tables.isLoaded && (records.isTimeCertain || !options.needsClock) }

    /// Divides items among steps.
    func batches(of items: [WorkItem]) -> [[WorkItem]] {
        let bySlowness = Dictionary(grouping: items, by: options.isSlow)
        return bySlowness[false, default: []].chunks(ofCount: options.batchSize).map(Array.init)
            + bySlowness[true, default: []].map { [$0] }
    }

    /// Returns a record as the local replica has it now.
    func item(_ key: RegisterKey) -> WorkItem { WorkItem(key: key, version: records.registers.local(key)?.version) }
}

/// A record that may need work.
package struct WorkItem: Sendable {
    package let key: RegisterKey
    /// The record's version in the local replica.
    let version: Version?
    /// The index row that listed the record, if any.
    var row: [UInt8] = []

    func record<Record: StoredRecord>(as type: Record.Type) -> Record? {
        version.flatMap { Record(content: $0.content) }
    }
}
