/// What a version of a number did to its port, where the version's operation doesn't say. For example, a request with
/// a PIN can complete the port at once, and nodes record every deadline that passes as `completePort`.
@nonexhaustive(warn)
public enum PortOutcome: String, CaseIterable, Sendable {
    case ported
    case autoApproved
    case rescheduled
    /// A single port got a remark, a correction or another date.
    case amended
    case expired
    /// The port was due, but the number was no longer portable.
    case stopped

    /// Returns `nil` if the operation says it all.
    package init?(of version: NumberRecord) {
        guard let port = version.port, !version.provenance.isResealed else { return nil }
        switch (version.provenance.operation, port.state) {
        case (.completePort, _) where version.provenance.trailingAttempts > 0: return nil
        case (.requestPort, .completed), (.approvePort, .completed), (.completePort, .completed): self = .ported
        case (.requestPort, _) where port.orderReschedulings > 0: self = .rescheduled
        case _ where version.amendsPort: self = .amended
        case (.completePort, .approved): self = .autoApproved
        case (.completePort, .expired): self = .expired
        case (.completePort, .cancelled): self = .stopped
        default: return nil
        }
    }
}
