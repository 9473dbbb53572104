/// Counts a gaining carrier's PIN attempts in its OCN record: once before the PIN is compared, and again when the
/// result is known.
///
/// Nodes up to 0.5.0 count this way, and the released client library exports the type. Newer nodes use `CountWrongPINs`.
public struct CountPortAttempt: Sendable {
    /// The stage of the attempt to count.
    @nonexhaustive(warn)
    public enum Event: Hashable, Sendable {
        case begins
        case endsWell
        case endsWrong
    }

    public var context: CommandContext
    public var event: Event

    public init(context: CommandContext, event: Event) {
        self.context = context
        self.event = event
    }

    /// Decides the outcome from the OCN's current record and version.
    public func decide(current: OCNRecord?, version: UInt64) -> Decision<OCNRecord> {
        guard let current else {
            return .refuse(.notFound)
        }
        if let denial = context.denial(
            of: .requestPort,
            resource: .init(ocn: current.ocn, number: context.caller.number, customer: context.caller.customer)
        ) {
            return .refuse(denial)
        }
        let time = max(context.now, current.updatedAt)
        var attempts = current.portAttempts ?? PortAttempts(since: time)
        if let until = attempts.lockedUntil, event == .begins, context.now < until {
            return .refuse(.lockedOut(until: until))
        }
        if attempts.since.adding(milliseconds: PortAttempts.period) <= time {
            attempts = PortAttempts(since: time, lockedUntil: attempts.lockedUntil)
        }
        switch event {
        case .begins:
            guard attempts.failures + attempts.inFlight < PortAttempts.limit else {
                // Some PIN attempts in progress may still succeed, so ask the caller to retry shortly.
                return .refuse(.rateLimited(until: time.adding(milliseconds: 1_000)))
            }
            attempts.inFlight += 1
        case .endsWell:
            attempts.inFlight -= min(attempts.inFlight, 1)
        case .endsWrong:
            attempts.inFlight -= min(attempts.inFlight, 1)
            attempts.fail(1, at: time)
        }
        var record = current
        record.portAttempts = attempts == PortAttempts(since: attempts.since) ? nil : attempts
        guard record != current else {
            return .repeated(current)
        }
        record.provenance = context.provenance(of: .requestPort, after: current.provenance, isAttempt: true)
        return .write(record)
    }
}
