/// Approves, declines or withdraws a request to reverse a port.
package struct AnswerReversal: Sendable {
    package enum Step: String, Sendable {
        case approve
        case decline
        /// The carrier that asked takes its request back.
        case withdraw
    }

    package var context: CommandContext
    package var step: Step

    package init(context: CommandContext, step: Step) {
        self.context = context
        self.step = step
    }

    /// Decides the outcome from the reversal's current record and version (`nil` and 0 if it has no record).
    package func decide(current: PortReversalRecord?, version: UInt64) -> Decision<PortReversalRecord> {
        var digest = context.digest(of: .reversePort)
        digest.combine(step.rawValue)
        return context.decideOnce(.reversePort, digest, in: current, version: version) { () throws(Refusal) in
            guard var record = current, record.isReadable(by: context.caller) else { throw .notFound }
            let party = try context.party(inReversalOf: record.port)
            switch record.state(at: context.now) {
            case .requested: break
            case .expired: throw .portTooLate(since: record.respondBy)
            case let state: throw problem("is \(state.rawValue), so it can no longer be answered")
            }
            guard party == .registry || (party == record.requestedBy) == (step == .withdraw) else {
                if step == .approve, context.caller.enforcedBoundary != nil { throw .denied(.needsVote) }
                throw problem(
                    step == .withdraw
                        ? "can be withdrawn only by the carrier that asked; decline it instead"
                        : "must be answered by the other carrier or a system administrator"
                )
            }
            try refuse(context.mismatch(with: version))
            record.state = step == .approve ? .approved : step == .decline ? .declined : .withdrawn
            record.answeredBy = party
            return .write(record)
        }
    }

    private func problem(_ rule: String) -> Refusal { .invalid("reversal", "", rule) }
}

/// Records that every number of an approved reversal was returned or skipped. Only the first run has an effect.
package struct FinishReversal: Sendable {
    package var context: CommandContext
    /// The numbers that could not be returned, in ascending order, by problem code.
    package var skipped: [String: [TelephoneNumber]]
    /// Whether another reversal has returned the numbers, which also completes a request that nobody answered.
    package var isObsolete = false
    /// The carrier that got the numbers, if a merger may have replaced the losing carrier since the approval.
    package var losing: OCN?

    package init(context: CommandContext, skipped: [String: [TelephoneNumber]]) {
        self.context = context
        self.skipped = skipped
    }

    /// Decides the outcome from the reversal's current record and version.
    package func decide(current: PortReversalRecord?, version: UInt64) -> Decision<PortReversalRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard record.state == (isObsolete ? .requested : .approved) else { return .repeated(record) }
        for (code, numbers) in skipped {
            record.numbers = record.numbers.subtracting(numbers)
            record.skipped[code] = record.skipped[code, default: []].merged(with: numbers)
        }
        if let losing { record.port.losing = losing }
        record.state = record.numbers.isEmpty ? .failed : .completed
        record.provenance = context.provenance(of: .reversePort, after: record.provenance)
        return .write(record)
    }
}
