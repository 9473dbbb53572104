/// What a step added to a port's details.
package enum PortAmendment: Hashable, Sendable {
    case remark(by: PortParty)
    case corrected
}

extension PortRecord {
    package func amendment(after former: PortRecord) -> PortAmendment? {
        guard details.conversation.count <= former.details.conversation.count else {
            return details.conversation.last.map { .remark(by: $0.party) }
        }
        return details.corrections > former.details.corrections ? .corrected : nil
    }
}

extension NumberRecord {
    /// Whether this version stores a remark, a correction or a new date, and did not complete the port.
    package var amendsPort: Bool {
        guard provenance.operation == .requestPort, !provenance.isResealed, let port else { return false }
        return port.order == nil && (port.isOpen || port.state == .rejected) && port.requestedAt < provenance.time
    }
}
