import Numbering
import Synchronization
import Wire

/// The newest catalogs that this node has seen.
final class FieldCatalogs: Sendable {
    private let catalogs = Mutex<[OCN?: Versioned<FieldCatalog>]>([:])

    subscript(ocn: OCN?) -> [CustomField] { catalogs.withLock { $0[ocn]?.record.fields ?? [] } }

    var carriersFields: [CustomField] {
        catalogs.withLock { $0.filter { $0.key != nil }.flatMap(\.value.record.fields) }
    }

    func note(_ record: FieldCatalog?, _ version: UInt64) {
        guard let record else { return }
        catalogs.withLock {
            if $0[record.ocn]?.version ?? 0 < version { $0[record.ocn] = Versioned(record, version: version) }
        }
    }
}

extension FieldCatalog: StoredRecord, PreviewedRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeFieldCatalog(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.fields.note(self, version) }

    var previewName: String { "custom fields" }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        [
            RecordFact(name: "fields", items: fields.active.map(\.name)),
            RecordFact(name: "choices", items: fields.flatMap { field in field.choices.map { "\(field.name)=\($0)" } }),
        ]
    }
}
