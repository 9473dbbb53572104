/// The notification that one version of a port reversal causes.
package struct PortReversalNotice: Hashable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case requested
        /// The request was declined or withdrawn, or no number could be returned.
        case stopped
        case completed
    }

    package let kind: Kind
    /// The carriers to notify. Subscribers and customers are notified only of a completed reversal.
    package let carriers: [OCN]
    /// A full sentence that says why.
    package let reason: String

    package init(kind: Kind, carriers: [OCN], reason: String) {
        self.kind = kind
        self.carriers = carriers
        self.reason = reason
    }
}

extension PortReversalRecord {
    /// The notification that this version causes. Each state is written once, so the result depends only on the record.
    package var notice: PortReversalNotice? {
        let both = [port.losing, port.gaining]
        let others = answeredBy == .gaining ? [port.losing] : answeredBy == .losing ? [port.gaining] : both
        return switch state {
        case .requested: .init(kind: .requested, carriers: respondent.map { [$0] } ?? [], reason: cause.sentence)
        // The reversal that returned the numbers has told everyone.
        case .completed where answeredBy == nil: nil
        case .completed: .init(kind: .completed, carriers: both, reason: cause.sentence)
        case .declined: .init(kind: .stopped, carriers: others, reason: "The request to reverse it was declined.")
        case .withdrawn: .init(kind: .stopped, carriers: others, reason: "The request to reverse it was withdrawn.")
        case .failed: .init(kind: .stopped, carriers: both, reason: "The number has changed since the request.")
        case .approved, .expired: nil
        }
    }
}
