/// Enters a number as another system has it: in any state, since any day, ported or not.
///
/// It overwrites nothing that was done here. A number that somebody has stays as it is, unless it came from an inventory of
/// the same carrier and nothing has changed it since: so an inventory can be taken over again, as it was or corrected.
/// Rule S7 of `docs/RULES.md`.
public struct TakeOverNumber: Sendable {
    public var context: CommandContext
    /// The number, and the carrier that has it there; no carrier for what the registry itself uses or holds back.
    public var claim: NumberClaim
    public var entry: InventoryEntry
    /// What the inventory is called, for the number's history: its beginning, without what nobody would see.
    public let source: String?
    /// The aging policy of the number's area code.
    public var agingPolicy: AgingPolicy
    /// The new record's id and GUSI.
    public var id: Identifier
    public var gusi: Identifier

    /// The most characters of `source`.
    private static let sourceLength = 100

    public init(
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

    /// Decides from the number's present record and its version; without a record they are `nil` and 0.
    public func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = digest
        if let answer = context.repetition(of: .takeOverNumber, digest: digest, in: current) {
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
        context.sign(
            &record,
            operation: .takeOverNumber,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        record.provenance.source = source
        return .write(record)
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: .takeOverNumber)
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

    /// What a number that nobody has here begins with.
    private func fresh(after current: NumberRecord?) -> NumberRecord {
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

    /// A record with everything in it that the inventory says, and what it does not say as it was.
    private func filled(_ record: NumberRecord) -> NumberRecord {
        var record = record
        record.state = entry.state
        record.stateUntil = isTemporary ? entry.stateUntil ?? record.stateUntil ?? standardEnd : nil
        record.createdAt = entry.since ?? record.createdAt
        record.portedFrom = entry.portedFrom ?? record.portedFrom
        record.originalOCN = entry.originalOCN ?? record.originalOCN
        record.locks = entry.locks ?? record.locks
        // As after any release.
        if isTemporary { record.locks.subtract([.subscriberPort, .carrierPort]) }
        entry.changes.apply(to: &record)
        return record
    }

    // MARK: - States that end by themselves

    private var isTemporary: Bool {
        entry.state == .reserved || entry.state == .aging
    }

    /// When it ends if nobody says so.
    private var standardEnd: Timestamp {
        context.now.adding(
            days: entry.state == .reserved
                ? ReserveNumber.standardDays : agingPolicy.days(for: entry.changes.businessClass)
        )
    }

    /// The most days that are left of it.
    private var maximumDays: Int {
        entry.state == .reserved
            ? ReserveNumber.maximumDays(of: claim.number) : AgingPolicy.maximumDays(for: entry.changes.businessClass)
    }

    // MARK: - Refusals

    /// What can be said without the number's record. Worth asking before a round is spent on the command.
    public var refusalWithoutRecord: Refusal? {
        denial ?? problem.map { .field($0) } ?? claim.refusal ?? entry.changes.refusalOfCustomer(of: claim.ocn)
            ?? (isPorted ? nil : claim.refusalByBlock)
    }

    private var denial: Refusal? {
        context.denial(of: .takeOverNumber, resource: .init(ocn: claim.ocn, number: claim.number))
    }

    /// Whether another carrier's block does not stand in the way.
    private var isPorted: Bool {
        entry.isPorted || entry.portedFrom != nil || (entry.originalOCN ?? claim.ocn) != claim.ocn
    }

    /// What is wrong with the entry itself.
    private var problem: FieldError? {
        if entry.state == .available {
            return FieldError(field: "state", value: "available", rule: "must be that of a number that somebody has")
        }
        if claim.ocn == nil, entry.state != .administrative, entry.state != .quarantined {
            return FieldError(field: "ocn", value: "", rule: "must say whose the number is")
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
            return error("must be empty: only reserved and aging numbers become available by themselves")
        }
        guard end > context.now else {
            return error("is over: the number is available by now")
        }
        guard end <= context.now.adding(days: maximumDays) else {
            return error("must be within \(maximumDays) days")
        }
        return nil
    }

    /// Why the number stays as it is here.
    private func refusal(by present: NumberRecord?) -> Refusal? {
        guard let present, !present.isAvailable(at: context.now) else {
            return nil
        }
        guard present.ocn == claim.ocn else {
            return present.refusalOfTaking(at: context.now)
        }
        guard present.provenance.operation != .takeOverNumber,
            let change = differences(from: present, to: filled(present)).first
        else {
            return nil
        }
        return .field(
            FieldError(
                field: change.field.name,
                value: change.new ?? "",
                rule: "is not what the registry has, and the number has been changed there: change it there"
            )
        )
    }
}
