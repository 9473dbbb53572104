/// Migrates a number from another system's inventory, with its state, assignment date and porting status.
///
/// A migration never overwrites changes made in this registry. A number that a carrier already holds is updated only if
/// it was imported from the same carrier's inventory and has not changed since that import. It is therefore safe to
/// migrate the same inventory again, with or without corrections. See rule S7 of `docs/concepts/RULES.md`.
/// `MigrateNumber+NPAC.swift` has the rules for NPAC files.
package struct MigrateNumber: Sendable {
    package var context: CommandContext
    /// The number and its carrier in the source system. Numbers that the registry uses or quarantines have no carrier.
    package var claim: NumberClaim
    package var entry: InventoryEntry
    /// The name of the source inventory, as shown in the number's history. A long name is truncated, and invisible
    /// characters are removed from the name.
    package let source: String?
    /// The aging policy of the number's area code.
    package var agingPolicy: AgingPolicy
    /// The new record's ID and GUSI.
    package var id: Identifier
    package var gusi: Identifier

    /// The maximum length of `source`, in characters.
    private static let sourceLength = 100

    package init(
        context: CommandContext,
        claim: NumberClaim,
        entry: InventoryEntry,
        source: String? = nil,
        agingPolicy: AgingPolicy = .standard,
        id: Identifier,
        gusi: Identifier
    ) {
        self.context = context
        self.claim = claim
        self.entry = entry
        self.source = source.map { FieldText.printable($0, atMost: Self.sourceLength) }
        self.agingPolicy = agingPolicy
        self.id = id
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        if let change = entry.npac { return decide(change, current: current, version: version) }
        let digest = digest
        if let answer = context.replay(of: .takeOverNumber, digest: digest, in: current) {
            return answer
        }
        if let denial {
            return .refuse(denial)
        }
        let present = current?.settled(at: context.now)
        if let present, present.ocn == claim.ocn, filled(present) == present {
            return .repeated(present)
        }
        if let refusal = refusalWithoutRecord ?? refusal(by: present)
            ?? context.mismatch(with: version, of: current?.provenance)
        {
            return .refuse(refusal)
        }
        let corrected = present.flatMap { $0.isAvailable(at: context.now) ? nil : $0 }
        var record = filled(corrected ?? fresh(after: present))
        sign(&record, digest: digest, version: version, after: current)
        return .write(record)
    }

    func sign(_ record: inout NumberRecord, digest: RequestDigest, version: UInt64, after current: NumberRecord?) {
        context.sign(
            &record,
            operation: .takeOverNumber,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        record.provenance.source = source
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: .takeOverNumber, on: claim.number)
        digest.combine(claim.ocn?.description)
        digest.combine(entry.state.rawValue)
        digest.combine(entry.stateUntil?.description)
        digest.combine(entry.since?.description)
        digest.combine("\(entry.isPorted)")
        digest.combine(entry.portedFrom?.description)
        digest.combine(entry.originalOCN?.description)
        digest.combine(entry.locks?.names.joined(separator: ","))
        entry.changes.combine(into: &digest)
        return digest
    }

    // MARK: - The record

    /// Returns the initial record for a number that no carrier holds in this registry.
    func fresh(after current: NumberRecord?) -> NumberRecord {
        let provenance = context.provenance(of: .takeOverNumber, after: current?.provenance)
        var record = NumberRecord(
            id: id,
            number: claim.number,
            gusi: gusi,
            state: entry.state,
            ocn: claim.ocn,
            createdAt: provenance.time,
            provenance: provenance,
            requests: current?.requests ?? RequestRing()
        )
        record.originalOCN = claim.facts.blockHolder ?? current?.originalOCN ?? entry.portedFrom ?? claim.ocn
        return record
    }

    /// Returns the record with the inventory's values applied and all other fields unchanged.
    private func filled(_ record: NumberRecord) -> NumberRecord {
        var record = record
        record.state = entry.state
        record.stateUntil = isTemporary ? entry.stateUntil ?? record.stateUntil ?? standardEnd : nil
        record.createdAt = entry.since ?? record.createdAt
        record.portedFrom = entry.portedFrom ?? record.portedFrom
        record.originalOCN = entry.originalOCN ?? record.originalOCN
        record.locks = entry.locks?.union(record.locks.intersection(.legalHold)) ?? record.locks
        // Clear the subscriber's and carrier's port locks, as a release would.
        if isTemporary { record.locks.subtract([.subscriberPort, .carrierPort]) }
        entry.changes.keepingDigits(of: record).apply(to: &record)
        return record
    }

    // MARK: - States that expire

    private var isTemporary: Bool {
        entry.state == .reserved || entry.state == .aging
    }

    /// When the number's reservation or aging period ends if the inventory gives no date.
    private var standardEnd: Timestamp {
        context.now.adding(
            days: entry.state == .reserved
                ? ReserveNumber.standardDays : agingPolicy.days(for: entry.changes.businessClass)
        )
    }

    /// The maximum number of days that can remain in the number's reservation or aging period.
    private var maximumDays: Int {
        entry.state == .reserved
            ? ReserveNumber.maximumDays(of: claim) : agingPolicy.maximumDays(for: entry.changes.businessClass)
    }

    // MARK: - Refusals

    /// The refusal that can be determined without the number's record, if any. Check this property first to avoid an
    /// unnecessary consensus round.
    package var refusalWithoutRecord: Refusal? {
        if let refusal = denial ?? problem.map({ .field($0) }) { return refusal }
        // The number would count as ported out of that block, without its holder's consent.
        if let holder = claim.facts.blockHolder, context.caller.isBarred(from: holder) { return .blockHeldBy(holder) }
        // A deletion does not assign the number to any carrier, so the number's former carrier may be inactive or
        // unknown.
        if entry.isDeletion { return claim.policy.refusal(of: claim.number, facts: claim.facts) }
        return claim.refusal ?? entry.changes.refusalOfCustomer(of: claim.ocn)
            ?? entry.changes.refusalForSwitches(replacing: nil)
            ?? (isPorted ? nil : claim.refusalByBlock(isNew: claim.facts.availability != .closed))
    }

    var denial: Refusal? {
        context.denial(of: .takeOverNumber, resource: .init(ocn: claim.ocn, number: claim.number))
    }

    /// Whether the number counts as ported. A ported number can be migrated even if it is in another carrier's block.
    private var isPorted: Bool {
        entry.isPorted || entry.portedFrom != nil || (entry.originalOCN ?? claim.ocn) != claim.ocn
    }

    /// The validation error in the inventory entry itself, if any.
    private var problem: FieldError? {
        if entry.state == .available, !entry.isDeletion {
            return FieldError(field: "state", value: "available", rule: "must be the state of a number in use")
        }
        if claim.ocn == nil, !entry.isDeletion, entry.state != .administrative, entry.state != .quarantined {
            return FieldError(field: "ocn", value: "", rule: "must identify the number's carrier")
        }
        if let carrier = entry.portedFrom, carrier == claim.ocn {
            return FieldError(field: "ported_from", value: carrier.description, rule: "must be another carrier")
        }
        if let since = entry.since, since > context.now {
            return FieldError(field: "created_at", value: since.description, rule: "must not be in the future")
        }
        return problemOfEnd
    }

    private var problemOfEnd: FieldError? {
        guard let end = entry.stateUntil else {
            return nil
        }
        let error = { FieldError(field: "state_until", value: end.description, rule: $0) }
        guard isTemporary else {
            return error("must be empty unless the number is reserved or aging")
        }
        guard end > context.now else {
            return error("is in the past, so the number is already available")
        }
        guard end <= context.now.adding(days: maximumDays) else {
            return error("must be within \(maximumDays) days")
        }
        return nil
    }

    /// Returns the reason the existing record cannot be overwritten.
    private func refusal(by present: NumberRecord?) -> Refusal? {
        guard let present, !present.isAvailable(at: context.now) else {
            return nil
        }
        guard present.ocn == claim.ocn else {
            return present.refusalOfTaking(at: context.now)
        }
        let next = filled(present)
        let changes =
            differences(from: present, to: next).map { (key: $0.field.name, old: $0.old, new: $0.new) }
            + next.custom.changes(from: present.custom)
        guard present.provenance.operation != .takeOverNumber, let change = changes.first else {
            return nil
        }
        return .invalid(
            change.key,
            change.new ?? "",
            "differs from the value in the registry, which now manages the number; update the number there"
        )
    }
}
