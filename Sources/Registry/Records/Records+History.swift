import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Returns the history of a reference data record or a block.
    func history<Record: AuditedRecord>(
        _ reading: TableReading<Record>,
        _ window: HistoryWindow,
        _ caller: Caller
    ) async throws(RequestFailure) -> TableHistory {
        let present = local(reading.key, as: Record.self)?.record
        try authorize(reading.operation, caller: caller, resource: reading.resource(present))
        guard registers.local(reading.key) != nil else { throw .rejected(.notFound) }
        guard let part = await part(of: reading.key, window, as: Record.self) else {
            return TableHistory(entries: [], flaw: nil, next: nil, asOf: now)
        }
        var entries: [HistoryEntry<TableChange>] = []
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
            let shown = visible(record.provenance, to: caller, actingOn: [reading.resource(stored).ocn])
            entries.append(
                HistoryEntry(
                    version: version.number,
                    provenance: isByOwner ? record.provenance : shown,
                    changes: Self.changes(from: previous, to: record),
                    hash: version.hash,
                    base: version.base,
                    erasure: HistoryErasure(version)
                )
            )
            previous = record
        }
        return TableHistory(entries: entries, flaw: part.flaw, next: part.next, asOf: now)
    }

    static func changes(from old: (any AuditedRecord)?, to new: any AuditedRecord) -> [TableChange] {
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
                return hash == secret.hash ? nil : TableChange(field: secret.name, old: nil, new: "changed")
            }
    }

    /// The number of versions that are loaded into memory at once.
    private static let versionPage: UInt64 = 240

    /// Visits a record's readable versions from `start` to `last`, oldest first, a page at a time.
    func forEachVersion<Record: StoredRecord>(
        of key: RegisterKey,
        _ current: Version,
        from start: UInt64 = 1,
        through last: UInt64,
        _ body: (Record, UInt64) -> Void
    ) async {
        let end = min(last, current.number - 1)
        for first in stride(from: start, through: end, by: Int(Self.versionPage)) {
            for version in await registers.history(key, first...min(end, first + Self.versionPage - 1)) {
                if let record = Record(content: version.content) { body(record, version.number) }
            }
        }
        if last >= current.number, let record = Record(content: current.content) { body(record, current.number) }
    }
}

/// Describes which record's history to read, and the permission that reading it requires.
struct TableReading<Record: AuditedRecord> {
    let key: RegisterKey
    let operation: Numbering.Operation
    /// Returns the resource that the caller needs access to, given the current record.
    let resource: (Record?) -> AuthorizationTable.Resource

    init(
        _ key: RegisterKey,
        _ operation: Numbering.Operation,
        _ resource: @escaping (Record?) -> AuthorizationTable.Resource
    ) {
        self.key = key
        self.operation = operation
        self.resource = resource
    }
}
