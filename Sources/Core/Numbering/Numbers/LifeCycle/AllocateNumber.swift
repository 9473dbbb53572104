/// Allocates an available number to a carrier.
///
/// A number that is allocated after aging gets a new record. Only the number's original carrier and the list of recent
/// requests carry over from the previous record.
package struct AllocateNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The carrier that gets the number.
    package var ocn: OCN
    /// The carrier's entry in the OCN table, or `nil` if it has none.
    @Boxed package var ocnRecord: OCNRecord?
    package var facts: CodeFacts
    package var policy: NumberingPolicy
    /// The initial field values of the number's new record.
    package var changes: NumberChanges
    /// The new subscriber's verified email address, or `nil` if no address was required.
    package var contact: MailAddress?
    /// The hash of the password that a new subscriber chose at sign-up; `nil` for a number without a subscriber account.
    package var password: [UInt8]?
    /// The new record's ID.
    package var id: Identifier
    /// The new holder's GUSI.
    package var gusi: Identifier

    package init(
        context: CommandContext,
        number: TelephoneNumber,
        ocn: OCN,
        ocnRecord: OCNRecord?,
        facts: CodeFacts,
        policy: NumberingPolicy,
        changes: NumberChanges = .none,
        id: Identifier,
        gusi: Identifier
    ) {
        self.context = context
        self.number = number
        self.ocn = ocn
        self.facts = facts
        self.policy = policy
        self.changes = changes
        self.id = id
        self.gusi = gusi
        self.ocnRecord = ocnRecord
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = digest
        if let answer = replay(digest: digest, in: current) {
            return answer
        }
        let present = current?.settled(at: context.now)
        let isNew = present?.isAvailable(at: context.now) ?? true
        if let refusal = refusal(isNew: isNew) ?? refusal(by: present) ?? claim.refusalByBlock(
            isNew: isNew
        )
            ?? context.mismatch(with: version, of: current?.provenance)
        {
            return .refuse(refusal)
        }
        if let error = changes.errorOfPlaceholder { return .refuse(.field(error)) }
        let provenance = context.provenance(of: .allocateNumber, after: current?.provenance)
        var record = NumberRecord(
            id: id,
            number: number,
            gusi: gusi,
            state: .assigned,
            ocn: ocn,
            createdAt: provenance.time,
            provenance: provenance,
            requests: current?.requests ?? RequestRing()
        )
        record.originalOCN = facts.blockHolder ?? current?.originalOCN ?? ocn
        let stored = context.blinded(digest)
        record.allocatedBy = RequestMark(id: context.requestID, digest: stored.value, requester: context.requester)
        if !isNew { record.customer = present?.customer }
        changes.apply(to: &record)
        if let contact {
            record.contacts.mail = SubscriberContact(address: .mail(contact), verifiedAt: provenance.time)
        }
        if let password {
            record.noteFirstPassword()
            record.replacePassword(by: password)
        }
        context.sign(
            &record,
            operation: .allocateNumber,
            digest: stored,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: .allocateNumber, on: number)
        digest.combine(ocn.description)
        changes.combine(into: &digest)
        if let contact { digest.combine(private: contact.text) }
        return digest
    }

    private func replay(digest: RequestDigest, in current: NumberRecord?) -> Decision<NumberRecord>? {
        // The allocation request may have dropped out of the list of recent requests while the carrier still holds the
        // number, so check `allocatedBy` too.
        guard let current, current.state != .aging, let mark = current.allocatedBy,
            mark.has(context.requestID, of: context.requester),
            current.requests.entry(for: context.requestID, of: context.requester) == nil
        else {
            return context.replay(of: .allocateNumber, digest: digest, in: current)
        }
        if let denial = context.denialOfReplay(of: .allocateNumber) {
            return .refuse(denial)
        }
        return context.matches(mark, digest) ? .repeated(current) : .refuse(.requestIDReused(.allocateNumber))
    }

    // MARK: - Refusals

    /// The refusal that can be determined without the number's record, if any. Check this property first to avoid an
    /// unnecessary consensus round.
    package var refusalWithoutRecord: Refusal? { refusal(isNew: true) }

    /// A number that is reserved is not `isNew`.
    package func refusal(isNew: Bool) -> Refusal? {
        let resource = AuthorizationTable.Resource(ocn: ocn, number: number)
        if let denial = context.denial(of: .allocateNumber, resource: resource) {
            return denial
        }
        if let field = changes.firstFieldClosed(to: context.caller.role) {
            return .invalid(field, "", "cannot be set by the number's subscriber")
        }
        return claim.refusal(isNew: isNew) ?? changes.refusalOfCustomer(of: ocn)
            ?? changes.refusalForSwitches(replacing: nil)
    }

    var claim: NumberClaim {
        var claim = NumberClaim(number: number, ocn: ocn, ocnRecord: nil, facts: facts, policy: policy)
        claim.$ocnRecord = $ocnRecord
        return claim
    }

    private func refusal(by current: NumberRecord?) -> Refusal? {
        guard let current else {
            return nil
        }
        if current.state == .reserved, let port = current.port, port.isOpen {
            return .portPending(since: port.requestedAt)
        }
        let state = current.effectiveState(at: context.now)
        guard let move = LifeCycle.move(of: .allocateNumber, from: state, isHeld: current.ocn != nil),
            // Somebody who signs up acts for the registrar, but must not get a number that it has set aside.
            !move.guards.contains(.ownReservation) || current.ocn == ocn && context.caller.role != .subscriber
        else {
            return current.refusalOfTaking(at: context.now)
        }
        return nil
    }
}
