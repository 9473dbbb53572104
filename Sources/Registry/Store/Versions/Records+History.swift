import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Returns the history of a reference data record or a block. The caller needs `operation` on the `resource` of the
    /// current record.
    func history<Record: AuditedRecord>(
        at key: RegisterKey,
        _ window: HistoryWindow,
        _ caller: Caller,
        as operation: Numbering.Operation = .readHistory,
        resource: (Record?) -> AuthorizationTable.Resource
    ) async throws(RequestFailure) -> RecordHistory {
        let present = local(key, as: Record.self)?.record
        try authorize(operation, caller: caller, resource: resource(present))
        guard registers.local(key) != nil else { throw .rejected(.notFound) }
        guard let part = await part(of: key, window, as: Record.self) else {
            return RecordHistory(entries: [], flaw: nil, next: nil, asOf: now)
        }
        var entries: [HistoryEntry] = []
        // An account can move to another carrier. The new carrier must not see the versions from the account's time
        // with the previous carrier.
        var previous = part.base?.record.flatMap { $0.isReadable(by: caller) ? $0.visible(to: caller) : nil }
        for case (let version, let stored?) in part.entries {
            guard stored.isReadable(by: caller) else {
                previous = nil
                continue
            }
            let record = stored.visible(to: caller)
            // If the account's own user made the change, show the author, because the reader already knows the
            // account's email address.
            let isByOwner = (record as? AccountRecord)?.mail.text == record.provenance.actor
            let shown = visible(record.provenance, to: caller, actingOn: [resource(stored).ocn])
            entries.append(
                HistoryEntry(
                    version: version.number,
                    provenance: isByOwner ? record.provenance : shown,
                    changes: Self.changes(from: previous, to: record),
                    hash: version.hash,
                    base: version.base,
                    erasure: HistoryErasure(version),
                    actorName: name(ofActor: shown.actor, for: caller)
                )
            )
            previous = record
        }
        return RecordHistory(entries: entries, flaw: part.flaw, next: part.next, asOf: now)
    }

    static func changes(from old: (any AuditedRecord)?, to new: any AuditedRecord) -> [TableChange] {
        if new.provenance.isResealed, old != nil { return [] }
        let (before, after) = (old?.auditedFields ?? [], new.auditedFields)
        let gone = before.filter { field in !after.contains { $0.name == field.name } }
        let changes = (after + gone.map { (name: $0.name, value: nil) }).compactMap { field in
            let value = before.first { $0.name == field.name }?.value
            return value == field.value ? nil : TableChange(field: field.name, old: value, new: field.value)
        }
        let secrets = old?.auditedSecrets.map(\.hash) ?? []
        return changes
            + new.auditedSecrets.enumerated().compactMap { index, secret in
                let hash = index < secrets.count ? secrets[index] : nil
                let isChanged: Bool = new.provenance.changes(
                    secret: hash,
                    to: secret.hash,
                    isPassword: secret.name == "password"
                )
                return isChanged ? TableChange(field: secret.name, old: nil, new: "changed") : nil
            }
    }

    /// The number of versions that are loaded into memory at once.
    private static let versionPage: UInt64 = 240

    /// Splits the versions up to but not including `end` into ranges that one read can return.
    static func versionPages(from start: UInt64, to end: UInt64) -> [ClosedRange<UInt64>] {
        stride(from: start, to: end, by: Int(versionPage)).map { $0...min(end, $0 + versionPage) - 1 }
    }

    /// Visits a record's readable versions from `start` to `last`, oldest first, a page at a time.
    func forEachVersion<Record: StoredRecord>(
        of key: RegisterKey,
        _ current: Version,
        from start: UInt64 = 1,
        through last: UInt64,
        _ body: (Record, UInt64) -> Void
    ) async {
        let end = min(last, current.number - 1)
        for numbers in Self.versionPages(from: start, to: end + 1) {
            for version in await registers.history(key, numbers) {
                if let record = Record(content: version.content) { body(record, version.number) }
            }
        }
        if last >= current.number, let record = Record(content: current.content) { body(record, current.number) }
    }
}
