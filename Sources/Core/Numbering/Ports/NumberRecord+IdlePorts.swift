/// Ports of numbers that are not recorded as in service: rule T6 of `docs/reference/PORT-RULES.md`.
///
/// The number stays aging or reserved until its port completes, so its calls go where they went, and a port that fails
/// leaves it to expire.
extension NumberRecord {
    /// How long an unregistered number stays reserved, so that a rejected port can be read and resubmitted.
    static let requestedDays = 7

    /// Whether the state is one that expires.
    package var isIdle: Bool { state == .aging || state == .reserved }

    /// Makes an idle number assigned. Nothing shows that a released number's personal data is its new owner's.
    package mutating func enterService() {
        guard isIdle else { return }
        (state, stateUntil, cnam, location, locationZIP, collect) = (.assigned, nil, nil, nil, nil, nil)
        custom.removeAll { !$0.handling.survives(.customerChange) }
    }

    /// Whether a port can be requested although the number is idle.
    func isPortableWhileIdle(under plan: NumberingPlan, at now: Timestamp) -> Bool {
        // A carrier's own reservation has no subscriber.
        if state == .reserved { return port != nil || provenance.operation == .requestPort }
        guard state == .aging, let aging = plan.aging, let end = stateUntil else { return false }
        let days = plan.porting(of: plan.kind(of: number)).afterReleaseDays
        return days > 0 && now < end.adding(days: days - aging.days(for: businessClass))
    }
}

extension NumberingPolicy {
    /// Returns the carrier that answers a port request for a number that nobody has registered, if any does.
    package func holder(ofUnregistered number: TelephoneNumber, facts: @autoclosure () -> CodeFacts) -> OCN? {
        guard routesByBlock, let plan = plan(of: number), plan.porting(of: plan.kind(of: number)).portsUnregistered
        else { return nil }
        let facts = facts()
        return facts.isBlockChanging || verdict(on: number, facts: facts).violation != nil ? nil : facts.blockHolder
    }
}

extension CommandContext {
    /// Returns the record that a port starts from: `unregistered` if nobody has the number, and otherwise `current`.
    package func record(toPort current: NumberRecord?, orElse unregistered: NumberRecord?) -> NumberRecord? {
        guard var record = unregistered else { return current }
        if let present = current?.settled(at: now), !present.isAvailable(at: now) {
            // The block may have changed hands since an earlier request failed.
            guard present.state == .reserved, present.port?.isOpen == false, present.ocn != record.ocn else {
                return current
            }
        }
        record.provenance = provenance(of: .requestPort, after: current?.provenance)
        record.requests = current?.requests ?? RequestRing()
        return record
    }

    /// Returns the record with which an unregistered number awaits the answer of its block's holder.
    package func unregistered(_ number: TelephoneNumber, of holder: OCN, id: Identifier, gusi: Identifier)
        -> NumberRecord
    {
        var record = NumberRecord(
            id: id,
            number: number,
            gusi: gusi,
            state: .reserved,
            ocn: holder,
            createdAt: now,
            provenance: provenance(of: .requestPort, after: nil),
            requests: RequestRing()
        )
        (record.originalOCN, record.stateUntil) = (holder, now.adding(days: NumberRecord.requestedDays))
        return record
    }
}
