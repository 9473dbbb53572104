import Numbering
import Paxos
import Replication
import Wire

/// The result for one number in a bulk lookup. It contains only public information.
public struct NumberFinding: Sendable {
    public let number: TelephoneNumber
    /// The number's state, or `nil` if the number is not assignable.
    public var state: NumberState?
    /// The carrier responsible for the number, or `nil` if no carrier is responsible for it.
    public var ocn: OCN?
    public var type: LineType?
    /// The reasons the number is not portable now, if any.
    package var obstacles: [Refusal] = []
    /// Whether the number was disconnected at or after the requested time, or `nil` if no time was requested.
    public var disconnected: DisconnectionAnswer?
    /// The reason the number is not assignable.
    package var refusal: Refusal?
}

extension Numbers {
    /// Looks up many numbers in the local replica and returns the results in the same order.
    ///
    /// If `since` is set, each result says whether the number was disconnected at or after that time.
    package func lookUp(
        _ numbers: [TelephoneNumber],
        since: Timestamp? = nil,
        caller: Caller
    ) async throws(RequestFailure) -> [NumberFinding] {
        try records.authorize(.showNumber, caller: caller, resource: .common)
        let now = records.now
        let own = caller.carrier
        var facts: [BlockPrefix: CodeFacts] = [:]
        var findings: [NumberFinding] = []
        findings.reserveCapacity(numbers.count)
        let keys: [RegisterKey] = numbers.map { RegisterKeys.key($0) }
        let stored = await records.stored.reading { $0.registers(keys) }
        let policy: NumberingPolicy = policy
        for (index, number) in numbers.enumerated() {
            var record: NumberRecord? = records.newerData.read(stored[index]?.version, as: NumberRecord.self)
            if record?.port?.isOpen == true { record = record.map { portOrderBook.locallySettled($0, at: now) } }
            var finding = NumberFinding(number: number)
            if let record, !record.isAvailable(at: now) {
                finding.state = record.effectiveState(at: now)
                finding.ocn = record.ocn
                finding.type = record.type
                // If the caller's carrier already holds the number, check whether another carrier could port the
                // number.
                let gaining = own == record.ocn ? nil : own
                let gainingRecord = gaining.flatMap { records.tables.ocn($0)?.record }
                finding.obstacles = record.obstaclesToPorting(
                    to: gaining,
                    gainingRecord,
                    at: now,
                    requestedUnder: policy.plan(of: number)
                )
            } else {
                finding.refusal = refusalToAnyCarrier(of: number, facts: self.facts(about: number, knowing: &facts))
                if finding.refusal == nil { finding.state = .available }
                finding.obstacles = unregistered(number, for: caller) == nil ? [.notAssigned] : []
            }
            if let since { finding.disconnected = await disconnection(keys[index], record, since: since) }
            findings.append(finding)
        }
        return findings
    }

    /// Returns the record that a caller's port request would give a number that nobody has, if its block's holder answers.
    package func unregistered(_ number: TelephoneNumber, for caller: Caller) -> NumberRecord? {
        guard caller.carrier != nil || caller.role == .systemAdministrator else { return nil }
        return records.unregistered(number, wantedBy: caller.carrier)
    }

    private func disconnection(
        _ key: RegisterKey,
        _ record: NumberRecord?,
        since time: Timestamp
    ) async -> DisconnectionAnswer {
        guard let record else { return .noData }
        if record.updatedAt >= time, await NumberRecord.lastDisconnection(of: key, since: time, in: records) != nil {
            return .yes
        }
        if record.createdAt < time { return .no }
        // The records begin when the first known holder got the number, which a migrated inventory can state.
        let first = await records.registers.history(key, 1...1).first.flatMap { NumberRecord(content: $0.content) }
        let start = min(record.createdAt, first?.createdAt ?? record.createdAt)
        // Compare days, because consent is usually given on the day on which the number is assigned.
        return start.description.prefix(10) <= time.description.prefix(10) ? .no : .noData
    }
}

extension Records {
    /// A lagging node can name a block's former holder, which then rejects the port or lets it expire.
    func unregistered(_ number: TelephoneNumber, wantedBy gaining: OCN?) -> NumberRecord? {
        guard
            let holder = tables.policy.numbering.holder(
                ofUnregistered: number,
                facts: tables.rangeFacts(about: number)
            ),
            holder != gaining, tables.ocn(holder)?.record.isActive == true
        else { return nil }
        return context(ownRequest).unregistered(
            number,
            of: holder,
            id: identifiers.recordID(at: now),
            gusi: identifiers.gusi()
        )
    }
}
