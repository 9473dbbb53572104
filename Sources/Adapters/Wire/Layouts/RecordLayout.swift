import Numbering

/// A record that `RecordCodec` can store.
package protocol WireRecord: RegistryRecord {
    static var layout: RecordLayout<Self> { get }
}

/// How a kind of record is stored. Fields 1 and 2 are always its provenance and its recent requests.
package struct RecordLayout<Record: RegistryRecord>: Sendable {
    /// The name in errors.
    let name: String
    /// The highest field number that this release knows.
    let lastField: UInt32
    let write: @Sendable (inout ProtobufWriter, Record) -> Void
    /// Throws a `WireError`.
    let read: @Sendable (inout ProtobufReader) throws -> Record
}

extension RecordLayout {
    /// A layout whose fields from 3 on are a `FieldTable`.
    init(_ name: String, _ blank: Record, _ fields: [Field<Record>]) {
        let table = FieldTable(blank, fields)
        self.init(name: name, lastField: fields.last?.number ?? 2) { writer, record in
            writer.write(record.provenance, record.requests)
            table.write(record, to: &writer)
        } read: { reader in
            var head = RecordHead()
            var record = try table.read(&reader) { if try !head.read($0, &$1) { try $1.skip($0) } }
            record.provenance = try head.resolvedProvenance()
            record.requests = try head.resolvedRequests()
            return record
        }
    }
}

// MARK: - Placeholders for required fields, which reading replaces

extension OCN {
    static let blank: OCN = placeholder(OCN("0000"))
}

extension RequestID {
    static let blank: RequestID = placeholder(RequestID("-"))
}

extension Provenance {
    static let blank = Provenance(
        time: .epoch,
        actor: "",
        role: .carrier,
        node: 0,
        operation: .logIn,
        requestID: .blank
    )
}

private func placeholder<Value>(_ value: Value?) -> Value {
    guard let value else { preconditionFailure("a placeholder must be a valid \(Value.self)") }
    return value
}
