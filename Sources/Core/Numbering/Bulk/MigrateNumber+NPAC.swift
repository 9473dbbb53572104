/// The rules for importing a row of an NPAC download file. Unlike a carrier's inventory, an NPAC file covers all
/// carriers, so its rows can also port or delete a number that an earlier migration imported.
///
/// The record's `createdAt` holds the NPAC row's activation time, which determines which of two ports is more recent.
/// Deleting a number leaves an available record that keeps the activation time, so that importing an older file cannot
/// restore the number.
extension MigrateNumber {
    func decide(_ change: NPACChange, current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = Self.digest(change, ocn: claim.ocn, since: entry.since, lrn: lrn)
        if let answer = context.replay(of: .takeOverNumber, digest: digest, in: current) { return answer }
        if let denial { return .refuse(denial) }
        let present = current?.settled(at: context.now)
        if let present, agrees(with: present, version: version) { return .repeated(present) }
        if let refusal = refusalWithoutRecord
            ?? present.flatMap({ refusal(of: change, digest: digest, by: $0, version: version) })
            ?? context.mismatch(with: version, of: current?.provenance)
        {
            return .refuse(refusal)
        }
        var record = entry.isDeletion ? deleted(present) : activated(present)
        sign(&record, digest: digest, version: version, after: current)
        return .write(record)
    }

    private var lrn: TelephoneNumber? {
        for case .routingNumber(let lrn) in entry.changes.edits.map(\.value) { return lrn }
        return nil
    }

    /// Returns a digest of an NPAC row's content. The digest omits the caller, so that a row is recognized when another
    /// administrator imports it again.
    private static func digest(
        _ change: NPACChange,
        ocn: OCN?,
        since: Timestamp?,
        lrn: TelephoneNumber?
    ) -> RequestDigest {
        var digest = RequestDigest()
        digest.combine(change.reason.rawValue)
        // The NPAC subscription version ID may be the only difference between two deletions of the same number.
        digest.combine(change.reason == .deleted ? change.versionID : "")
        digest.combine(ocn?.description)
        digest.combine(since?.description)
        digest.combine(lrn?.description)
        return digest
    }

    // MARK: - The record

    /// Whether the number's record already matches the NPAC row.
    private func agrees(with present: NumberRecord, version: UInt64) -> Bool {
        let isMigrated = present.migration(version: version) != nil
        // A later activation time is recorded even if the route stays the same, so that rows with earlier activation
        // times are recognized as outdated.
        if isMigrated, let since = entry.since, since > present.createdAt { return false }
        if entry.isDeletion { return present.isAvailable(at: context.now) }
        guard present.ocn == claim.ocn, Self.routedStates.contains(present.state) else { return false }
        if present.routingNumber == lrn { return true }
        // A number that was ported in this registry uses its carrier's LRN unless the number has its own LRN.
        return !isMigrated && present.routingNumber == nil && claim.facts.blockHolder != claim.ocn
            && claim.ocnRecord?.routing.routingNumber(for: claim.number) == lrn
    }

    private static let routedStates: Set<NumberState> = [.assigned, .suspended, .intermediate, .administrative]

    private func activated(_ present: NumberRecord?) -> NumberRecord {
        var record = present.flatMap { $0.isAvailable(at: context.now) ? nil : $0 } ?? fresh(after: present)
        if record.ocn != claim.ocn {
            record.undergo(.port)
            record.portedFrom = record.ocn
            record.ocn = claim.ocn
            if record.state == .intermediate { record.state = .assigned }
        }
        record.createdAt = entry.since ?? record.createdAt
        record.routingNumber = lrn
        return record
    }

    private func deleted(_ present: NumberRecord?) -> NumberRecord {
        let since = entry.since ?? fileTime ?? present?.createdAt ?? .epoch
        var record = fresh(after: present)
        record.state = .available
        record.ocn = nil
        record.originalOCN = present?.originalOCN
        record.createdAt = max(since, present?.createdAt ?? since)
        return record
    }

    // MARK: - Refusals

    private func refusal(
        of change: NPACChange,
        digest: RequestDigest,
        by present: NumberRecord,
        version: UInt64
    ) -> Refusal? {
        let migration = present.migration(version: version)
        if present.isAvailable(at: context.now) {
            if entry.isDeletion || isFileNewer(than: present) { return nil }
            let since = entry.since ?? .epoch
            if present.state == .aging, since <= present.provenance.time {
                return refusal("was disconnected in the registry after this row's activation time")
            }
            return migration != nil && present.state == .available && since <= present.createdAt ? outdated : nil
        }
        if let port = present.port, port.isOpen { return .portPending(since: port.requestedAt) }
        guard let migration else {
            return refusal("is managed in this registry, so an NPAC file cannot change it; change it in the registry")
        }
        return refusalByInventory(present) ?? refusalByOrder(change, digest: digest, present, migration)
    }

    /// Returns a refusal if the NPAC row would override a state, lock or field that was imported from a carrier's own
    /// inventory.
    private func refusalByInventory(_ present: NumberRecord) -> Refusal? {
        let staysWithCarrier = !entry.isDeletion && present.ocn == claim.ocn
        guard Self.routedStates.contains(present.state), staysWithCarrier || present.state != .administrative else {
            return .state(present.state)
        }
        let locks =
            staysWithCarrier ? present.locks.intersection(.registryUpdate) : present.locks.subtracting(.legalHold)
        guard locks.isEmpty else { return .locked(locks) }
        guard entry.isDeletion else { return nil }
        var route = present.emptied(
            id: present.id,
            gusi: present.gusi,
            state: .assigned,
            ocn: present.ocn,
            at: present.createdAt
        )
        route.routingNumber = present.routingNumber
        route.portedFrom = present.portedFrom
        route.originalOCN = present.originalOCN
        let isNative = present.routingNumber == nil && present.ocn == claim.facts.blockHolder
        guard isNative || !differences(from: route, to: present).isEmpty else { return nil }
        return refusal("came from a carrier's inventory, so an NPAC file cannot delete it; release it in the registry")
    }

    /// Returns a refusal if the NPAC row is older than the row from which the record was last imported.
    private func refusalByOrder(
        _ change: NPACChange,
        digest: RequestDigest,
        _ present: NumberRecord,
        _ migration: RequestRing.Entry
    ) -> Refusal? {
        let isRepeated = present.requests.entries.contains { $0.request.digest == digest.value }
        if entry.isDeletion {
            // Compare activation times, because even the newest NPAC file can contain the deletion of a subscription
            // version that a later port has already replaced.
            if let since = entry.since { return since < present.createdAt ? outdated : nil }
            let isOtherCarrier = claim.ocn != nil && claim.ocn != present.ocn
            let precedesPort = fileTime.map { $0 < present.createdAt } ?? false
            return isRepeated || isOtherCarrier || precedesPort || isFileOlder(than: present) ? outdated : nil
        }
        let since = entry.since ?? .epoch
        if since > present.createdAt || isFileNewer(than: present) { return nil }
        if isFileOlder(than: present) { return outdated }
        // If the number was imported from a carrier's inventory without an LRN, let the NPAC row add the LRN, even if
        // the row has an earlier date.
        if present.ocn == claim.ocn, present.routingNumber == nil, !isRepeated { return nil }
        if since < present.createdAt { return outdated }
        // An NPAC modification does not change the activation time, so only the record's recent requests can show which
        // row is older.
        let modification = Self.digest(
            NPACChange(.modified),
            ocn: present.ocn,
            since: since,
            lrn: present.routingNumber
        )
        guard isRepeated || (change.reason == .new && migration.request.digest == modification.value) else {
            return nil
        }
        return refusal(
            "was modified by another NPAC file that seems newer; "
                + "if this file is the newer one, import it under its original name, which includes its date"
        )
    }

    private var outdated: Refusal { refusal("has newer data in the registry than in this row") }

    private func refusal(_ rule: String) -> Refusal {
        .invalid("number", claim.number.description, rule)
    }

    // MARK: - File dates

    private var fileTime: Timestamp? { source.flatMap(Timestamp.init(npacFileName:)) }

    /// Whether the NPAC file being imported is newer than the file that the record came from. If the record's file has
    /// no date, the time at which the record was written is used instead.
    private func isFileNewer(than present: NumberRecord) -> Bool {
        fileTime.map { $0 > present.fileTime ?? present.provenance.time } ?? false
    }

    private func isFileOlder(than present: NumberRecord) -> Bool {
        guard let fileTime, let other = present.fileTime else { return false }
        return fileTime < other
    }
}

extension NumberRecord {
    /// The date of the NPAC file that this version came from. The date is capped at the time of the import, because a
    /// file cannot be created after it was imported.
    fileprivate var fileTime: Timestamp? {
        provenance.source.flatMap(Timestamp.init(npacFileName:)).map { min($0, provenance.time) }
    }

    /// Returns the migration that last changed the record, or `nil` if the last change was made in this registry.
    ///
    /// Wrong passwords and PINs do not count as changes. If failed attempts counted as changes, anyone could block NPAC
    /// updates to a number by entering a wrong PIN.
    fileprivate func migration(version: UInt64) -> RequestRing.Entry? {
        guard let last = requests.entries.last(where: { !$0.isAttempt }), last.operation == .takeOverNumber else {
            return nil
        }
        let isLatest =
            provenance.operation == .takeOverNumber || last.version + provenance.trailingAttempts == version
        return isLatest ? last : nil
    }
}
