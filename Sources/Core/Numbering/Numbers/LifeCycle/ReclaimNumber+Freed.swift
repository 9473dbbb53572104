/// A reserved or administrative number doesn't age. Its release is undone by taking it again, under the rules for any
/// available number.
extension ReclaimNumber {
    /// Returns `nil` unless the carrier had the number in one of those states.
    func decide(freed current: NumberRecord, version: UInt64) -> Decision<NumberRecord>? {
        if current.isTakenBack, current.provenance.requestID == context.requestID,
            current.requests.entry(for: context.requestID, of: context.requester) != nil
        {
            return .repeated(current)
        }
        guard current.isJustFreed, let former, former.ocn == claim.ocn, !former.isAvailable(at: context.now) else {
            return nil
        }
        if let denial = context.denial(of: .reclaimNumber, resource: former.resource) { return .refuse(denial) }
        // The scope for reclaiming is enough.
        var unscoped = context
        unscoped.caller.scopes = nil
        let take: (NumberRecord?, UInt64) -> Decision<NumberRecord>
        switch former.state {
        case .reserved: take = ReserveNumber(context: unscoped, claim: claim, id: current.id, gusi: current.gusi).decide
        case .administrative:
            take = SetAdministrative(context: unscoped, claim: claim, id: current.id, gusi: current.gusi).decide
        default: return nil
        }
        let decision = take(current, version)
        guard case .write(let taken) = decision else { return decision }
        var released = former
        released.undergo(.release, gusi: taken.gusi)
        var record = restored(released)
        (record.provenance, record.requests, record.tenure) = (taken.provenance, taken.requests, taken.tenure)
        (record.stateUntil, record.provenance.source) = (former.stateUntil, shortfall(of: record) ?? Self.mark)
        return .write(record)
    }

    /// The start of the source that tells such a version from an ordinary one.
    static let mark: String = "reclaimed"
}

extension NumberRecord {
    /// Whether this version undid the release of a reserved or administrative number.
    package var isTakenBack: Bool {
        [.reserveNumber, .setAdministrative].contains(provenance.operation)
            && provenance.source?.hasPrefix(ReclaimNumber.mark) == true
    }

    /// Whether this version released the number without an aging period.
    package var isJustFreed: Bool { state == .available && provenance.operation == .releaseNumber }
}
