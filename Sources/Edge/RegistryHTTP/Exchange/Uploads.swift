import Foundation
import HTTPTypes
import Hummingbird
import Numbering
import RegistryContract
import Synchronization

/// Handles the requests that carry a file or a long body, a few at a time and on threads of their own.
///
/// Parsing can take seconds, during which an event loop would answer no lookup or health check. The whole handler runs
/// here, so no step between reading the body and writing the response can stall those threads. The body is read only
/// after the upload gets its turn, so a waiting upload takes little memory.
package final class Uploads: Sendable {
    private let turns: RequestQueue
    private let lanes = (0..<max(1, ProcessInfo.processInfo.activeProcessorCount / 2)).map { _ in WorkLane() }
    private let arrivals: Atomic<Int> = Atomic(0)

    /// One carrier gets at most half of each limit. The default timeout is shorter than the 10 seconds after which a
    /// node closes a connection whose body has stalled.
    package init(limit: Int = 8, waitingLimit: Int = 128, timeout: Duration = .seconds(8)) {
        turns = RequestQueue(limit: limit, waitingLimit: waitingLimit, timeout: timeout)
    }

    /// The number of uploads that are being handled, and the number that wait for their turn.
    package var counts: (running: Int, waiting: Int) { turns.counts }

    /// Whether a request's body is longer than `limit`, or does not say how long it is.
    package static func isLong(_ request: Request, limit: Int) -> Bool {
        guard let length = request.headers.value(.contentLength) else {
            return request.headers.value(.transferEncoding) != nil
        }
        return (Int(length) ?? .max) > limit
    }

    /// Waits for the caller's turn, and then runs the handler.
    ///
    /// - Throws: `overloaded` if the queue is full or the turn does not come in time.
    package func run<Value: Sendable, Failure: Error>(
        for caller: Caller?,
        _ handler: @escaping @Sendable () async throws(Failure) -> Value
    ) async throws(Problem) -> Result<Value, Failure> {
        guard await turns.take(for: caller) else {
            let limit = turns.limit
            throw Problem(
                .overloaded,
                "This node has reached its limit of \(limit) uploads at a time, or \((limit + 1) / 2) for one carrier. "
                    + "Retry, or use another node."
            )
        }
        defer { turns.end(for: caller) }
        let id = arrivals.add(1, ordering: .relaxed).newValue
        // Awaiting another task brings the caller back to its own event loop.
        let task = Task(executorPreference: lanes[id % lanes.count]) { await Self.result(of: handler) }
        return await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            task.cancel()
        }
    }

    private static func result<Value, Failure: Error>(
        of handler: @Sendable () async throws(Failure) -> Value
    ) async -> Result<Value, Failure> {
        do throws(Failure) {
            return .success(try await handler())
        } catch {
            return .failure(error)
        }
    }
}
