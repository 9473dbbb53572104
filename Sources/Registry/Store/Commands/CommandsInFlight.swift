import Synchronization

/// Counts commands in progress. A deactivation uses the count to wait for commands that started before this node
/// learned of the deactivation.
///
/// Only `Records.deciding` enters and leaves.
final class CommandsInFlight: Sendable {
    private struct State {
        /// The generation that newly entering commands belong to.
        var generation: UInt64 = 0
        /// The number of running commands in each generation. Finished generations are removed.
        var counts: [UInt64: Int] = [:]
        var waiting: [(generation: UInt64, continuation: CheckedContinuation<Void, Never>)] = []
    }

    private let state = Mutex(State())

    var isEmpty: Bool { state.withLock { $0.counts.isEmpty } }

    /// Registers a command. Pass the result to `leave`.
    func enter() -> UInt64 {
        state.withLock { state in
            state.counts[state.generation, default: 0] += 1
            return state.generation
        }
    }

    /// Records that a command of the given generation has finished.
    func leave(_ generation: UInt64) {
        let ready = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            let left = (state.counts[generation] ?? 0) - 1
            state.counts[generation] = left > 0 ? left : nil
            return Self.takeReady(&state)
        }
        for continuation in ready { continuation.resume() }
    }

    /// Waits until all commands that started before this call have finished. Commands that start later are not awaited.
    func drained() async {
        await withCheckedContinuation { continuation in
            let ready = state.withLock { state -> [CheckedContinuation<Void, Never>] in
                state.waiting.append((state.generation, continuation))
                state.generation += 1
                return Self.takeReady(&state)
            }
            for continuation in ready { continuation.resume() }
        }
    }

    /// Removes and returns the waiters for which all commands of their own generation and of earlier generations have
    /// finished.
    private static func takeReady(_ state: inout State) -> [CheckedContinuation<Void, Never>] {
        guard !state.waiting.isEmpty else { return [] }
        let oldest = state.counts.keys.min() ?? .max
        let ready = state.waiting.filter { $0.generation < oldest }
        state.waiting.removeAll { $0.generation < oldest }
        return ready.map(\.continuation)
    }
}
