/// The port life cycle: the single table of states, operations, parties and conditions.
///
/// Any transition that is not in the table is refused. Time-driven transitions are listed under `completePort`.
/// Time-driven transitions are performed by the next node that writes the record, not by a user
/// (`NumberRecord.settled(at:)`). Sources: EPP (RFC 5730), NPAC and kazoo (github.com/2600hz/kazoo); rules T1 to T5 and
/// K1 to K3 of `docs/concepts/PORTING.md`.
package enum PortLifeCycle {
    /// The states in which a new port can be requested.
    static let free: [PortState] = [.idle, .completed, .rejected, .cancelled, .expired]

    // swift-format-ignore
    package static let moves: [PortMove] = [
        //   operation      from        to          who                                guards                            source
        move(.requestPort,  free,       .completed, [.gaining, .subscriber, .registry], [.rightPIN, .noCooling],          "K3"),
        move(.requestPort,  free,       .cooling,   [.gaining, .subscriber, .registry], [.rightPIN, .cooling],            "K3, T3"),
        move(.requestPort,  free,       .requested, [.gaining, .subscriber, .registry], [.withoutPIN],                    "RFC 5730 transfer request"),
        move(.handOverNumber, free,     .completed, [.losing, .registry],              [],                               "RFC 8396, 4.2.3.1"),

        move(.approvePort,  [.requested], .approved, [.losing, .registry],             [.later],                         "RFC 5730 transfer approve; NPAC FOC"),
        move(.approvePort,  [.requested], .completed, [.losing, .registry],            [.now],                           "RFC 5730 transfer approve"),
        move(.approvePort,  [.conflict], .approved, [.losing, .registry],              [.later],                         "NPAC: the old provider lifts its conflict"),
        move(.approvePort,  [.conflict], .completed, [.losing, .registry],             [.now],                           "NPAC: the old provider lifts its conflict"),
        move(.rejectPort,   [.requested], .rejected, [.losing, .registry],             [.rejectionCause],                "RFC 5730 transfer reject; T2"),
        move(.disputePort,  [.requested, .approved], .conflict, [.losing, .registry],  [.conflictCause, .beforeNoonOfDayBefore, .firstConflict], "T4"),

        move(.cancelPort,   [.cooling, .requested, .approved, .conflict], .cancelled, Set(PortParty.allCases), [],  "RFC 5730 transfer cancel; T3: the subscriber or its carrier stops it"),
        move(.restorePort,  [.cancelled], .cooling,   [.gaining, .subscriber, .registry], [.ownCancellation, .wasCooling],   "NANC 388: undo a cancel"),
        move(.restorePort,  [.cancelled], .requested, [.gaining, .subscriber, .registry], [.ownCancellation, .wasRequested], "NANC 388: undo a cancel"),
        move(.restorePort,  [.cancelled], .approved,  [.gaining, .subscriber, .registry], [.ownCancellation, .wasApproved],  "NANC 388: undo a cancel"),
        move(.restorePort,  [.cancelled], .conflict,  [.gaining, .subscriber, .registry], [.ownCancellation, .wasConflict],  "NANC 388: undo a cancel"),
        move(.resubmitPort, [.rejected, .expired], .requested, [.gaining, .registry],  [.withinResubmission],            "kazoo: submitted from rejected"),
        move(.resubmitPort, [.conflict], .requested, [.gaining, .registry],            [.conflictWaited, .conflictForBoth, .neverApproved], "T4"),
        move(.resubmitPort, [.conflict], .approved, [.gaining, .registry],             [.conflictWaited, .conflictForBoth, .onceApproved],  "T4"),

        move(.completePort, [.cooling, .approved], .completed, [.registry],            [.due],                           "T1, T3: any node completes what is due"),
        move(.completePort, [.requested], .approved, [.registry],                      [.unanswered, .silenceApproves],  "RFC 5730, 2.9.3.4: approved by silence"),
        move(.completePort, [.requested], .expired,  [.registry],                      [.unanswered, .silenceRefuses],   "RFC 5730, 2.9.3.4: refused by silence"),
        move(.completePort, [.conflict], .expired,   [.registry],                      [.conflictOver],                  "NPAC: conflict expiration"),
    ]

    /// Returns the transitions that an operation can cause from the given port state.
    package static func moves(of operation: Operation, from state: PortState) -> [PortMove] {
        moves.filter { $0.operation == operation && $0.from.contains(state) }
    }

    private static func move(
        _ operation: Operation,
        _ from: [PortState],
        _ to: PortState,
        _ parties: Set<PortParty>,
        _ guards: Set<PortGuard>,
        _ source: String
    ) -> PortMove {
        PortMove(operation: operation, from: from, to: to, parties: parties, guards: guards, source: source)
    }
}

/// One row of the port life cycle: an operation's source states, resulting state, permitted parties and conditions.
package struct PortMove: Hashable, Sendable {
    package let operation: Operation
    package let from: [PortState]
    package let to: PortState
    package let parties: Set<PortParty>
    package let guards: Set<PortGuard>
    /// Where the rule comes from.
    package let source: String
}

/// A condition on a port transition.
package enum PortGuard: String, CaseIterable, Sendable {
    /// The PIN matches and has not expired, and PIN porting is not locked out.
    case rightPIN
    /// No hold period is required.
    case noCooling
    /// A hold period is required by the policy, by a user-chosen PIN, or by a recent PIN or contact change.
    case cooling
    /// No PIN was provided.
    case withoutPIN
    /// The due date is in the future.
    case later
    /// The losing carrier approves an immediate port.
    case now
    /// The cause is a valid reason to reject a port request.
    case rejectionCause
    /// The cause is a valid reason to put a port in conflict.
    case conflictCause
    /// It is not yet noon, in the number's time zone, on the business day before the due date.
    case beforeNoonOfDayBefore
    /// The port has not been in conflict before.
    case firstConflict
    /// The party that canceled the port is the one restoring it, and the cancellation was less than one day ago.
    case ownCancellation
    case wasCooling
    case wasRequested
    case wasApproved
    case wasConflict
    /// The port ended less than 30 days ago.
    case withinResubmission
    /// At least six hours have passed since the conflict began.
    case conflictWaited
    /// The gaining carrier is allowed to resolve a conflict with this cause.
    case conflictForBoth
    case neverApproved
    case onceApproved
    /// The due date has been reached.
    case due
    /// The losing carrier's response deadline has passed.
    case unanswered
    case silenceApproves
    case silenceRefuses
    /// The deadline to resolve the conflict has passed.
    case conflictOver
}
