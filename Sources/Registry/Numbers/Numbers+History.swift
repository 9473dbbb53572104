import Numbering
import Paxos
import Replication
import Wire

extension Numbers {
    /// How many versions are read to find where a subscriber's or customer's tenure began.
    private static let ownersDepth: UInt64 = 10_000

    /// Returns the versions of a number's record that the caller can see.
    ///
    /// The hash chain is recomputed from the contents. Subscribers and customers see only the versions of their
    /// own tenure.
    package func history(
        of number: TelephoneNumber,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        let key = RegisterKeys.key(number)
        let limit: [ClosedRange<UInt64>]? = try await readableVersions(of: number, caller)
        guard records.registers.local(key) != nil else { throw .rejected(.notAssigned) }
        guard let part = await records.part(of: key, window, as: NumberRecord.self) else {
            return RecordHistory(entries: [], flaw: nil, next: nil, asOf: records.now)
        }
        var entries: [HistoryEntry] = []
        var versions: [NumberRecord] = []
        let shown = await view(of: key, for: caller)
        func visible(_ record: NumberRecord, _ version: UInt64) -> NumberRecord? {
            limit?.contains { $0.contains(version) } ?? true ? shown(record, version) : nil
        }
        var previous = part.base.flatMap { base in base.record.flatMap { visible($0, base.version.number) } }
        for case (let version, let stored?) in part.entries {
            let record = visible(stored, version.number)
            if let record {
                entries.append(entry(version, record, after: previous, caller: caller))
                versions.append(record)
            }
            previous = record
        }
        let initiators = await Initiators(records: records).find(for: versions, reader: caller)
        for (index, initiator) in initiators.enumerated() {
            entries[index].initiator = initiator
            // An erasure removes a customer's users from a number's history, and the order must not bring them back.
            if initiator?.role == .customer, !entries[index].erasure.removed.isEmpty {
                entries[index].initiator?.actor = Role.customer.words
            }
        }
        return RecordHistory(entries: entries, flaw: part.flaw, next: part.next, asOf: records.now)
    }

    /// Returns the version in which the caller lost a number, without its values, which are the next carrier's business.
    func portOut(_ key: RegisterKey, version number: UInt64, for caller: Caller) async -> LogEntry? {
        guard RegisterKeys.kind(of: key) == .number, let version = await records.registers.version(number, of: key),
            let record = NumberRecord(content: version.content), let losing = record.losingCarrier,
            records.mayReadHistory(of: .init(ocn: losing), caller)
        else { return nil }
        var entry: HistoryEntry = entry(version, record, after: record, caller: caller)
        entry.initiator = await Initiators(records: records).find(for: [record], reader: caller)[0]
        return LogEntry(subject: .number(record.number), change: entry)
    }

    /// Whether a number has a history that the caller may read.
    package func hasHistory(_ number: TelephoneNumber, for caller: Caller) async -> Bool {
        guard records.registers.local(RegisterKeys.key(number)) != nil else { return false }
        return await Answer.of { try await readableVersions(of: number, caller) }.failure == nil
    }

    /// Returns `nil` if the caller may read the whole history. A carrier that has lost the number by a port keeps its own versions.
    private func readableVersions(of number: TelephoneNumber, _ caller: Caller) async throws(RequestFailure)
        -> [ClosedRange<UInt64>]?
    {
        do throws(RequestFailure) {
            try await checkHistoryAccess(to: number, caller)
            return nil
        } catch {
            guard error.refusal != nil, let ocn = caller.carrier, records.mayReadHistory(of: .init(ocn: ocn), caller)
            else { throw error }
            let tenures = await Tenures.read(RegisterKeys.key(number), in: records, depth: Self.ownersDepth)
            let versions: [ClosedRange<UInt64>] = tenures.versions(beforePortsFrom: ocn)
            guard !versions.isEmpty else { throw error }
            return versions
        }
    }

    /// Checks that the caller may read a number's history. An available number has no holder, so its last holder keeps
    /// that right until somebody takes the number.
    func checkHistoryAccess(to number: TelephoneNumber, _ caller: Caller) async throws(RequestFailure) {
        func denial(_ entry: Versioned<NumberRecord>?) -> Refusal? {
            records.denial(of: .readHistory, caller: caller, resource: entry?.record.resource ?? .init(number: number))
        }
        let key = RegisterKeys.key(number)
        var entry = records.local(key, as: NumberRecord.self)
        guard denial(entry) != nil || caller.enforcedBoundary != nil else { return }
        // Erasures and migrated deletions can follow the version that made the number available.
        while let later = entry, later.record.state == .available, later.version > 1 {
            entry = try await version(later.version - 1, of: key)
        }
        try refuse(denial(entry))
    }

    /// Returns a function that gives a version as a caller with access to the number's history may see it, or `nil` if
    /// the version belongs to another owner.
    func view(of key: RegisterKey, for caller: Caller) async -> (NumberRecord, UInt64) -> NumberRecord? {
        guard caller.role.isServed else { return { record, _ in record } }
        let tenures = await Tenures.read(key, in: records, depth: Self.ownersDepth)
        return { tenures.version($0, $1, shownTo: caller) }
    }

    private func entry(
        _ version: Version,
        _ record: NumberRecord,
        after previous: NumberRecord?,
        caller: Caller
    ) -> HistoryEntry {
        let author: Provenance = records.visibleAuthor(of: record, to: caller)
        return HistoryEntry(
            version: version.number,
            provenance: author,
            changes: TableChange.between(previous, record, for: caller),
            hash: version.hash,
            base: version.base,
            erasure: HistoryErasure(version),
            actorName: records.name(ofActor: author.actor, for: caller),
            portOutcome: PortOutcome(of: record)
        )
    }
}

extension NumberRecord {
    /// The operations whose versions can complete a port.
    static let portingOperations: [Operation?] = [.requestPort, .approvePort, .completePort, .handOverNumber]

    /// The carrier that lost the number in this very version, if any.
    var losingCarrier: OCN? {
        port?.state == .completed && Self.portingOperations.contains(provenance.operation) ? portedFrom : nil
    }
}

extension TableChange {
    /// Returns what a caller may see of the changes between two versions of a number.
    static func between(_ previous: NumberRecord?, _ record: NumberRecord, for caller: Caller) -> [TableChange] {
        // A value that has just become readable here must not look as if it was set.
        if record.provenance.isResealed, previous != nil { return [] }
        // A value that this node can't read must not look as if it was cleared.
        let sealed = record.sealedFields(for: caller)
        // A hold that is hidden in only one of the versions would look as if it was placed or lifted.
        let all: [FieldChange] =
            record.showsHold(to: caller)
            ? differences(from: previous, to: record) : differences(from: previous?.withoutHold, to: record.withoutHold)
        let changes = all.compactMap { change -> TableChange? in
            guard change.field.access != .secret else {
                return TableChange(field: change.field.name, old: nil, new: change.new)
            }
            // A previous holder's data may be hidden from the current holder, and the current holder's data may be
            // hidden from a previous holder.
            let showsOld = previous.map { $0.shows(change.field.property, to: caller, isPast: true) } ?? false
            let showsNew = record.shows(change.field.property, to: caller, isPast: true)
            let old = showsOld ? change.old : nil
            let new = showsNew ? change.new : nil
            // If the caller may see neither the old nor the new value, omit the change, so that the history does not
            // reveal that the field was set.
            return old == nil && new == nil ? nil : TableChange(field: change.field.name, old: old, new: new)
        }
        // A value that only came into view, or went out of it, has not changed.
        return changes.filter { !sealed.contains($0.field) }
            + TableChange.custom(from: previous, to: record, for: caller).filter { change in
                !sealed.contains(change.field)
                    && previous?.custom.first { $0.key == change.field }
                        != record.custom.first { $0.key == change.field }
            }
    }
}
