/// What a number's record stores of its pending or most recent port. The rules work on `PortRecord`.
///
/// All of a port's deadlines are stored as absolute times, so time-driven changes (`NumberRecord.settled(at:)`) depend
/// only on the record.
package struct NumberPort: Hashable, Sendable {
    /// The port's state. The state is never `.idle`, because `.idle` means that a number has no port.
    package var state: PortState
    /// The carrier that receives the number.
    package var gaining: OCN
    /// The carrier that held the number when the port was requested.
    package var losing: OCN?
    /// Whether the PIN was provided. A port with a PIN does not need the losing carrier's approval.
    package var hasPIN: Bool
    package var requestedAt: Timestamp
    /// The losing carrier's response deadline for a port without a PIN. If the losing carrier misses the deadline,
    /// `silence` determines what happens to the port.
    package var respondBy: Timestamp?
    /// The due date: when the number is or was ported.
    package var dueAt: Timestamp { didSet { if dueAt < oldValue { unroutedFrom = nil } } }
    /// An earlier date that the gaining carrier has asked for. `dueAt` stands until the losing carrier accepts it.
    package var proposedDueAt: Timestamp?
    /// The time until which the owner was told that it can stop the port.
    package var stoppableUntil: Timestamp?
    /// See `MarkUnrouted`.
    package var unroutedFrom: Timestamp?
    /// See `JudgeSilence`.
    package var verdictBy: Timestamp?
    /// See `PortRecord`.
    package var hasChosenDate: Bool = false
    package var list: Identifier?
    /// The end of a PIN's hold period.
    package var coolsUntil: Timestamp?
    package var resubmittedAt: Timestamp?
    /// When an unresolved conflict expires and ends the port.
    package var conflictUntil: Timestamp?
    /// What happens if the losing carrier does not respond.
    package var silence: PortSilence
    /// When the port was approved or auto-approved, or `nil` if it has not been.
    package var approvedAt: Timestamp?
    /// Why the port was rejected, put in conflict, or stopped by the registry.
    package var cause: PortCause?
    /// Whether the port has ever been disputed. The losing carrier can dispute a port only once.
    package var wasDisputed: Bool
    /// When the port entered its current state.
    package var changedAt: Timestamp
    /// The party that caused the current state, or `nil` if the state changed because a deadline passed.
    package var changedBy: PortParty?
    /// The state that the port was in when it was canceled, or `nil` if it is not canceled.
    package var cancelledIn: PortState?
    /// The ID of the port order that the port belongs to, or `nil` for a single-number port. The order's record is
    /// authoritative while the port is open.
    package var order: Identifier?
    /// The order's `reschedulings` when its progress was last copied to this port.
    package var orderReschedulings: UInt32
    /// The data for customer service record (CSR) validation. For a port that is part of a port order, the order stores
    /// this data once for all of its numbers.
    package var details: PortDetails
    /// Why the losing carrier rejected the port before it was resubmitted, or `nil` if the port was never rejected.
    package var formerCause: PortCause?
    /// Whether the gaining carrier decided not to correct the failed port .
    package var isDismissed = false
    /// Whether the port was requested as a simple port, which decides its due date when it is resubmitted.
    package var isSimple = true
    /// What the number gets at the instant of the port, which then forgets it. For a port that is part of a port order,
    /// only the order stores it. Output must use `routing(for:)`.
    package var routing = PortRouting.none
    /// Whether the port gave the number its caller name, so that a reversal doesn't take it for the subscriber's choice.
    package var didSetCallerName = false

    package init(
        state: PortState,
        gaining: OCN,
        losing: OCN?,
        hasPIN: Bool,
        requestedAt: Timestamp,
        respondBy: Timestamp? = nil,
        dueAt: Timestamp,
        conflictUntil: Timestamp? = nil,
        silence: PortSilence = .approves,
        approvedAt: Timestamp? = nil,
        cause: PortCause? = nil,
        wasDisputed: Bool = false,
        changedAt: Timestamp,
        changedBy: PortParty?,
        cancelledIn: PortState? = nil,
        order: Identifier? = nil,
        orderReschedulings: UInt32 = 0,
        details: PortDetails = .none,
        formerCause: PortCause? = nil
    ) {
        self.state = state
        self.gaining = gaining
        self.losing = losing
        self.hasPIN = hasPIN
        self.requestedAt = requestedAt
        self.respondBy = respondBy
        self.dueAt = dueAt
        self.conflictUntil = conflictUntil
        self.silence = silence
        self.approvedAt = approvedAt
        self.cause = cause
        self.wasDisputed = wasDisputed
        self.changedAt = changedAt
        self.changedBy = changedBy
        self.cancelledIn = cancelledIn
        self.order = order
        self.orderReschedulings = orderReschedulings
        self.details = details
        self.formerCause = formerCause
    }

    /// Whether the port can still complete.
    package var isOpen: Bool { state.isOpen }

    /// The time of the port's next time-driven change, or `nil` if there is none. The value is always `nil` for a port
    /// that is part of a port order.
    package var nextEventAt: Timestamp? { deadline.map { state == .requested ? silenceAt ?? $0 : $0 } }

    /// When silence takes effect, which is after `respondBy` while the losing carrier's nodes owe a verdict.
    package var silenceAt: Timestamp? {
        respondBy.map { silence == .approves && $0 <= dueAt ? max($0, verdictBy ?? $0) : min($0, dueAt) }
    }

    /// The next deadline that the carriers are told of. A port that is part of a port order has none.
    package var deadline: Timestamp? {
        guard order == nil else {
            return nil
        }
        return switch state {
        case .requested: respondBy.map { min($0, dueAt) }
        case .cooling, .approved: dueAt
        case .conflict: conflictUntil
        case .idle, .completed, .rejected, .cancelled, .expired: nil
        }
    }

    /// When it becomes too late to accept the proposed date.
    package var proposalLapsesAt: Timestamp? { proposedDueAt?.adding(milliseconds: -PortRecord.cutoff) }

    /// The date that awaits the losing carrier's answer. Unlike an order, a single port gets no new version when that lapses.
    package func proposal(at now: Timestamp) -> Timestamp? { now < proposalLapsesAt ?? .epoch ? proposedDueAt : nil }

    /// Moves the port to a new state on behalf of `party`.
    mutating func move(to state: PortState, at time: Timestamp, by party: PortParty?) {
        cancelledIn = state == .cancelled ? self.state : nil
        if self.state == .rejected, let cause { formerCause = cause }
        if state != .conflict, state != .rejected {
            // Remarks explain a cause, and end with it.
            cause = nil
            details.answer = nil
        }
        if state != .approved { proposedDueAt = nil }
        if !state.isOpen { unroutedFrom = nil }
        self.state = state
        isDismissed = false
        changedAt = time
        changedBy = party
    }
}

/// The state of a port. `ChangePort` defines the steps.
@nonexhaustive(warn)
public enum PortState: String, CaseIterable, Sendable {
    /// There is no port.
    case idle
    /// The PIN was correct and the port is in its hold period. The port completes at `dueAt` unless an authorized party
    /// stops it.
    case cooling
    /// The port was requested without a PIN. The losing carrier must respond by `respondBy`.
    case requested
    /// The number will be ported at `dueAt`.
    case approved
    /// The losing carrier disputes a port that was requested, approved or auto-approved.
    case conflict
    /// The number was ported.
    case completed
    /// The losing carrier rejected the port for a permitted cause.
    case rejected
    case cancelled
    /// A deadline passed without the required action.
    case expired

    /// Whether a port in this state can still complete.
    public var isOpen: Bool {
        switch self {
        case .cooling, .requested, .approved, .conflict: true
        case .idle, .completed, .rejected, .cancelled, .expired: false
        }
    }
}

/// A party that acts on a port.
@nonexhaustive(warn)
public enum PortParty: String, CaseIterable, Sendable {
    /// The carrier that receives the number.
    case gaining
    /// The carrier that currently holds the number.
    case losing
    case subscriber
    /// A system administrator, or a node that is processing a deadline.
    case registry
}

/// What happens when the losing carrier does not respond by its deadline.
///
/// RFC 5730, section 2.9.3.4, lets each registry decide how to treat an unanswered request. In the NPAC, an unanswered
/// port proceeds.
public enum PortSilence: String, CaseIterable, Sendable {
    case approves
    case refuses
}
