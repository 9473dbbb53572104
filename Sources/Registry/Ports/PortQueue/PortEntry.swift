import Numbering

/// One line of the work queue: the port of a single number, a port order, or a request to reverse either.
public struct PortEntry: Sendable {
    public enum Subject: Hashable, Sendable {
        case number(TelephoneNumber)
        case order(Identifier)
        /// A request to reverse a port. Both carriers have it in their queues until it is answered.
        case reversal(Identifier)

        init(_ address: PortAddress) {
            switch address {
            case .number(let number): self = .number(number)
            case .order(let id): self = .order(id)
            }
        }
    }

    /// What the reader has to do about a port.
    public enum Task: Hashable, Sendable {
        /// Approve or reject a port-out.
        case respond
        /// Accept or decline an earlier date for a port-out.
        case answerDate
        /// Correct and resubmit a failed port-in, or dismiss it.
        case correct
        /// Resolve a conflict with the other carrier.
        case resolveConflict
        /// Contact the losing carrier, which has not answered an order that is due within a day.
        case followUp
        /// Approve or decline the other carrier's request to reverse a port.
        case answerReversal
    }

    public let subject: Subject
    /// Every number that was requested, in ascending order. An order's removed numbers are included.
    public let numbers: [TelephoneNumber]
    /// How many numbers are being ported, or were requested if the port ended without porting any.
    public let count: Int
    public let gaining: OCN
    public let losing: OCN?
    public let state: PortState
    public let hasPIN: Bool
    public let requestedAt: Timestamp
    public let dueAt: Timestamp
    public let changedAt: Timestamp
    public internal(set) var reference: String?
    package internal(set) var details: PortDetails
    /// Why the port, or the last numbers that failed in the order, was rejected or disputed.
    public let cause: PortCause?
    /// The numbers that failed and were neither resubmitted nor dismissed.
    public let failure: Failure?
    /// What the reader has to do, or `nil` if the port does not need the reader's attention.
    public internal(set) var task: Task?
    /// The name of the reader's own customer that has the first number, if any.
    public internal(set) var customerName: String?
    /// For a port that awaits the answer of the list's reader.
    package internal(set) var verdict: PortVerdict?

    /// Whether the port took place and was then reversed.
    public internal(set) var isReversed = false
    /// The numbers that the losing carrier rejected from an order, by reason.
    package private(set) var rejections: [PortRemoval] = []
    /// When the request for an earlier date lapses, if there is one.
    private var proposalLapsesAt: Timestamp?
    /// When the gaining carrier can choose *Port now*, or `nil` while an approval is missing.
    package private(set) var portNowFrom: Timestamp?
    /// The party that wrote the latest remark while the port takes more.
    package internal(set) var lastRemarkBy: PortParty?
    /// Whether no step has followed that remark.
    package private(set) var hasNewRemark: Bool = false
    package private(set) var list: Identifier?
    private var isSimple: Bool = false
    /// The first number that has not left the port.
    private(set) var portedNumber: TelephoneNumber?
    /// The carrier that must answer a request to reverse a port.
    private var respondent: OCN?
    /// The customers of both carriers: the first number's, the one that it had until the port, and those in the routing.
    var customers: [CustomerID] = []

    /// The next time-driven change, or `nil` if the port has ended.
    private let nextEventAt: Timestamp?

    /// Numbers that wait for the gaining carrier's correction.
    public struct Failure: Sendable {
        public let count: Int
        /// The state is `.rejected`, `.expired`, or `.cancelled` if the number's owner or carrier stopped the port.
        public let state: PortState
        /// When the failure stops asking for attention.
        public let until: Timestamp
    }

    /// The work of reading the entry, counted in small records.
    var cost: Int { 1 + numbers.count / 200 + (failure?.count ?? 0) / 20 }

    /// Returns `nil` if the number has no port of its own.
    init?(_ stored: NumberRecord, _ policy: PortingPolicy, at now: Timestamp) {
        let record = stored.settled(at: now)
        guard record.port?.order == nil, let port = record.asPort(at: now) else { return nil }
        // A merger may have given the number to the gaining carrier since.
        self.init(port, uncorrected: record.ocn == port.gaining ? 0 : 1, customer: record.customer, policy, at: now)
    }

    /// `uncorrected` counts the failed numbers that no later port has requested again.
    init(_ port: PortRecord, uncorrected: Int, customer: CustomerID?, _ policy: PortingPolicy, at now: Timestamp) {
        (subject, isReversed) = (Subject(port.address), port.isReversed)
        (list, isSimple, portedNumber) = (port.list, port.isSimple, port.agreed.first)
        numbers = port.allNumbers
        count = port.count > 0 ? port.count : numbers.count
        gaining = port.gaining
        losing = port.losing
        state = port.status
        hasPIN = port.pin != nil
        requestedAt = port.placedAt
        dueAt = port.dueAt
        changedAt = port.changedAt
        reference = port.reference?.unlessSealed
        details = port.details.readable.withoutConversation
        cause = port.cause
        rejections = port.removals.filter { $0.state == .rejected }
        customers = [customer].compactMap(\.self) + port.routing.customers.sorted { $0.description < $1.description }
        proposalLapsesAt = port.proposalLapsesAt
        lastRemarkBy =
            policy.takesRemarks(in: state, since: changedAt, at: now) ? port.details.conversation.last?.party : nil
        portNowFrom = state == .requested ? nil : port.portNowFrom
        nextEventAt = port.deadline
        let lastStep: Timestamp = port.removals.map(\.at).reduce(changedAt, max)
        hasNewRemark = lastStep <= port.details.conversation.last?.time ?? .epoch
        failure = port.lastFailure.flatMap { last in
            let until = last.at.adding(days: policy.resubmissionDays)
            guard port.needsCorrection, uncorrected > 0, now < until else { return nil }
            return Failure(count: uncorrected, state: last.state.portState, until: until)
        }
    }

    /// Returns `nil` unless the reversal awaits an answer.
    init?(_ reversal: PortReversalRecord, at now: Timestamp) {
        guard reversal.state(at: now) == .requested else { return nil }
        subject = .reversal(reversal.id)
        numbers = reversal.numbers
        count = reversal.numbers.count
        gaining = reversal.port.gaining
        losing = reversal.port.losing
        state = .requested
        hasPIN = false
        requestedAt = reversal.requestedAt
        dueAt = reversal.respondBy
        changedAt = reversal.requestedAt
        details = .none
        cause = nil

        nextEventAt = reversal.respondBy
        respondent = reversal.respondent
        failure = nil
    }

    /// When the reader's task is due, or else when the port takes its next step. The value is `nil` for a closed port
    /// that needs nothing.
    public private(set) var deadline: Timestamp?

    /// Returns the entry as the desk of a carrier sees it, or as the registry sees it if `ocn` is `nil`.
    func seen(by ocn: OCN?, at now: Timestamp) -> PortEntry {
        var entry = self
        entry.deadline = nextEventAt
        if case .reversal = subject {
            entry.task = ocn == respondent ? .answerReversal : nil
        } else if state == .conflict {
            entry.task = .resolveConflict
        } else if state == .requested, let ocn, ocn == losing {
            entry.task = .respond
        } else if let proposalLapsesAt, let ocn, ocn == losing {
            (entry.task, entry.deadline) = (.answerDate, proposalLapsesAt)
        } else if let failure, ocn == gaining {
            entry.task = .correct
            // The numbers that failed in an order can port with the others only if they are corrected in time.
            entry.deadline = isOrder && now < dueAt ? min(dueAt, failure.until) : failure.until
        } else if state == .requested, !isSimple, dueAt < now.adding(days: 1) {
            entry.task = .followUp
        }
        return entry
    }

    public var isOrder: Bool {
        if case .order = subject { true } else { false }
    }
}
