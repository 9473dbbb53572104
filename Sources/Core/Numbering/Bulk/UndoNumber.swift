/// Returns a number that its carrier still has to what it was before a job, in one version.
///
/// It runs the commands that the carrier would send by hand, so their permissions and locks apply. `ReclaimNumber` undoes
/// a release. The PIN, password, contacts and certificate stay revoked, and a stopped port stays stopped.
package struct UndoNumber: Sendable {
    private let context: CommandContext
    /// The version before the job, or `nil` if there is none.
    private let former: NumberRecord?
    private let aging: AgingPolicy
    private let gusi: Identifier
    /// Why the number's fields can't be restored, if they differ.
    package var obstacle: Refusal?
    /// Whether the customer of `former` has been removed since.
    package var isCustomerRemoved: Bool = false

    package init(context: CommandContext, former: NumberRecord?, aging: AgingPolicy, gusi: Identifier) {
        (self.context, self.former, self.aging, self.gusi) = (context, former, aging, gusi)
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        guard let current else { return .refuse(.notAssigned) }
        guard current.settled(at: context.now).ocn == current.ocn else { return .refuse(.notHolder) }
        guard let former, former.id == current.id,
            former.state == current.state || ![.aging, .available].contains(former.state)
        else {
            // The job was an undo that gave the number back, and only an allocation can take it again.
            guard former?.state.isBilled == true else { return giveBack(current, version) }
            return .refuse(.invalid("number", "", "was given up by that undo, so allocate or import it again"))
        }
        guard former.ocn == current.ocn else { return .refuse(.notHolder) }
        var record: NumberRecord = current
        for step in steps(from: current, to: former) {
            // Each step signs the same version.
            var next: NumberRecord = record
            (next.provenance, next.requests) = (current.provenance, current.requests)
            switch step(next, version) {
            case .refuse(let refusal): return .refuse(refusal)
            case .write(let written): record = written
            case .repeated: break
            }
        }
        return record == current ? .repeated(current) : .write(record)
    }

    private typealias Step = (NumberRecord?, UInt64) -> Decision<NumberRecord>

    private func steps(from current: NumberRecord, to former: NumberRecord) -> [Step] {
        var steps: [Step] = []
        let number: TelephoneNumber = current.number
        if current.state != former.state {
            if current.state != .assigned { steps.append(ResumeNumber(context: context, number: number).decide) }
            if former.state == .suspended { steps.append(SuspendNumber(context: context, number: number).decide) }
            if former.state == .intermediate {
                steps.append(
                    SetIntermediate(context: context, number: number, delegate: nil, delegateRecord: nil).decide
                )
            }
        }
        if case let added = current.locks.subtracting(former.locks), !added.isEmpty {
            steps.append(UnlockNumber(context: context, number: number, locks: added).decide)
        }
        if case let removed = former.locks.subtracting(current.locks), !removed.isEmpty {
            steps.append(LockNumber(context: context, number: number, locks: removed).decide)
        }
        // The history names the last step, and the report of disconnections knows a correction only as an update.
        return steps + [{ record, version in record.map { restore($0, version, to: former) } ?? .refuse(.notAssigned) }]
    }

    private func restore(_ current: NumberRecord, _ version: UInt64, to former: NumberRecord) -> Decision<NumberRecord>
    {
        guard current.withValues(of: former) != current else { return .repeated(current) }
        let digest: RequestDigest = context.digest(of: .updateNumber)
        let decision = context.decide(.updateNumber, digest: digest, current: current, version: version) {
            (held, _) throws(Refusal) in
            try refuse(obstacle)
            if isCustomerRemoved {
                throw .invalid("customer", "", "has been removed since, so the number was left alone")
            }
            var record: NumberRecord = held
            try record.changeOwner(to: former.customer, gusi: gusi, at: context.now)
            return record.withValues(of: former)
        }
        guard case .write(var record) = decision, record.gusi == gusi else { return decision }
        record.provenance.source = UpdateNumber.correctionMark
        return .write(record)
    }

    /// Releases a number that the job took. It ages, unless it was taken so recently that a failed job could still take it back.
    private func giveBack(_ current: NumberRecord, _ version: UInt64) -> Decision<NumberRecord> {
        guard !current.isAvailable(at: context.now) else { return .repeated(current) }
        let decision = ReleaseNumber(context: context, number: current.number, agingPolicy: aging, gusi: gusi)
            .decide(current: current, version: version)
        guard case .write(let released) = decision, former?.id != current.id,
            context.now < current.createdAt.adding(milliseconds: RequestRing.retention)
        else { return decision }
        var record: NumberRecord = current.unallocated(to: former, gusi: gusi, at: context.now)
        if isCustomerRemoved { record.customer = nil }
        (record.provenance, record.requests) = (released.provenance, released.requests)
        return .write(record)
    }
}

extension NumberRecord {
    /// This record with the values that an update or an import can have changed.
    fileprivate func withValues(of former: NumberRecord) -> NumberRecord {
        var record: NumberRecord = self
        for row in PlainField.all { row.set(&record, former.text(of: row.field)) }
        (record.cnam, record.location, record.locationZIP) = (former.cnam, former.location, former.locationZIP)
        (record.customer, record.reachability) = (former.customer, former.reachability)
        (record.routingNumber, record.altSPID) = (former.routingNumber, former.altSPID)
        (record.tags, record.custom, record.businessClass) = (former.tags, former.custom, former.businessClass)
        return record
    }
}
