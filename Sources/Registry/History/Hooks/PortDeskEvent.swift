import Numbering

/// Something that a port desk has to read or answer, but that changes no number. It goes to the webhooks for ports.
package struct PortDeskEvent: Sendable {
    package enum Kind: Sendable {
        case remark(by: PortParty)
        case reversal(PortReversalRecord)
    }

    package let kind: Kind
    package let subject: PortEntry.Subject
    package let gaining: OCN
    package let losing: OCN?
    /// The version of the subject's record that caused the event, and its author.
    package let version: UInt64
    package let provenance: Provenance

    /// The event that decides which webhooks hear this one.
    package var audience: NumberEvent { NumberEvent(kind: .port, carriers: [losing, gaining].compactMap(\.self)) }

    init?(_ number: NumberVersion) {
        guard number.record.amendsPort, let (port, former) = number.record.portSteps(after: number.former).last else {
            return nil
        }
        self.init(port, after: former, version: number.version)
    }

    init?(_ port: PortRecord, after former: PortRecord?, version: UInt64) {
        guard case .remark(let party) = former.flatMap(port.amendment) else { return nil }
        (kind, subject, self.version, provenance) = (.remark(by: party), .init(port.address), version, port.provenance)
        (gaining, losing) = (port.gaining, port.losing)
    }

    init?(_ reversal: PortReversalRecord, after former: PortReversalRecord?, version: UInt64) {
        guard reversal.state != former?.state else { return nil }
        (kind, subject, self.version, provenance) = (
            .reversal(reversal), .reversal(reversal.id), version, reversal.provenance
        )
        (gaining, losing) = (reversal.port.gaining, reversal.port.losing)
    }
}
