import Numbering

/// Verifies passwords, PINs and codes, and limits the rate of guessing.
final class Secrets: Sendable {
    /// The kinds of requests that are rate limited.
    enum LimitedKind: String {
        case logIn
        case code
    }

    let records: Records
    let hasher: PasswordHasher
    private let rateLimiter = RateLimiter()

    init(records: Records, hasher: PasswordHasher) {
        self.records = records
        self.hasher = hasher
    }

    /// Refuses a request of this kind, with the time when it can be retried, unless it is allowed now.
    func refuseOften(_ kind: LimitedKind, _ name: LogInName, _ origin: RequestOrigin) throws(RequestFailure) {
        try refuseOften(kind, from: origin)
        try refuseOften("\(kind.rawValue) of \(name.text)")
    }

    /// Applies only the per-address limit, for requests without a login name.
    func refuseOften(_ kind: LimitedKind, from origin: RequestOrigin) throws(RequestFailure) {
        guard let address = origin.address else { return }
        let key = "\(kind.rawValue) from \(address)"
        try refuse(until: rateLimiter.refuse(key, records.limits.attemptsPerAddress, at: records.now))
    }

    /// Applies the per-user rate limit to an arbitrary rate limiter key instead of a login name.
    func refuseOften(_ key: String) throws(RequestFailure) {
        try refuse(until: rateLimiter.refuse(key, records.limits.attemptsPerHolder, at: records.now))
    }

    private func refuse(until time: Timestamp?) throws(RequestFailure) {
        if let time { throw .rejected(.rateLimited(until: time)) }
    }

    /// Delays a refusal so that its timing reveals nothing.
    func pause(since start: ContinuousClock.Instant) async {
        try? await Task.sleep(until: start + records.limits.refusalDelay)
    }
}
