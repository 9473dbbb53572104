/// A port of one number or of thousands, which move from one carrier to another at the same instant. A number is ported
/// if and only if it is still in the port on the due date.
///
/// A port has one of two homes (`PortHome`). One that is stored in a record of its own is an *order*, and is authoritative
/// for its numbers: they are bound to it (`NumberPort.order`), and never advance on their own. Every step is therefore one
/// write. A removed number never rejoins an order, and a closed order never reopens, so it is safe to act on either outcome
/// even after a stale read. See rule 30 of `docs/internals/PROTOCOL.md`.
package struct PortRecord: RegistryRecord {
    package var id: Identifier
    /// The carrier that receives the numbers.
    package var gaining: OCN
    /// The carrier that serves all of the numbers before the port.
    package var losing: OCN
    package var state: PortStage
    /// The numbers awaiting the losing carrier's response, in ascending order.
    package var asked: [TelephoneNumber]
    /// The numbers that were approved or auto-approved, in ascending order.
    package var agreed: [TelephoneNumber] = []
    /// The numbers that were removed, grouped by reason.
    package var removals: [PortRemoval] = []
    /// The gaining carrier's own reference, if it provided one.
    package var reference: String?
    /// The data for customer service record (CSR) validation by the losing carrier.
    package var details: PortDetails
    /// What the numbers get at the instant of the port. A completed order keeps it, because a node can learn of the
    /// completion before it has the numbers' new versions.
    package var routing = PortOrderRouting.none
    /// The gaining carrier's remarks. `answer` holds the losing carrier's remarks.
    package var remarks: String?
    package var answer: String?
    package var placedAt: Timestamp
    /// The losing carrier's response deadline. If the losing carrier misses the deadline, `silence` determines what
    /// happens to the order.
    package var respondBy: Timestamp
    /// The due date: when the numbers are or were ported.
    package var dueAt: Timestamp { didSet { if dueAt < oldValue { unroutedFrom = nil } } }
    /// An earlier date that the gaining carrier has asked for. `dueAt` stands until the losing carrier accepts it.
    package var proposedDueAt: Timestamp?
    /// The time until which the owners were told that they can stop the port.
    package var stoppableUntil: Timestamp?
    /// See `MarkUnrouted`.
    package var unroutedFrom: Timestamp?
    package var silence: PortSilence
    /// Whether the order was placed with released or unregistered numbers, so that silence never approves it (rule T6).
    package var hasIdleNumbers = false
    /// See `JudgeSilence`.
    package var verdictBy: Timestamp?
    /// Whether the gaining carrier named the due date. Nobody else brings such a date forward, or its switch might not be ready.
    package var hasChosenDate: Bool = true
    /// Whether the short period of notice applies (rule T1).
    package var isSimple: Bool = false
    /// Whether the port is stored inside its number's record.
    package var isInNumber: Bool = false
    /// Whether it took place and was undone. Only a number's record knows that.
    package var isReversed: Bool = false
    /// Why the port is in conflict, and when that makes it expire.
    package var conflictCause: PortCause?
    package var conflictUntil: Timestamp?
    /// The losing carrier can dispute a port only once.
    package var wasDisputed: Bool = false
    /// The same for all ports that one list has started.
    package var list: Identifier?
    /// The PIN that was provided, or `nil` if the order needs the losing carrier's approval.
    package var pin: VerifiedPIN?
    /// When the order entered its current state. `changedBy` is the party that caused the state change, or `nil` if a
    /// deadline caused it.
    package var changedAt: Timestamp
    package var changedBy: PortParty?
    /// How often the dates or the details were changed, or a dispute began or ended. Between two changes, a number only goes
    /// from `asked` to `agreed`, so this count tells which of two copies of a number's progress is newer.
    package var reschedulings: UInt32 = 0
    /// Whether the records of some numbers may not show the order's latest step yet.
    package var hasLooseEnds = false
    /// The earlier order whose failed numbers this order requests again, if any.
    package var corrects: Identifier?
    /// Whether the gaining carrier decided not to correct the numbers that have failed so far .
    package var isDismissed = false
    package var provenance: Provenance
    package var requests = RequestRing()

    /// The maximum count of numbers in an order.
    package static let maximumCount = 20_000
    /// How long before its due date an order stops accepting changes, in milliseconds. One minute gives every node time
    /// to learn the outcome.
    package static let cutoff: Int64 = 60_000
    /// How far in advance an order can be placed, in days.
    package static let horizon = 180

    /// `numbers` must be in ascending order and have no duplicates.
    package init(
        id: Identifier,
        gaining: OCN,
        losing: OCN,
        state: PortStage = .placing,
        numbers: [TelephoneNumber],
        details: PortDetails = .none,
        placedAt: Timestamp,
        respondBy: Timestamp,
        dueAt: Timestamp,
        silence: PortSilence,
        provenance: Provenance
    ) {
        self.id = id
        self.gaining = gaining
        self.losing = losing
        self.state = state
        asked = numbers
        self.details = details
        self.placedAt = placedAt
        self.respondBy = respondBy
        self.dueAt = dueAt
        self.silence = silence
        changedAt = placedAt
        self.provenance = provenance
    }

    /// The numbers currently in the order, in ascending order.
    package var numbers: [TelephoneNumber] {
        asked.isEmpty ? agreed : agreed.isEmpty ? asked : agreed.merged(with: asked)
    }

    /// The numbers that the losing carrier has rejected, in ascending order.
    package var rejected: [TelephoneNumber] {
        .sortedOnce(removals.filter { $0.state == .rejected }.flatMap(\.numbers))
    }

    /// The count of numbers currently in the order.
    package var count: Int { asked.count + agreed.count }

    /// The time from which the port can no longer be changed.
    package var closesAt: Timestamp { dueAt.adding(milliseconds: -lastMinute) }

    /// A port inside its number's record takes place in one write, so no node has to learn the outcome in advance.
    package var lastMinute: Int64 { isInNumber ? 0 : Self.cutoff }

    /// The next deadline that the carriers are told of.
    package var deadline: Timestamp? {
        switch state {
        case .placing, .requested: answerDeadline
        case .approved, .moving: dueAt
        case .conflict: conflictUntil
        case .completed, .rejected, .cancelled, .expired: nil
        }
    }

    /// Why the port is in conflict, or why the last of its numbers failed.
    package var cause: PortCause? { conflictCause ?? (lastFailure ?? removals.last)?.cause }

    /// The time to show for a deadline. The due date of an order is shown exactly as it was chosen.
    package func shown(_ time: Timestamp, in zone: CivilZone) -> Timestamp {
        time == dueAt && !isInNumber ? time : zone.lastMinute(before: time)
    }

    /// When it becomes too late to accept the proposed date.
    package var proposalLapsesAt: Timestamp? { proposedDueAt?.adding(milliseconds: -Self.cutoff) }

    /// The time by which the losing carrier must answer for the numbers in `asked`.
    package var answerDeadline: Timestamp { min(respondBy, closesAt) }

    /// When silence takes effect, which is after `respondBy` while the losing carrier's nodes owe a verdict.
    package var silenceAt: Timestamp { approvesBySilence ? max(respondBy, verdictBy ?? respondBy) : answerDeadline }

    private var approvesBySilence: Bool { silence == .approves && respondBy <= closesAt }

    /// The time of the next time-driven change, or `nil` if there is none.
    package var nextEventAt: Timestamp? {
        switch state {
        case .placing, .approved: min(closesAt, proposalLapsesAt ?? .latest)
        case .requested: min(silenceAt, proposalLapsesAt ?? .latest)
        case .conflict: conflictUntil
        case .moving, .completed, .rejected, .cancelled, .expired: nil
        }
    }

    /// Returns the order's outcome for one number.
    package func fate(of number: TelephoneNumber) -> PortFate {
        guard agreed.isSortedAndContains(number) || asked.isSortedAndContains(number) else {
            return .left(removals.first { $0.numbers.isSortedAndContains(number) })
        }
        switch state {
        case .placing, .requested, .approved, .conflict: return .waits
        case .moving, .completed: return .moves(at: dueAt)
        case .rejected, .cancelled, .expired: return .left(nil)
        }
    }

    /// If this version drops the previous one's proposal and keeps the date, returns when and by whom. Nobody ends one that lapses.
    package func endOfProposal(in former: PortRecord) -> (time: Timestamp, party: PortParty?)? {
        guard let lapse = former.proposalLapsesAt, proposedDueAt == nil, dueAt == former.dueAt, state.isOpen,
            state != .conflict
        else {
            return nil
        }
        return lapse <= updatedAt ? (lapse, nil) : (updatedAt, changedBy)
    }

    // MARK: - Time-driven changes

    /// Returns the order with all time-driven changes up to `now` applied.
    ///
    /// The result is authoritative only after it is stored, because a concurrent change to the order may still be
    /// committed first.
    package func settled(at now: Timestamp) -> PortRecord {
        var order = self
        while let time = order.nextEventAt, time <= now {
            order.settleNext(at: time)
        }
        return order
    }

    private mutating func settleNext(at time: Timestamp) {
        switch state {
        case _ where time == proposalLapsesAt: reschedule(to: dueAt, at: time, by: nil)
        case .approved where dueAt >= unroutedFrom ?? .latest: remove(agreed, as: .expired, at: time, by: nil)
        case .approved: move(to: .moving, at: time, by: nil)
        case .conflict: remove(numbers, as: .expired, at: time, by: nil)
        case .requested where approvesBySilence: agree(to: asked, at: time, by: nil)
        // The losing carrier did not respond for these numbers in time.
        default: remove(asked, as: .expired, at: time, by: nil)
        }
    }

    // MARK: - User actions

    /// Throws unless the order can still be changed.
    func refuseIfClosed() throws(Refusal) {
        guard state != .moving else { throw .portTooLate(since: closesAt) }
        guard state.isOpen else { throw .portState(state.portState) }
    }

    /// Records the losing carrier's approval of the given numbers, which must be in `asked`.
    mutating func agree(to numbers: [TelephoneNumber], at time: Timestamp, by party: PortParty?) {
        agreed = agreed.merged(with: numbers)
        asked = asked.subtracting(numbers)
        hasLooseEnds = true
        if asked.isEmpty, state != .approved { move(to: .approved, at: time, by: party) }
    }

    /// Sets both dates, which ends any earlier proposal.
    mutating func reschedule(
        to dueAt: Timestamp,
        proposing earlier: Timestamp? = nil,
        at time: Timestamp,
        by party: PortParty?
    ) {
        if dueAt != self.dueAt || earlier != proposedDueAt {
            reschedulings += 1
            hasLooseEnds = true
        }
        (self.dueAt, proposedDueAt) = (dueAt, earlier)
        changedAt = time
        changedBy = party
    }

    /// Permanently removes numbers from the order. If no numbers remain, the order ends and its state becomes `state`.
    ///
    /// `state` must be `.rejected`, `.cancelled` or `.expired`.
    mutating func remove(
        _ numbers: [TelephoneNumber],
        as state: PortStage,
        cause: PortCause? = nil,
        obstacle: String? = nil,
        at time: Timestamp,
        by party: PortParty?
    ) {
        let removal = PortRemoval(
            numbers: numbers,
            state: state,
            cause: cause,
            obstacle: obstacle,
            at: time,
            by: party
        )
        // Keep one entry per reason, so that the list stays short even if numbers are removed one at a time.
        if let index = removals.firstIndex(where: { $0.isLike(removal) }) {
            removals[index].numbers = removals[index].numbers.merged(with: numbers)
            removals[index].at = time
        } else if !numbers.isEmpty {
            removals.append(removal)
        }
        asked = asked.subtracting(numbers)
        agreed = agreed.subtracting(numbers)
        hasLooseEnds = true
        if removal.isFailure, !numbers.isEmpty { isDismissed = false }
        if count == 0 {
            move(to: state, at: time, by: party)
        } else if asked.isEmpty, self.state == .requested {
            move(to: .approved, at: time, by: party)
        }
    }

    mutating func move(to state: PortStage, at time: Timestamp, by party: PortParty?) {
        if self.state == .conflict || state == .conflict {
            // Remarks explain a dispute, and end with it.
            (conflictCause, answer, proposedDueAt) = (nil, nil, nil)
            (reschedulings, hasLooseEnds) = (reschedulings + 1, true)
        }
        (self.state, changedAt, changedBy) = (state, time, party)
        // A verdict can come after the due date.
        if state == .approved, closesAt < time {
            reschedule(to: time.adding(milliseconds: lastMinute), at: time, by: party)
        }
        if state == .moving { hasLooseEnds = true }
        if !state.isOpen { proposedDueAt = nil }
    }
}
