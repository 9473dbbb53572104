import Formats
import Logging
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Runs a node's background tasks. The scheduler owns paging, takeover, backoff, concurrency and logging.
///
/// Each task has its own loop, and each step runs by itself, so neither a slow task nor a stuck item delays the others.
package final class Scheduler: Sendable {
    /// What one pass over a task's list did.
    package struct Pass: Sendable {
        /// The number of items that were given to a step.
        package var started = 0
        /// Whether the pass reached the end of the list.
        package var isComplete = false
    }

    private let states = Mutex<[String: TaskState]>([:])
    /// The tasks that `run` is running.
    let tasks = Mutex<[BackgroundTask]>([])
    let logger: Logger?
    private let uptime: @Sendable () -> Duration

    /// How often a task looks at its schedule at least, and how often while the node can't write.
    private static let longestSleep = Duration.seconds(10)
    private static let blockedSleep = Duration.milliseconds(200)
    /// The pause after each page of a sweep, so that requests come first.
    private static let sweepPause = Duration.milliseconds(20)
    /// The number of consecutive failures at which an item is logged. A single failure is normal.
    private static let loggedFailures = 3

    /// `uptime` measures intervals and backoff. The wall clock can't, because setting it back would stall all work.
    package init(logger: Logger? = nil, uptime: (@Sendable () -> Duration)? = nil) {
        let start = ContinuousClock.now
        self.logger = logger
        self.uptime = uptime ?? { ContinuousClock.now - start }
    }

    // MARK: - Running

    /// Runs the tasks until the caller is canceled.
    func run(_ tasks: [BackgroundTask]) async {
        self.tasks.withLock { $0 = tasks }
        await withDiscardingTaskGroup { group in
            for task in tasks {
                group.addTask {
                    while (try? await Task.sleep(for: self.tick(task))) != nil {}
                }
            }
        }
        self.tasks.withLock { $0 = [] }
        for step in states.withLock({ $0.values.flatMap(\.steps.values) }) { step.cancel() }
    }

    /// Makes a pass if one is scheduled, without waiting for its last steps. Returns the time until the next call.
    @discardableResult
    package func tick(_ task: BackgroundTask) async -> Duration {
        let (options, time, setting) = (task.options, uptime(), task.options.setting())
        let (isAllowed, canChange) = (task.isAllowed, task.canChange)
        let isScheduled = update(task) { state in
            if state.nextPass == nil || state.setting != setting { state.nextPass = time + options.firstDelay }
            state.setting = setting
            guard let next = state.nextPass, next <= time, isAllowed, canChange else { return false }
            state.nextPass = time + options.interval
            return true
        }
        if isScheduled, await !pass(task, isScheduled: true).isComplete {
            update(task) { $0.repeatPass(from: uptime()) }
        }
        // A node that has just started is usually about to reach a quorum.
        return canChange ? min(options.interval, Self.longestSleep) : Self.blockedSleep
    }

    /// Waits for the task's steps in progress, and then makes a pass, one step at a time. Ignores schedule and backoff.
    ///
    /// The pass is complete only if it leaves nothing to try again.
    @discardableResult
    package func runOnce(_ task: BackgroundTask) async -> Pass {
        await finishSteps(of: task)
        var pass = await pass(task, isScheduled: false)
        if update(task, { $0.failures.values.contains(where: \.setback.isTemporary) }) { pass.isComplete = false }
        return pass
    }

    /// Starts on an item without waiting for the next pass, if it is this node's turn.
    ///
    /// The caller says what is due, because the local replica may not show yet what the caller has just written.
    package func start(_ task: BackgroundTask, _ key: RegisterKey, _ due: Due) {
        guard task.records.tables.isLoaded, Turns(task.records).turn(for: due) != nil else { return }
        let (item, time) = (task.item(key), uptime())
        update(task) { state in
            guard !state.holdsBack(item, at: time) else { return }
            if state.running.contains(key) || state.steps.count >= task.options.concurrency {
                if state.deferred.count < TaskState.limit { state.deferred.insert(key) }
            } else {
                launch(task, [item], &state)
            }
        }
    }

    package func finishSteps(of task: BackgroundTask) async {
        await wait(task) { $0.isIdle }
    }

    func isRunning(_ task: BackgroundTask) -> Bool { update(task) { !$0.isIdle } }

    // MARK: - Passes

    private func pass(_ task: BackgroundTask, isScheduled: Bool) async -> Pass {
        var pass = Pass()
        guard task.isAllowed else { return pass }
        // The failed items that this pass has not found due, for example because another node has finished them.
        var gone = update(task) { Set($0.failures.keys) }
        var hasTakeovers = false
        // In a backlog, every node's turn has come for every item. Each node therefore starts with its own share, or all
        // nodes would compete for the same items in the same order.
        for share in [Turns.Turn.own, .takeover] where share == .own || hasTakeovers {
            let reachedEnd = await task.list.forEachPage(in: task.records) { page in
                let turns = Turns(task.records)
                var items: [WorkItem] = []
                for item in page {
                    guard let due = task.due(item) else { continue }
                    gone.remove(item.key)
                    let turn = turns.turn(for: due)
                    if turn == .takeover { hasTakeovers = true }
                    if turn == share { items.append(item) }
                }
                for batch in task.batches(of: items) {
                    guard let count = await begin(task, batch, isScheduled: isScheduled) else { return false }
                    pass.started += count
                }
                if isScheduled, task.list.isSweep { try? await Task.sleep(for: Self.sweepPause) }
                return !Task.isCancelled
            }
            guard reachedEnd else { return pass }
        }
        update(task) { state in
            for key in gone { state.failures[key] = nil }
        }
        pass.isComplete = true
        return pass
    }

    /// Starts a step as soon as there is room for it, on those items that are neither running nor held back.
    ///
    /// - Returns: The number of items in the step, or `nil` if the pass must end.
    private func begin(_ task: BackgroundTask, _ batch: [WorkItem], isScheduled: Bool) async -> Int? {
        while !Task.isCancelled, task.isAllowed {
            let time = isScheduled ? uptime() : nil
            let count: Int? = update(task) { state in
                let items = batch.filter { !state.running.contains($0.key) && !state.holdsBack($0, at: time) }
                guard !items.isEmpty else { return 0 }
                guard state.steps.count < task.options.concurrency else { return nil }
                launch(task, items, &state)
                return items.count
            }
            if let count {
                if !isScheduled { await finishSteps(of: task) }
                return count
            }
            await wait(task) { $0.steps.count < task.options.concurrency }
            if isScheduled, !task.canChange { break }
        }
        return nil
    }

    // MARK: - Steps

    private func launch(_ task: BackgroundTask, _ items: [WorkItem], _ state: inout TaskState) {
        state.running.formUnion(items.map(\.key))
        state.steps[items[0].key] = Task {
            // A request can start a step, which must outlast that request's client.
            self.record(await Reading.withoutClient { await task.step(items) }, of: task, items)
            self.release(task, items)
        }
    }

    private func record(_ setbacks: [RegisterKey: Setback], of task: BackgroundTask, _ items: [WorkItem]) {
        let (time, now) = (uptime(), task.records.now)
        var (givenUp, failing, recovered): ([RegisterKey], [RegisterKey], [RegisterKey]) = ([], [], [])
        // An owner saves its progress in the record, which must not count as a change that ends the backoff.
        let items = items.map { item in
            guard setbacks[item.key] != nil, case .owner = task.due(item)?.actor else { return item }
            return task.item(item.key)
        }
        update(task) { state in
            for item in items {
                guard let setback = setbacks[item.key] else {
                    let count = state.failures.removeValue(forKey: item.key)?.count ?? 0
                    if count >= Self.loggedFailures { recovered.append(item.key) }
                    continue
                }
                let count = state.fail(item, setback, at: time, now: now)
                if !setback.isTemporary {
                    givenUp.append(item.key)
                } else if count == Self.loggedFailures {
                    failing.append(item.key)
                }
            }
        }
        // One line covers a whole batch, so that a bulk failure doesn't flood the log.
        func log(_ level: Logger.Level, _ message: Logger.Message, _ keys: [RegisterKey]) {
            guard let key = keys.first else { return }
            var metadata: Logger.Metadata = ["task": "\(task.name)"]
            // An account's key contains its email address.
            if RegisterKeys.kind(of: key) != .account { metadata["record"] = "\(key)" }
            if keys.count > 1 { metadata["records"] = "\(keys.count)" }
            if let setback = setbacks[key] { metadata["reason"] = "\(setback.reason)" }
            logger?.log(level: level, message, metadata: metadata)
        }
        log(.error, "gave up on background work", givenUp)
        log(.warning, "background work keeps failing", failing)
        log(.notice, "background work has recovered", recovered)
    }

    /// Gives the place of a step that has ended to the deferred items, or else to a waiting pass.
    private func release(_ task: BackgroundTask, _ items: [WorkItem]) {
        let deferred = update(task) { state in
            state.running.subtract(items.map(\.key))
            state.steps[items[0].key] = nil
            state.releasing += 1
            return state.deferred.subtracting(state.running)
        }
        for key in deferred where !Task.isCancelled {
            guard update(task, { $0.steps.count < task.options.concurrency }) else { break }
            update(task) { _ = $0.deferred.remove(key) }
            if let due = task.due(task.item(key)) { start(task, key, due) }
        }
        let waiters = update(task) { state in
            state.releasing -= 1
            return exchange(&state.waiters, with: [])
        }
        for waiter in waiters { waiter.finish() }
    }

    // MARK: - State

    @discardableResult
    func update<Result: Sendable>(_ task: BackgroundTask, _ body: (inout TaskState) -> Result) -> Result {
        states.withLock { body(&$0[task.name, default: TaskState()]) }
    }

    /// Waits until enough steps have ended for a condition to hold, or until the caller is canceled.
    private func wait(_ task: BackgroundTask, until isMet: (TaskState) -> Bool) async {
        while !Task.isCancelled {
            let (ended, waiter) = AsyncStream<Void>.makeStream()
            let isWaiting = update(task) { state in
                guard !isMet(state) else { return false }
                state.waiters.append(waiter)
                return true
            }
            guard isWaiting else { return }
            for await _ in ended {}
        }
    }
}
