import Numbering
import Synchronization

/// Makes costly requests wait until there is room for them, and shares that room among carriers.
package final class RequestQueue: Sendable {
    private struct Waiter {
        let id: Int
        let owner: Shares.Owner
        let weight: Int
        let signal: AsyncStream<Void>.Continuation
    }

    private struct State {
        var running = Shares()
        var waiting = Shares()
        /// The waiting requests, oldest first.
        var queue: [Waiter] = []
        var arrivals = 0

        /// Removes a request from the queue. Returns `false` if it is no longer there.
        mutating func leave(_ id: Int) -> Bool {
            guard let index = queue.firstIndex(where: { $0.id == id }) else { return false }
            let waiter = queue.remove(at: index)
            waiting.release(for: waiter.owner)
            waiter.signal.finish()
            return true
        }
    }

    let limit: Int
    private let waitingLimit: Int
    private let timeout: Duration
    private let state: Mutex<State> = Mutex(State())

    /// `limit` is the weight that may run at a time, and `waitingLimit` counts requests. One carrier gets half of each.
    package init(limit: Int, waitingLimit: Int, timeout: Duration) {
        (self.limit, self.waitingLimit, self.timeout) = (limit, waitingLimit, timeout)
    }

    /// The weight that is running, and the number of requests that wait.
    package var counts: (running: Int, waiting: Int) { state.withLock { ($0.running.count, $0.waiting.count) } }

    /// Waits for the caller's turn. Returns `false` if the queue is full or the turn does not come in time.
    package func take(for caller: Caller?, weight: Int = 1) async -> Bool {
        let owner = Shares.Owner(caller)
        let (signals, signal) = AsyncStream<Void>.makeStream()
        var id = 0
        let answer = state.withLock { state -> Bool? in
            if state.running.take(weight, for: owner, limit: limit) { return true }
            guard state.waiting.take(for: owner, limit: waitingLimit) else { return false }
            state.arrivals += 1
            id = state.arrivals
            state.queue.append(Waiter(id: id, owner: owner, weight: weight, signal: signal))
            return nil
        }
        if let answer { return answer }
        let timer = Task { [timeout] in
            try await Task.sleep(for: timeout)
            signal.finish()
        }
        for await _ in signals {}
        timer.cancel()
        // A request that has already left the queue was given a turn.
        return !state.withLock { $0.leave(id) }
    }

    package func end(for caller: Caller?, weight: Int = 1) {
        state.withLock { state in
            state.running.release(weight, for: Shares.Owner(caller))
            for waiter in state.queue where state.running.take(waiter.weight, for: waiter.owner, limit: limit) {
                _ = state.leave(waiter.id)
            }
        }
    }
}
