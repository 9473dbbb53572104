import Formats
import Numbering
import Registry
import RegistryContract
import Synchronization

/// An import or a preview at the node that has its file.
package final class ImportJob: Sendable {
    private struct State {
        var summary: JobSummary
        var file: ScratchFile?
        var outcome: ImportOutcome?
        var task: Task<Void, Never>?
        var isStopping: Bool = false
        var isForgotten: Bool = false
        var watchers: [Int: AsyncStream<Void>.Continuation] = [:]
        var watcherCount: Int = 0
    }

    let request: RegistryRequest
    package let settings: ImportSettings
    /// A hash of the file, by which a retry is recognized.
    let digest: Int
    private let state: Mutex<State>

    init(_ file: ScratchFile, digest: Int, _ settings: ImportSettings, _ request: RegistryRequest, _ records: Records) {
        var summary = JobSummary(request.id, kind: settings.kind.jobName, by: request.caller, at: records.now)
        (self.request, self.settings, self.digest) = (request.asJob(since: summary.createdAt), settings, digest)
        (summary.importState, summary.isDryRun) = (.waiting, settings.isDryRun)
        (summary.file, summary.node) = (settings.query.name, records.node)
        state = Mutex(State(summary: summary, file: file))
    }

    package var summary: JobSummary { state.withLock(\.summary) }
    /// `nil` until the job has ended, and after it was forgotten.
    package var outcome: ImportOutcome? { state.withLock(\.outcome) }
    /// After its end, only a preview keeps the file.
    var file: ScratchFile? { state.withLock(\.file) }
    package var hasFile: Bool { file != nil }
    package var hasEnded: Bool { summary.importState?.isEnd == true }
    var isStopping: Bool { state.withLock(\.isStopping) }

    var isForgotten: Bool { state.withLock(\.isForgotten) }

    func update(_ change: (inout JobSummary) -> Void) { state.withLock { change(&$0.summary) } }

    func start(_ work: @escaping @Sendable () async -> Void) {
        // The job must not end with its request, or inherit that request's country and watches.
        let task = Task.detached(executorPreference: WorkLane()) {
            await Reading.$client.withValue(Reading.Client { self.isStopping }) { await work() }
        }
        state.withLock { if $0.summary.importState?.isEnd == false { $0.task = task } }
    }

    /// Lets the parts that are under way finish, and starts no others.
    func stop() {
        state.withLock { state in
            state.isStopping = true
            if state.summary.importState == .waiting { state.task?.cancel() }
        }
    }

    func end(as summary: JobSummary, _ outcome: ImportOutcome) {
        state.withLock { state in
            (state.summary, state.outcome, state.task) = (
                summary, state.isForgotten && !settings.isAwaited ? nil : outcome, nil
            )
            if state.isForgotten || !settings.isDryRun || settings.isAwaited { state.file = nil }
            for watcher in state.watchers.values { watcher.finish() }
        }
    }

    /// Deletes the file and everything with its values, now or at the job's end.
    func forget() {
        state.withLock { state in
            state.isForgotten = true
            if state.summary.importState?.isEnd == true { (state.file, state.outcome) = (nil, nil) }
        }
    }

    func deleteFile() { state.withLock { $0.file = nil } }

    /// Returns whether the job has ended.
    @discardableResult
    package func wait(upTo time: Duration) async -> Bool {
        let (signals, signal) = AsyncStream<Void>.makeStream()
        let id: Int = state.withLock { state in
            if state.summary.importState?.isEnd == true || time == .zero { signal.finish() }
            state.watcherCount += 1
            state.watchers[state.watcherCount] = signal
            return state.watcherCount
        }
        let timer = Task {
            try await Task.sleep(for: time)
            signal.finish()
        }
        for await _ in signals {}
        timer.cancel()
        state.withLock { $0.watchers[id] = nil }
        return hasEnded
    }
}
