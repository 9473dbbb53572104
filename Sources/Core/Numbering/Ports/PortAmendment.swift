/// What a remark, a correction or a new date did to a pending port, as two versions show it.
package enum PortAmendment: Hashable, Sendable {
    case remark(by: PortParty)
    case corrected
    case rescheduled
    case dateProposed
    /// The request for an earlier date was declined or withdrawn.
    case dateKept
}

extension PortDetails {
    func amendment(after former: PortDetails) -> PortAmendment? {
        if conversation.count > former.conversation.count { return conversation.last.map { .remark(by: $0.party) } }
        return corrections > former.corrections ? .corrected : nil
    }
}

extension NumberRecord {
    /// Whether this version is such a step, and did not complete the port.
    package var amendsPort: Bool {
        guard provenance.operation == .requestPort, !provenance.isResealed, let port else { return false }
        return port.order == nil && (port.isOpen || port.state == .rejected) && port.requestedAt < provenance.time
    }

    /// Returns `nil` unless this version has amended the single port of the previous one.
    package func portAmendment(after former: NumberRecord?) -> PortAmendment? {
        guard amendsPort, let port, let old = former?.port, old.requestedAt == port.requestedAt else { return nil }
        let amendment: PortAmendment? = port.details.amendment(after: old.details)
        if amendment == .corrected { return amendment }
        if port.dueAt != old.dueAt { return .rescheduled }
        guard port.proposedDueAt != old.proposedDueAt else { return amendment }
        return port.proposedDueAt == nil ? .dateKept : .dateProposed
    }
}

extension PortRecord {
    /// Returns the remark or correction that this version adds to the previous one.
    package func amendment(after former: PortRecord) -> PortAmendment? { details.amendment(after: former.details) }

    /// Whether this version is the gaining carrier's *Port now*. No other step changes the date and closes the order.
    package func isPortNow(after former: PortRecord) -> Bool { state == .moving && dueAt != former.dueAt }
}
