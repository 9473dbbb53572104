import Numbering
import Synchronization

/// The newest catalogs that this node has seen.
final class FieldCatalogs: Sendable {
    private let catalogs = Mutex<[OCN?: Versioned<FieldCatalog>]>([:])

    subscript(ocn: OCN?) -> [CustomField] { catalogs.withLock { $0[ocn]?.record.fields ?? [] } }

    var carriersFields: [CustomField] {
        catalogs.withLock { $0.filter { $0.key != nil }.flatMap(\.value.record.fields) }
    }

    func note(_ record: FieldCatalog, _ version: UInt64) {
        catalogs.withLock { _ = $0[record.ocn].keep(record, version) }
    }
}

extension FieldCatalog: PreviewedRecord {
    var previewName: String { "custom fields" }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        [
            RecordFact(name: "fields", items: fields.active.map(\.name)),
            RecordFact(name: "choices", items: fields.flatMap { field in field.choices.map { "\(field.name)=\($0)" } }),
        ]
    }
}
