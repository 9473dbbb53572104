import Dispatch
import Paxos
import Registry
import Replication
import Synchronization
import Wire

/// Counts the round trips that work waits for, one after the other.
///
/// The work runs on this executor, and a round trip passes only when none of it can run. So the count depends on no
/// clock. An unstructured task runs elsewhere between its calls, and is counted exactly only while it works alone.
final class RoundTripCounter: TaskExecutor {
    private struct State {
        var trips = 0
        var jobs = 0
        var waiting: [(until: Int, continuation: CheckedContinuation<Void, Never>)] = []
        /// Who wrote each register last, and the trip with which that write ends.
        var writes: [RegisterKey: (node: NodeID, end: Int)] = [:]
    }

    private let queue = DispatchQueue(label: "round-trips")
    private let state = Mutex(State())
    /// Whether no work is waiting for another thread.
    private let isQuiet: @Sendable () -> Bool

    init(isQuiet: @escaping @Sendable () -> Bool) { self.isQuiet = isQuiet }

    var trips: Int { state.withLock { $0.trips } }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        state.withLock { $0.jobs += 1 }
        queue.async { [self] in
            job.runSynchronously(on: asUnownedTaskExecutor())
            for continuation in endJob() { continuation.resume() }
        }
    }

    /// Returns the calls whose replies come next, if nothing else can run.
    private func endJob() -> [CheckedContinuation<Void, Never>] {
        let isQuiet = isQuiet()
        return state.withLock { state in
            state.jobs -= 1
            guard state.jobs == 0, isQuiet, let next = state.waiting.map(\.until).min() else { return [] }
            state.trips = max(state.trips, next)
            defer { state.waiting.removeAll { $0.until == next } }
            return state.waiting.filter { $0.until == next }.map(\.continuation)
        }
    }

    func wait(trips count: Int) async { await wait(until: trips + count) }

    /// Waits for changes that are proposed together. Those of one register take turns.
    ///
    /// A write has two phases, unless its node also wrote that number's last version. A change that writes nothing is a read.
    func wait(for changes: [(key: RegisterKey, isWrite: Bool)], at node: NodeID) async {
        let ends = state.withLock { state in
            changes.map { key, isWrite in
                let last = state.writes[key]
                let skipsPhase = last?.node == node && RegisterKeys.kind(of: key) == .number
                let end = max(state.trips, last?.end ?? 0) + (isWrite && !skipsPhase ? 2 : 1)
                if isWrite { state.writes[key] = (node, end) }
                return end
            }
        }
        if let end = ends.max() { await wait(until: end) }
    }

    private func wait(until end: Int) async {
        // A caller that woke up on another executor would end no job here, so nothing would wake the next one.
        await withTaskExecutorPreference(self) {
            await withCheckedContinuation { continuation in
                state.withLock { $0.waiting.append((end, continuation)) }
            }
        }
    }
}

extension RegistryFixture {
    /// Returns how many round trips `work` takes at a node that holds no range, and has written none of the records.
    package func roundTrips(of work: @Sendable () async throws -> Void) async throws -> Int {
        let counter = RoundTripCounter { [hasher] in hasher.isIdle }
        registers.state.withLock { $0.counter = counter }
        defer { registers.state.withLock { $0.counter = nil } }
        // Background work runs the count up whenever this task is on another executor.
        return try await withTaskExecutorPreference(counter) {
            let start = counter.trips
            try await work()
            return counter.trips - start
        }
    }
}

extension MemoryRegisters {
    var counter: RoundTripCounter? { state.withLock { $0.counter } }

    /// Waits for the round trips that changes would take, if a test counts them.
    func travel(with changes: [(key: RegisterKey, change: Change)]) async {
        guard let counter else { return }
        let bases = state.withLock { state in changes.map { state.store.registers[$0.key]?.last } }
        await counter.wait(for: zip(changes, bases).map { ($0.key, $0.change.next($1) != nil) }, at: node)
    }
}
