/// Asks the other carrier of a port to reverse it. A system administrator's request needs no answer.
package struct RequestReversal: Sendable {
    package var context: CommandContext
    package var id: Identifier
    package var subject: PortAddress
    package var cause: PortReversalRecord.Cause
    package var port: CompletedPort
    package var policy: PortingPolicy
    /// The numbers that can be returned, in ascending order.
    package var numbers: [TelephoneNumber] = []
    package var skipped: [String: [TelephoneNumber]] = [:]

    package init(
        context: CommandContext,
        id: Identifier,
        subject: PortAddress,
        cause: PortReversalRecord.Cause,
        port: CompletedPort,
        policy: PortingPolicy
    ) {
        self.context = context
        self.id = id
        self.subject = subject
        self.cause = cause
        self.port = port
        self.policy = policy
    }

    /// Decides the outcome from the reversal's current record and version (`nil` and 0 if it has no record).
    package func decide(current: PortReversalRecord?, version: UInt64) -> Decision<PortReversalRecord> {
        var digest = context.digest(of: .reversePort)
        digest.combine("\(subject) \(cause.rawValue)")
        return context.decideOnce(.reversePort, digest, in: current, version: version) { () throws(Refusal) in
            guard current == nil else { throw .requestIDReused(.reversePort) }
            let party = try context.party(inReversalOf: port)
            let end = port.reversibleUntil(policy)
            guard context.now < end else { throw .portTooLate(since: end) }
            var record = PortReversalRecord(
                id: id,
                port: port,
                isWholeOrder: subject == port.order.map(PortAddress.order),
                cause: cause,
                state: party == .registry ? .approved : .requested,
                numbers: numbers,
                requestedBy: party,
                requestedAt: context.now,
                respondBy: end,
                provenance: context.provenance(of: .reversePort, after: nil)
            )
            record.skipped = skipped
            if party == .registry { record.answeredBy = party }
            return .write(record)
        }
    }
}

extension CommandContext {
    /// Returns the caller's part in a port, or throws if the caller may not reverse it.
    func party(inReversalOf port: CompletedPort) throws(Refusal) -> PortParty {
        let isLosing = caller.sides(with: port.losing, against: port.gaining)
        if let denial = denial(of: .reversePort, resource: .init(ocn: isLosing ? port.losing : port.gaining)) {
            throw denial == .denied(.otherOCN) ? .notHolder : denial
        }
        return caller.administers(port.gaining) && caller.administers(port.losing)
            ? .registry : party(isLosing ? .losing : .gaining)
    }
}
