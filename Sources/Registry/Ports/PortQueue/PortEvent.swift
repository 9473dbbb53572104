import Numbering

/// One step in the life of a port.
public struct PortEvent: Sendable {
    public enum Kind: Hashable, Sendable {
        case requested(hasPIN: Bool)
        case approved
        case rejected
        case disputed
        case cancelled
        case restored
        case resubmitted
        case rescheduled(to: Timestamp)
        case dateProposed(Timestamp)
        /// The proposed date was declined or withdrawn, or it lapsed.
        case dateKept
        case remark
        case corrected
        /// The gaining carrier chose *Port now*.
        case broughtForward
        case rerouted
        case expired
        case completed
        case reversed
        case reversalRequested(PortReversalRecord.Cause)
        case reversalApproved
        case reversalDeclined
        case reversalWithdrawn
        /// The port was canceled because its two carriers merged.
        case merged
        case dismissed
        /// The numbers were not portable when the order was placed.
        case leftOut
    }

    public let kind: Kind
    public let time: Timestamp
    /// The party that acted, or `nil` if a deadline passed.
    public let party: PortParty?
    /// The account or API key that acted, or `nil` if no user acted or the reader may not know who did.
    public var author: String?
    /// How many of an order's numbers were affected, or `nil` for one number and for a step of the whole port.
    public var count: Int?
    public var cause: PortCause?
    public var remarks: String?
}

extension PortRecord {
    /// Returns the steps from the version `former` to this version.
    func events(after former: PortRecord?) -> [PortEvent] {
        var events: [PortEvent] = []
        func add(
            _ kind: PortEvent.Kind,
            _ time: Timestamp,
            _ party: PortParty?,
            count: Int? = nil,
            _ cause: PortCause? = nil
        ) {
            events.append(PortEvent(kind: kind, time: time, party: party, count: count, cause: cause))
        }
        let (operation, gainer) = (provenance.operation, provenance.party(.gaining))
        // A handover completes without a request.
        let isHandover: Bool = former == nil && state == .completed && pin == nil
        if former == nil, !isHandover { add(.requested(hasPIN: pin != nil), placedAt, changedBy, count: count) }
        for (index, removal) in removals.enumerated() {
            // Removals keep their positions, and only ever gain numbers.
            let added = removal.numbers.count - (former?.removals.dropFirst(index).first?.numbers.count ?? 0)
            guard added > 0 else { continue }
            // A node only carries these steps out.
            let own: PortEvent.Kind? =
                isReversed ? .reversed : removal.isByMerger || isInNumber && operation == .mergeCarriers ? .merged : nil
            let kind: PortEvent.Kind =
                removal.obstacle != nil
                ? .leftOut : removal.state == .rejected ? .rejected : removal.state == .expired ? .expired : .cancelled
            add(own ?? kind, removal.at, own == nil ? removal.by : nil, count: added, removal.cause)
        }
        if let former {
            let approved = asked.count >= former.asked.count ? 0 : agreed.count { former.asked.isSortedAndContains($0) }
            if approved > 0, pin == nil {
                let party: PortParty? = operation == .approvePort ? provenance.party(.losing) : nil
                add(.approved, party == nil ? min(silenceAt, updatedAt) : updatedAt, party, count: approved)
            }
            let isResumed: Bool =
                state.isOpen && state != .conflict && (former.state == .conflict || !former.state.isOpen)
            if isResumed, approved == 0 {
                let kind: PortEvent.Kind =
                    operation == .approvePort ? .approved : operation == .restorePort ? .restored : .resubmitted
                add(kind, updatedAt, changedBy)
            }
            // No other step changes the date and closes the port.
            if operation == .requestPort, dueAt != former.dueAt, state == .moving || state == .completed {
                add(.broughtForward, updatedAt, changedBy)
            } else if dueAt != former.dueAt, state.isOpen, former.state.isOpen {
                add(.rescheduled(to: dueAt), updatedAt, changedBy)
            }
            if state == .conflict, former.state != .conflict { add(.disputed, changedAt, changedBy, conflictCause) }
            if amendment(after: former) == .corrected { add(.corrected, updatedAt, gainer) }
            if let proposedDueAt, proposedDueAt != former.proposedDueAt {
                add(.dateProposed(proposedDueAt), updatedAt, .gaining)
            }
            if let end = endOfProposal(in: former) { add(.dateKept, end.time, end.party) }
            if operation == .setRouting, !provenance.isResealed { add(.rerouted, updatedAt, gainer) }
            if isDismissed, !former.isDismissed { add(.dismissed, updatedAt, gainer) }
        }
        if state == .completed, former?.state != .completed {
            add(.completed, dueAt, isHandover ? changedBy : nil, count: count)
        }
        let note = answer != nil && answer != former?.answer ? answer : remarks != former?.remarks ? remarks : nil
        if !events.isEmpty { events[0].remarks = note }
        return events
    }
}

extension Provenance {
    /// The party of an action that only the given carrier or the registry can take.
    fileprivate func party(_ carrier: PortParty) -> PortParty { role.isForAllCarriers ? .registry : carrier }
}
