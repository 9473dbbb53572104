/// Everything that a carrier or an owner can do to a port once it has been requested.
package enum PortStep: Hashable, Sendable {
    /// The losing carrier approves numbers, or ends its dispute. It can name an earlier date, unless the gaining carrier
    /// has chosen one. An approval that names no numbers also accepts a proposed date.
    case approve(dueAt: Timestamp? = nil)
    /// The losing carrier takes numbers out of the port.
    case reject(PortCause)
    /// The losing carrier pauses the port. Its numbers move together, so a dispute of only some of them rejects those.
    case dispute(PortCause)
    /// The gaining carrier withdraws numbers, or their owner or the losing carrier stops their port.
    case cancel
    /// The gaining carrier resumes a disputed port, or requests the numbers again that were not ported.
    case resubmit(PortDetails = .none, routing: PortOrderRouting.Changes = .none, dueAt: Timestamp? = nil)
    /// Either carrier writes to the other.
    case remark(String)
    /// The gaining carrier replaces the details that are given, until anything is approved.
    case correct(PortDetails)
    /// The gaining carrier asks for another due date, or the losing carrier answers that or postpones the port.
    case move(to: Timestamp)
    /// The gaining carrier is ready on the agreed day.
    case portNow
    /// The gaining carrier changes what the numbers get. That is nobody else's business, so it causes no notice.
    case route(PortOrderRouting.Changes)
    /// The gaining carrier will not correct the failed numbers, which then no longer ask for its attention.
    case dismiss

    /// What the history shows.
    package var operation: Operation {
        switch self {
        case .approve: .approvePort
        case .reject: .rejectPort
        case .dispute: .disputePort
        case .cancel, .dismiss: .cancelPort
        case .resubmit: .resubmitPort
        case .remark, .correct, .move, .portNow: .requestPort
        case .route: .setRouting
        }
    }

    /// Whether the step can apply to only some of a port's numbers.
    package var takesNumbers: Bool {
        switch self {
        case .approve(nil), .reject, .dispute, .cancel, .route: true
        case .approve, .resubmit, .remark, .correct, .move, .portNow, .dismiss: false
        }
    }

    /// The edits to the routing that the step carries.
    package var routing: PortOrderRouting.Changes {
        get {
            switch self {
            case .resubmit(_, let changes, _), .route(let changes): changes
            default: .none
            }
        }
        set {
            if case .route = self { self = .route(newValue) }
            if case .resubmit(let details, _, let dueAt) = self {
                self = .resubmit(details, routing: newValue, dueAt: dueAt)
            }
        }
    }

    /// Returns the carrier for which a caller takes the step, and the permission that it needs.
    func side(of caller: Caller, gaining: OCN?, losing: OCN?) -> (carrier: PortParty, right: Operation) {
        let isLosing: Bool = caller.sides(with: losing, against: gaining)
        return switch self {
        case .approve, .reject, .dispute: (.losing, operation)
        case .cancel: (isLosing ? .losing : .gaining, .cancelPort)
        case .remark, .move: isLosing ? (.losing, .approvePort) : (.gaining, .requestPort)
        case .correct, .portNow, .route: (.gaining, .requestPort)
        case .resubmit, .dismiss: (.gaining, .resubmitPort)
        }
    }
}
