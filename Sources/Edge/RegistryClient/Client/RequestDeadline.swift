import Synchronization

/// When a request gives up. A bulk request's timeout starts over whenever a node shows that it is only busy.
final class RequestDeadline: Sendable {
    private let timeout: Duration
    private let start: ContinuousClock.Instant = .now
    private let renewedAt: Mutex<ContinuousClock.Instant> = Mutex(.now)

    init(timeout: Duration) {
        self.timeout = timeout
    }

    var left: Duration { renewedAt.withLock { $0 } + timeout - .now }

    /// How long the request waits to be admitted. It then has at least as long again to finish.
    private var admissionLimit: Duration { max(timeout, RegistryClient.busyTimeout) }

    var longest: Duration { admissionLimit * 2 }

    /// Call this when a node has refused the request as overloaded. Returns whether to try again.
    func renewForAdmission() -> Bool { renew(within: admissionLimit) }

    /// Call this when the node that has the request is alive. Returns whether to keep waiting.
    func renewForAnswer() -> Bool { renew(within: longest) }

    private func renew(within limit: Duration) -> Bool {
        guard ContinuousClock.now < start + limit else { return false }
        renewedAt.withLock { $0 = .now }
        return true
    }
}
