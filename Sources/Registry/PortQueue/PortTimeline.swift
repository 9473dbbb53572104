import Numbering
import Paxos
import Replication
import Wire

/// One step in the life of a port or a port order.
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
    /// How many of an order's numbers were affected, or `nil` for a single port and for a step of the whole order.
    public var count: Int?
    public var cause: PortCause?
    public var remarks: String?
}

/// The steps of a port or a port order, oldest first.
public struct PortTimeline: Sendable {
    public var events: [PortEvent] = []
    /// Whether older steps were omitted because the record has too many versions.
    public var isCut = false

    /// Adds steps that other records hold, each at its time. A reversal's steps precede the number's return.
    fileprivate mutating func insert(_ others: [PortEvent]) {
        for other in others {
            let index = events.firstIndex { $0.time > other.time || $0.kind == .reversed }
            events.insert(other, at: index ?? events.endIndex)
        }
    }
}

extension PortQueue {
    /// The maximum number of versions that are read for a timeline.
    private static let depth: UInt64 = 300

    /// Returns the steps of a number's latest port. The timeline is empty if the caller may not see the port.
    package func timeline(of entry: Versioned<NumberRecord>, caller: Caller) async -> PortTimeline {
        guard let port = entry.record.port, entry.record.showsPort(to: caller) else { return PortTimeline() }
        let versions: [NumberRecord] = await versions(RegisterKeys.key(entry.record.number), through: entry.version)
        // Earlier ports of the number belong to other parties.
        // A later port that failed can lie between a port and its reversal.
        let own = versions.reversed()
            .filter { !port.isReversed || $0.port?.requestedAt ?? .latest <= port.requestedAt }
            .prefix { $0.port?.requestedAt == port.requestedAt }.reversed()
        var timeline = PortTimeline(isCut: own.count == Self.depth)
        var former = timeline.isCut ? own.first : nil
        for record in own {
            guard let port = record.port else { continue }
            var events = port.events(after: former?.port, record.provenance)
            if let amendment = record.amendmentEvent(after: former) { events.append(amendment) }
            if let last = events.indices.last, events[last].cause != nil, port.showsDetails(to: caller) {
                events[last].remarks = port.details.readable.answer
            }
            timeline.events += attributed(events, record.provenance, caller)
            former = record
        }
        // A deadline may have passed that no node has recorded yet.
        if let settled = entry.record.settled(at: records.now).port, let former = former?.port {
            timeline.events += settled.events(after: former, nil)
        }
        if port.showsDetails(to: caller) {
            let written = own.map { (details: $0.port?.details ?? .none, provenance: $0.provenance) }
            timeline.insert(remarks(in: port.details, written, caller))
        }
        timeline.insert(await reversalEvents(.number(entry.record.number), CompletedPort(port), caller))
        return timeline
    }

    /// Returns the steps of a port order. The timeline is empty if the caller may not see the order.
    package func timeline(of entry: Versioned<PortRecord>, caller: Caller) async -> PortTimeline {
        guard portOrders.mayRead(entry.record, caller) else { return PortTimeline() }
        let versions: [PortRecord] = await versions(
            RegisterKeys.key(portOrder: entry.record.id),
            through: entry.version
        )
        var timeline = PortTimeline(isCut: entry.version > Self.depth)
        var former = timeline.isCut ? versions.first?.visible(to: caller) : nil
        for stored in versions {
            let order = stored.visible(to: caller)
            timeline.events += attributed(order.events(after: former), order.provenance, caller)
            former = order
        }
        timeline.insert(
            remarks(in: entry.record.visible(to: caller).details, versions.map { ($0.details, $0.provenance) }, caller)
        )
        for correction in await portOrders.corrections(of: entry.record, caller: caller).orders {
            let first: [PortRecord] = await self.versions(RegisterKeys.key(portOrder: correction.id), through: 1)
            for placed in first {
                let event = PortEvent(
                    kind: .resubmitted,
                    time: placed.placedAt,
                    party: placed.changedBy,
                    count: placed.count
                )
                timeline.insert(attributed([event], placed.provenance, caller))
            }
        }
        let port = CompletedPort(entry.record, at: records.now)
        timeline.insert(await reversalEvents(.order(entry.record.id), port, caller))
        return timeline
    }

    /// Returns the request for a reversal and its answer, if any. The caller must have read the reversal.
    package func events(of entry: Versioned<PortReversalRecord>, caller: Caller) async -> [PortEvent] {
        let key = RegisterKeys.key(portReversal: entry.record.id)
        let versions: [PortReversalRecord] = await versions(key, through: entry.version) + [entry.record]
        let reversal = entry.record
        let request = PortEvent(
            kind: .reversalRequested(reversal.cause),
            time: reversal.requestedAt,
            party: reversal.requestedBy
        )
        // The local history can lack a version, and a later version has another author.
        func signed(_ event: PortEvent, _ version: PortReversalRecord?) -> [PortEvent] {
            guard let version, version.provenance.operation == .reversePort,
                version.state != .completed, version.state != .failed
            else { return [event] }
            return attributed([event], version.provenance, caller)
        }
        let asked = signed(request, versions.first { $0.answeredBy == nil || $0.requestedBy == .registry })
        guard let answered = versions.first(where: { $0.answeredBy != nil }) else { return asked }
        let kind: PortEvent.Kind =
            answered.state == .declined
            ? .reversalDeclined : answered.state == .withdrawn ? .reversalWithdrawn : .reversalApproved
        return asked + signed(PortEvent(kind: kind, time: answered.updatedAt, party: answered.answeredBy), answered)
    }

    private func reversalEvents(_ subject: PortAddress, _ port: CompletedPort?, _ caller: Caller) async
        -> [PortEvent]
    {
        guard let port else { return [] }
        var all: [PortEvent] = []
        for entry in await reversals.reversals(about: subject, caller: caller).reversed()
        where entry.record.port == port {
            all += await events(of: entry, caller: caller)
        }
        return all
    }

    /// The texts come from the present record, because a buyer can't read the versions from before its merger.
    private func remarks(
        in details: PortDetails,
        _ versions: [(details: PortDetails, provenance: Provenance)],
        _ caller: Caller
    ) -> [PortEvent] {
        details.readable.conversation.flatMap { remark in
            let event = PortEvent(kind: .remark, time: remark.time, party: remark.party, remarks: remark.text)
            let first = versions.first {
                $0.provenance.time == remark.time && $0.details.conversation.last?.party == remark.party
            }
            return first.map { attributed([event], $0.provenance, caller) } ?? [event]
        }
    }

    private func versions<Record: StoredRecord>(_ key: RegisterKey, through last: UInt64) async -> [Record] {
        guard last > 0 else { return [] }
        let first = last > Self.depth ? last - Self.depth + 1 : 1
        return await records.registers.history(key, first...last).compactMap { Record(content: $0.content) }
    }

    /// Names the version's author in the events that a user caused, if the caller may know the author.
    private func attributed(_ events: [PortEvent], _ provenance: Provenance, _ caller: Caller) -> [PortEvent] {
        guard provenance.operation != .completePort, records.visible(provenance, to: caller) == provenance else {
            return events
        }
        return events.map { event in
            var event = event
            if event.party != nil, event.kind != .leftOut { event.author = provenance.actor }
            return event
        }
    }
}

extension NumberRecord {
    /// Returns the step of a single port that changed its details or dates.
    fileprivate func amendmentEvent(after former: NumberRecord?) -> PortEvent? {
        guard let port else { return nil }
        let time = provenance.time
        return switch portAmendment(after: former) {
        case .corrected: PortEvent(kind: .corrected, time: time, party: provenance.party(.gaining))
        case .rescheduled: PortEvent(kind: .rescheduled(to: port.dueAt), time: time, party: port.changedBy)
        case .dateProposed:
            PortEvent(kind: .dateProposed(port.proposedDueAt ?? port.dueAt), time: time, party: .gaining)
        case .dateKept: PortEvent(kind: .dateKept, time: time, party: port.changedBy)
        case .remark, nil: nil
        }
    }
}

extension NumberPort {
    /// Returns the steps from `former` to this port. `provenance` is that of the version that has this port, if any.
    fileprivate func events(after former: NumberPort?, _ provenance: Provenance?) -> [PortEvent] {
        guard let former else {
            let completion = PortEvent(kind: .completed, time: changedAt, party: hasPIN ? nil : changedBy)
            // A handover completes without a request.
            if state == .completed, !hasPIN { return [completion] }
            let request = PortEvent(kind: .requested(hasPIN: hasPIN), time: requestedAt, party: changedBy)
            return state == .completed ? [request, completion] : [request]
        }
        var events: [PortEvent] = []
        if let approvedAt, approvedAt != former.approvedAt {
            let isByUser = provenance?.operation == .approvePort
            events.append(PortEvent(kind: .approved, time: approvedAt, party: isByUser ? changedBy : nil))
        }
        if state == .completed, former.isOpen, order == nil, provenance?.operation == .requestPort {
            events.append(PortEvent(kind: .broughtForward, time: changedAt, party: changedBy))
        }
        if state != former.state, let kind = kind(after: former.state) {
            let isMerged = state == .cancelled && provenance?.operation == .mergeCarriers
            // A node only carries these steps out.
            let party = state == .completed || isReversed || isMerged ? nil : changedBy
            events.append(PortEvent(kind: isMerged ? .merged : kind, time: changedAt, party: party, cause: cause))
        }
        if let provenance, provenance.operation == .setRouting, !provenance.isResealed {
            events.append(PortEvent(kind: .rerouted, time: provenance.time, party: provenance.party(.gaining)))
        }
        if isDismissed, !former.isDismissed, let provenance {
            events.append(PortEvent(kind: .dismissed, time: provenance.time, party: provenance.party(.gaining)))
        }
        return events
    }

    private func kind(after former: PortState) -> PortEvent.Kind? {
        switch state {
        case _ where former == .cancelled && state != .requested: .restored
        case .requested: .resubmitted
        case .approved: former == .conflict && changedBy == .gaining ? .resubmitted : nil
        case .conflict: .disputed
        case .completed: .completed
        case .rejected: .rejected
        case .cancelled where isReversed: .reversed
        case .cancelled: .cancelled
        case .expired: .expired
        case .idle, .cooling: nil
        }
    }
}

extension PortRecord {
    /// Returns the steps from the version `former` to this version.
    fileprivate func events(after former: PortRecord?) -> [PortEvent] {
        var events: [PortEvent] = []
        func add(_ kind: PortEvent.Kind, _ time: Timestamp, _ party: PortParty?, count: Int? = nil) {
            events.append(PortEvent(kind: kind, time: time, party: party, count: count))
        }
        if former == nil { add(.requested(hasPIN: pin != nil), placedAt, changedBy, count: count) }
        for (index, removal) in removals.enumerated() {
            // Removals keep their positions, and only ever gain numbers.
            let added = removal.numbers.count - (former?.removals.dropFirst(index).first?.numbers.count ?? 0)
            guard added > 0 else { continue }
            let kind: PortEvent.Kind =
                removal.obstacle != nil
                ? .leftOut : removal.state == .rejected ? .rejected : removal.state == .expired ? .expired : .cancelled
            add(removal.isByMerger ? .merged : kind, removal.at, removal.isByMerger ? nil : removal.by, count: added)
            events[events.count - 1].cause = removal.cause
        }
        if let former {
            let approved = asked.count >= former.asked.count ? 0 : agreed.count { former.asked.isSortedAndContains($0) }
            if approved > 0, pin == nil {
                let isByUser = provenance.operation == .approvePort
                let party = isByUser ? provenance.party(.losing) : nil
                add(.approved, isByUser ? provenance.time : min(silenceAt, provenance.time), party, count: approved)
            }
            if dueAt != former.dueAt {
                add(isPortNow(after: former) ? .broughtForward : .rescheduled(to: dueAt), provenance.time, changedBy)
            }
            if state == .conflict, former.state != .conflict {
                add(.disputed, changedAt, changedBy)
                events[events.count - 1].cause = conflictCause
            } else if former.state == .conflict, state != .conflict, state.isOpen, approved == 0 {
                add(provenance.operation == .approvePort ? .approved : .resubmitted, provenance.time, changedBy)
            }
            if amendment(after: former) == .corrected { add(.corrected, provenance.time, provenance.party(.gaining)) }
            if let proposedDueAt, proposedDueAt != former.proposedDueAt {
                add(.dateProposed(proposedDueAt), provenance.time, .gaining)
            }
            if let end = endOfProposal(in: former) { add(.dateKept, end.time, end.party) }
            if provenance.operation == .setRouting, !provenance.isResealed {
                add(.rerouted, provenance.time, provenance.party(.gaining))
            }
            if state == .completed, former.state != .completed { add(.completed, dueAt, nil, count: count) }
            if isDismissed, !former.isDismissed { add(.dismissed, provenance.time, provenance.party(.gaining)) }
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
