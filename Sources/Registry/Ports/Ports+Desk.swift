import Numbering

package typealias PortDesk = (ocn: OCN, contacts: [OCNRecord.Contact])

extension Ports {
    /// Returns the other carrier of the caller's port with the contacts that get its notices. Returns `nil` if the caller
    /// is on neither side, or once the port can no longer be resubmitted or reversed.
    package func otherDesk(of port: PortRecord, for caller: Caller) -> PortDesk? {
        let isLosing: Bool = caller.sides(with: port.losing, against: port.gaining)
        let (own, other) = isLosing ? (port.losing, port.gaining) : (port.gaining, port.losing)
        guard caller.sides(with: own, against: other),
            records.denial(of: .listPorts, caller: caller, resource: .init(ocn: own)) == nil,
            port.state.isOpen
                || records.now < port.changedAt.adding(days: max(policy.resubmissionDays, policy.reversalDays))
        else { return nil }
        return (other, records.tables.ocn(other)?.record.contacts ?? [])
    }
}
