/// The state of a port, with the two that only an order passes through.
package enum PortStage: String, CaseIterable, Sendable {
    /// The numbers are being bound to the order. The losing carrier has not yet been asked to approve the order.
    case placing
    /// The order is waiting for the losing carrier's response.
    case requested
    /// All numbers in the order will be ported on its due date.
    case approved
    /// The losing carrier has paused the port.
    case conflict
    /// The due date is imminent, and the order can no longer be changed.
    case moving
    /// All numbers were ported, and their records have been updated.
    case completed
    case rejected
    case cancelled
    /// The losing carrier did not respond in time.
    case expired

    /// Whether the order can still port numbers.
    package var isOpen: Bool {
        switch self {
        case .placing, .requested, .approved, .conflict, .moving: true
        case .completed, .rejected, .cancelled, .expired: false
        }
    }

    /// The state that a number's record shows for it.
    package var portState: PortState {
        switch self {
        case .placing, .requested: .requested
        case .approved, .moving: .approved
        case .conflict: .conflict
        case .completed: .completed
        case .rejected: .rejected
        case .cancelled: .cancelled
        case .expired: .expired
        }
    }
}

/// Numbers that were removed from an order for the same reason.
package struct PortRemoval: Hashable, Sendable {
    /// The numbers, in ascending order.
    package var numbers: [TelephoneNumber]
    /// The outcome for the removed numbers, which is `.rejected`, `.cancelled` or `.expired`.
    package var state: PortStage
    /// Why the losing carrier rejected the numbers.
    package var cause: PortCause?
    /// The problem code that explains why the numbers are not portable, if the problem was found while the order was
    /// being placed, or `mergerObstacle` or `noRoute`.
    package var obstacle: String?
    /// When the last of the numbers was removed.
    package var at: Timestamp
    /// The party that removed the numbers, or `nil` if the numbers were removed because a deadline passed.
    package var by: PortParty?

    /// The obstacle of numbers whose two carriers merged.
    static let mergerObstacle = "carrier-merger"

    /// The obstacle of numbers whose route went while the order was being placed.
    package static let noRoute: String = "no-route"

    /// Whether a merger of the order's two carriers made the port pointless.
    package var isByMerger: Bool { obstacle == Self.mergerObstacle }

    package init(
        numbers: [TelephoneNumber],
        state: PortStage,
        cause: PortCause? = nil,
        obstacle: String? = nil,
        at: Timestamp,
        by: PortParty?
    ) {
        self.numbers = numbers
        self.state = state
        self.cause = cause
        self.obstacle = obstacle
        self.at = at
        self.by = by
    }

    /// Whether both removals have the same reason.
    func isLike(_ other: PortRemoval) -> Bool {
        state == other.state && cause == other.cause && obstacle == other.obstacle && by == other.by
    }
}

/// An order's outcome for a number that is bound to the order.
package enum PortFate: Hashable, Sendable {
    /// It is not yet certain whether or when the number will be ported.
    case waits
    /// The number is certain to be ported at the given time.
    case moves(at: Timestamp)
    /// The number is no longer in the order. The associated value is `nil` if the entire order ended.
    case left(PortRemoval?)
}

extension PortRecord {
    /// The state that carriers and owners are shown, whatever the port's home.
    package var status: PortState {
        state.portState == .approved && isInNumber && pin != nil ? .cooling : state.portState
    }

    /// Whether the losing carrier can reject numbers for a cause. `hasAgreed` says whether it has approved any of them.
    package func permits(_ cause: PortCause, afterAgreeing hasAgreed: Bool) -> Bool {
        guard pin == nil else { return cause.permitsStoppingPIN }
        return hasAgreed ? cause.permitsConflict : cause.permitsRejection && details.permits(cause)
    }
}
