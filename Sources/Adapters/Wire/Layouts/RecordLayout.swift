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

/// A record together with the fields that don't match its properties one to one.
protocol StoredForm<Record>: Sendable {
    associatedtype Record: RegistryRecord

    init(_ record: Record)
    /// The record with those fields put back into it.
    func assembled() throws(WireError) -> Record
}

extension RecordLayout {
    /// A layout whose fields from 3 on are a `FieldTable`.
    init(_ name: String, _ blank: Record, _ fields: [Field<Record>]) {
        self.init(name, FieldTable(blank, fields), store: { $0 }, assemble: { $0 })
    }

    init<Stored: StoredForm<Record>>(_ name: String, stored table: FieldTable<Stored>) {
        self.init(name, table, store: { Stored($0) }, assemble: { try $0.assembled() })
    }

    private init<Stored>(
        _ name: String,
        _ table: FieldTable<Stored>,
        store: @escaping @Sendable (Record) -> Stored,
        assemble: @escaping @Sendable (Stored) throws -> Record
    ) {
        self.init(name: name, lastField: table.fields.last?.number ?? 2) { writer, record in
            writer.write(record.provenance, record.requests)
            table.write(store(record), to: &writer)
        } read: { reader in
            var head = RecordHead()
            var record = try assemble(table.read(&reader) { if try !head.read($0, &$1) { try $1.skip($0) } })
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
