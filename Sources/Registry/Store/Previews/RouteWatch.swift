import Numbering
import Synchronization

/// Collects what the route guard finds while some code runs, so that the answer can say it.
package final class RouteWatch: Sendable {
    @TaskLocal package static var current: RouteWatch?

    /// Whether harmless changes are examined too, which costs a few lookups for each number.
    let isCounting: Bool
    private let requestID: RequestID?
    private let outer: RouteWatch? = RouteWatch.current
    private let findings = Mutex(RouteFindings())
    /// A job inherits the watch of the request that started it, and must not go on filling it.
    private let isOpen = Atomic(false)
    private let isMajorityRead = Atomic(false)

    package init(isCounting: Bool = false, of requestID: RequestID? = nil) {
        (self.isCounting, self.requestID) = (isCounting, requestID)
    }

    /// The ID of the request that is being watched, which its retries share.
    var request: RequestID? { isOpen.load(ordering: .relaxed) ? requestID ?? outer?.request : nil }

    package var impact: RouteImpact { findings.withLock { $0.impact } }
    package var warnings: [RouteWarning] { findings.withLock { $0.warnings } }

    package func observing<Value, Failure>(_ body: () async throws(Failure) -> Value) async throws(Failure) -> Value {
        isOpen.store(true, ordering: .relaxed)
        defer { isOpen.store(false, ordering: .relaxed) }
        return try await Self.$current.binding(self, body)
    }

    /// Runs commands or their dry runs, and returns what they do to calls. A pending port counts as completed.
    package static func counting<Value, Failure>(_ body: () async throws(Failure) -> Value) async throws(Failure) -> (
        Value, RouteImpact
    ) {
        let watch = RouteWatch(isCounting: true)
        return (try await watch.observing(body), watch.impact)
    }

    /// Counts for a dry run that is no part of the request's own effects.
    static func trial<Value, Failure>(_ body: () async throws(Failure) -> Value) async throws(Failure) -> (
        Value, RouteImpact
    ) {
        try await $current.binding(nil) { () async throws(Failure) in
            try await ChangePreview.$current.binding(nil) { () async throws(Failure) in try await counting(body) }
        }
    }

    /// Whether the node has read a majority's logs since the watched code started.
    var hasReadMajority: Bool {
        isOpen.load(ordering: .relaxed) && (isMajorityRead.load(ordering: .relaxed) || outer?.hasReadMajority == true)
    }

    func noteMajorityRead(_ isRead: Bool) {
        isMajorityRead.store(isRead, ordering: .relaxed)
        outer?.noteMajorityRead(isRead)
    }

    func note(_ found: RouteFindings) {
        guard isOpen.load(ordering: .relaxed) else { return }
        findings.withLock { $0.add(found) }
        outer?.note(found)
    }

    /// Forgets the findings so far, because they are of a change that is then refused as a whole.
    func discard() {
        findings.withLock { $0 = RouteFindings() }
        outer?.discard()
    }
}
