import Paxos
import Replication
import Synchronization

/// Decides what happens when the node is too busy to admit a batch.
///
/// Work that is under way waits, because giving up would leave it half done. New orders and imports are turned away
/// instead, which is what relieves the node.
package final class BatchAdmission: Sendable {
    private enum State {
        case new, admitted, refused
    }

    @TaskLocal private static var current: BatchAdmission?
    @TaskLocal private static var mayWait: Bool = true

    private let state: Mutex<State> = Mutex(.new)

    /// Whether a busy node may turn this many changes away.
    package static func mayRefuse(_ count: Int) -> Bool { count > Batch.small }

    /// Runs a request, and returns `nil` if the node refuses its first batch. None of its batches is proposed then.
    package static func unlessRefused<Value, Failure>(_ request: () async throws(Failure) -> Value)
        async throws(Failure) -> Value?
    {
        let admission = BatchAdmission()
        do throws(Failure) {
            let value = try await $current.binding(admission, request)
            return admission.end() == .refused ? nil : value
        } catch {
            guard admission.end() == .refused else { throw error }
            return nil
        }
    }

    /// Runs work that would rather fail than wait, because what it has checked must still be true when it writes.
    static func withoutWaiting<Value>(_ work: () async -> Value) async -> Value {
        await $mayWait.withValue(false) { await work() }
    }

    /// Offers a batch to the node, and offers again what the node refuses. That ends after a standstill of a whole
    /// `batchTimeout`, because another node may have taken the work over.
    static func offer<Item>(
        _ items: [Item],
        isRead: Bool = false,
        within limits: RegistryLimits,
        _ send: ([Item]) async -> [Outcome]
    ) async
        -> [Outcome]
    {
        guard !items.isEmpty, current?.state.withLock({ $0 }) != .refused else {
            return items.map { _ in .refused(.overloaded) }
        }
        var offeredAt = ContinuousClock.now
        var outcomes = await send(items)
        var refused = outcomes.indices.filter { isOverloaded(outcomes[$0]) }
        // A small read says nothing about the node's room and writes nothing, so its request can still be refused.
        if isRead, !mayRefuse(items.count), refused.isEmpty { return outcomes }
        guard current?.settle(refused.count == items.count ? .refused : .admitted) != .refused else { return outcomes }
        let deadline = ContinuousClock.now + limits.admissionTimeout
        var pause = Duration.milliseconds(20)
        while !refused.isEmpty, mayWait, ContinuousClock.now < deadline, (try? await Task.sleep(for: pause)) != nil {
            guard ContinuousClock.now < offeredAt + limits.batchTimeout else { break }
            offeredAt = .now
            for (place, outcome) in zip(refused, await send(refused.map { items[$0] })) { outcomes[place] = outcome }
            refused.removeAll { !isOverloaded(outcomes[$0]) }
            // Refused clients come back after a second, and this work should get in before them.
            pause = min(pause * 2, .milliseconds(250))
        }
        return outcomes
    }

    private static func isOverloaded(_ outcome: Outcome) -> Bool {
        if case .refused(.overloaded) = outcome { true } else { false }
    }

    /// Batches can run concurrently, and a request that got one of them in must not be reported as refused.
    private func settle(_ result: State) -> State {
        state.withLock { state in
            if state != .admitted { state = result }
            return state
        }
    }

    /// Background work that the request has started inherits this object, and must never be turned away.
    private func end() -> State { state.withLock { exchange(&$0, with: .admitted) } }
}

extension Records {
    /// Proposes changes as one batch, under the rules of `BatchAdmission`.
    func propose(_ changes: [(key: RegisterKey, change: Change)]) async -> [Outcome] {
        await BatchAdmission.offer(changes, within: limits) {
            await registers.propose($0, timeout: limits.batchTimeout)
        }
    }
}
