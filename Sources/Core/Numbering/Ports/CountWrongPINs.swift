/// Counts wrong PINs in the gaining carrier's record, and starts its lockout at the limit. See rule K2 of
/// `docs/reference/PORT-RULES.md`.
///
/// This command is not a client request, so it is not added to the record's list of recent requests. It needs a request
/// ID of its own. If it is retried after another change to the record, it counts twice, which errs on the safe side.
package struct CountWrongPINs: Sendable {
    package var context: CommandContext
    package let count: Int

    package init(context: CommandContext, count: Int) {
        self.context = context
        self.count = count
    }

    package func decide(current: OCNRecord?, version: UInt64) -> Decision<OCNRecord> {
        guard var record = current else { return .refuse(.notFound) }
        let time = max(context.now, record.updatedAt)
        var attempts = record.wrongPINs(at: time)
        guard attempts.lockedUntil == nil, record.provenance.requestID != context.requestID else {
            return .repeated(record)
        }
        attempts.fail(UInt32(count), at: time)
        record.portAttempts = attempts
        record.provenance = context.provenance(of: .requestPort, after: record.provenance, isAttempt: true)
        return .write(record)
    }
}

extension OCNRecord {
    /// The carrier's count without a window or a lockout that has ended.
    package func wrongPINs(at now: Timestamp) -> PortAttempts {
        let open = portAttempts.flatMap { now < $0.since.adding(milliseconds: PortAttempts.period) ? $0 : nil }
        var attempts = open ?? PortAttempts(since: now)
        attempts.lockedUntil = portAttempts?.lockedUntil.flatMap { now < $0 ? $0 : nil }
        return attempts
    }
}
