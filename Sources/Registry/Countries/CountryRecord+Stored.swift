import Numbering
import Wire

extension CountryRecord: AuditedRecord, PreviewedRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeCountry(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.policy.note(self, version) }

    var auditedFields: [(name: String, value: String?)] {
        NumberingPlan.keys.map { ($0, plan.document[$0]?.description) }
    }

    var previewName: String { "numbering plan of \(plan.country)" }
}
