import Numbering
import Paxos
import Replication
import Wire

/// The steps of a port, oldest first.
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

    /// Returns the steps of a port that the caller has read.
    package func timeline(of shown: ShownPort, caller: Caller) async -> PortTimeline {
        guard let port = shown.port else { return PortTimeline() }
        let versions: [PortRecord] = await versions(of: port, shown, caller)
        var timeline = PortTimeline(isCut: versions.count == Self.depth)
        var former: PortRecord? = timeline.isCut ? versions.first : nil
        for version in versions {
            timeline.events += attributed(version.events(after: former), version.provenance, caller)
            former = version
        }
        // A deadline may have passed that no node has recorded yet.
        if let former, port.state != former.state {
            var settled: PortRecord = port
            (settled.provenance.operation, settled.provenance.time) = (.completePort, records.now)
            timeline.events += settled.events(after: former)
        }
        timeline.insert(remarks(in: port.details, versions, caller))
        if let record = shown.number?.record {
            timeline.insert(await reversalEvents(.number(record.number), CompletedPort(record.port), caller))
            for index in timeline.events.indices { timeline.events[index].count = nil }
            return timeline
        }
        for correction in await portOrders.corrections(of: port, caller: caller).orders {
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
        timeline.insert(await reversalEvents(port.address, CompletedPort(port, at: records.now), caller))
        return timeline
    }

    private func versions(of port: PortRecord, _ shown: ShownPort, _ caller: Caller) async -> [PortRecord] {
        guard let record = shown.number?.record, let start = record.port?.requestedAt else {
            let stored: [PortRecord] = await versions(RegisterKeys.key(portOrder: port.id), through: shown.version)
            return stored.map { $0.visible(to: caller) }
        }
        let stored: [NumberRecord] = await versions(RegisterKeys.key(record.number), through: shown.version)
        // The number's earlier ports belong to other parties. A later one that failed can lie between a port and its reversal.
        return stored.reversed().filter { !port.isReversed || $0.port?.requestedAt ?? .latest <= start }
            .prefix { $0.port?.requestedAt == start }.reversed()
            .compactMap { version in
                var own: PortRecord? = version.asPort(at: version.updatedAt)
                own?.answer =
                    record.port?.showsDetails(to: caller) == true ? version.port?.details.readable.answer : nil
                return own
            }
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
    private func remarks(in details: PortDetails, _ versions: [PortRecord], _ caller: Caller) -> [PortEvent] {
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
