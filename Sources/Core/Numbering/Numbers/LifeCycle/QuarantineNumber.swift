/// Quarantines a number in any state, for example after fraud. The number's data is kept, and any reservation ends.
///
/// `ResumeNumber` returns a quarantined number to its carrier, and `ReleaseNumber` makes the number available after
/// aging. See rule S1 of `docs/concepts/RULES.md`.
package struct QuarantineNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The ID and GUSI to use if the number is unassigned.
    package var id: Identifier
    package var gusi: Identifier

    package init(context: CommandContext, number: TelephoneNumber, id: Identifier, gusi: Identifier) {
        self.context = context
        self.number = number
        self.id = id
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .quarantineNumber)
        return context.decideOnce(.quarantineNumber, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.quarantineNumber, on: .init(ocn: current?.ocn, number: number))
            try refuse(refusal(by: current) ?? context.mismatch(with: version, of: current?.provenance))
            return .write(quarantined(current))
        }
    }

    private func refusal(by current: NumberRecord?) -> Refusal? {
        let state = current?.effectiveState(at: context.now) ?? .available
        guard LifeCycle.move(of: .quarantineNumber, from: state, isHeld: current?.ocn != nil) == nil else {
            return nil
        }
        return .state(state)
    }

    private func quarantined(_ current: NumberRecord?) -> NumberRecord {
        let provenance = context.provenance(of: .quarantineNumber, after: current?.provenance)
        guard let current = current?.settled(at: context.now) else {
            return NumberRecord(
                id: id,
                number: number,
                gusi: gusi,
                state: .quarantined,
                ocn: nil,
                createdAt: provenance.time,
                provenance: provenance
            )
        }
        let state = current.effectiveState(at: context.now)
        guard state != .available, state != .reserved else {
            return current.emptied(id: id, gusi: gusi, state: .quarantined, ocn: nil, at: provenance.time)
        }
        var record = current
        record.state = .quarantined
        record.stateUntil = nil
        record.pin = nil
        record.cancelPort(at: provenance.time, by: .registry)
        return record
    }
}
