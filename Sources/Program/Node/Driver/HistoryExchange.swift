import Paxos
import Replication
import Synchronization

/// Collects old versions from peers on behalf of waiting callers.
///
/// Responses are not trusted. The caller checks them against the hash chain.
package final class HistoryExchange: Sendable {
    /// The maximum number of waiting callers.
    static let limit = 256

    package struct Responses: Sendable {
        /// The versions received, in no particular order.
        package var versions: [Version] = []
        /// The peers that have responded, even with nothing.
        package var senders: [NodeID] = []
    }

    private struct Request {
        let id: UInt64
        let key: RegisterKey
        let numbers: ClosedRange<UInt64>
        var awaited: NodeSet
        var responses: Responses = Responses()
        let isEnough: @Sendable ([Version]) -> Bool
        /// `nil` once the caller has enough. The request stays, so that late responses aren't taken for a later one's.
        var continuation: CheckedContinuation<Responses, Never>?
    }

    private struct State {
        var requests: [Request] = []
        var nextID: UInt64 = 0
    }

    private let state = Mutex(State())

    package init() {}

    /// Requests versions from peers, and waits until it has enough, all of them respond or the timeout expires.
    ///
    /// - Parameters:
    ///   - key: The register.
    ///   - numbers: The range of version numbers.
    ///   - nodes: The peers to ask.
    ///   - timeout: How long to wait before returning the responses received so far.
    ///   - isEnough: Whether the versions so far make further responses needless.
    ///   - send: Sends the request. It is called once responses can be received.
    /// - Returns: What has arrived by then.
    package func collect(
        _ key: RegisterKey,
        _ numbers: ClosedRange<UInt64>,
        from nodes: [NodeID],
        timeout: Duration,
        isEnough: @escaping @Sendable ([Version]) -> Bool = { _ in false },
        send: @Sendable () -> Void
    ) async -> Responses {
        guard !nodes.isEmpty else { return Responses() }
        return await withCheckedContinuation { continuation in
            let id: UInt64? = state.withLock { state in
                if state.requests.count >= HistoryExchange.limit { state.requests.removeAll { $0.continuation == nil } }
                guard state.requests.count < HistoryExchange.limit else { return nil }
                state.nextID += 1
                state.requests.append(
                    Request(
                        id: state.nextID,
                        key: key,
                        numbers: numbers,
                        awaited: NodeSet(nodes),
                        isEnough: isEnough,
                        continuation: continuation
                    )
                )
                return state.nextID
            }
            guard let id else { return continuation.resume(returning: Responses()) }
            send()
            // The timeout guarantees that this task ends.
            Task {
                try? await Task.sleep(for: timeout)
                self.finish { $0.id == id }
            }
        }
    }

    /// Handles a response. Nodes respond in request order, so an empty response belongs to the oldest pending request.
    package func received(_ key: RegisterKey, _ versions: [Version], from node: NodeID) {
        state.withLock { state in
            let asker = state.requests.firstIndex { request in
                request.key == key && request.awaited.contains(node)
                    && versions.first.map { request.numbers.contains($0.number) } ?? true
            }
            guard let asker else { return }
            state.requests[asker].awaited.remove(node)
            guard state.requests[asker].continuation != nil else { return }
            var all = state.requests[asker].responses
            all.versions += versions
            all.senders.append(node)
            let isEnough = state.requests[asker].isEnough(all.versions)
            state.requests[asker].responses = isEnough ? Responses() : all
            if isEnough { state.requests[asker].continuation.take()?.resume(returning: all) }
        }
        finish { $0.key == key && $0.awaited.count == 0 }
    }

    private func finish(_ isDone: (Request) -> Bool) {
        let done = state.withLock { state in
            let done = state.requests.filter(isDone)
            state.requests.removeAll(where: isDone)
            return done
        }
        for request in done { request.continuation?.resume(returning: request.responses) }
    }
}
