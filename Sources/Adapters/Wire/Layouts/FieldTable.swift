/// The fields of a protobuf message, which both read and write it.
///
/// A table costs a key path and a closure per field, so numbers, blocks and peer messages have handwritten codecs. So do
/// records whose properties are mostly constants.
struct FieldTable<Message: Sendable>: Sendable {
    /// What reading starts from. It must have protobuf's default in each property that is not required.
    let blank: Message
    let fields: [Field<Message>]

    init(_ blank: Message, _ fields: [Field<Message>]) {
        precondition(zip(fields, fields.dropFirst()).allSatisfy { $0.number < $1.number }, "fields must ascend")
        self.blank = blank
        self.fields = fields
    }

    func write(_ message: Message, to writer: inout ProtobufWriter) {
        for field in fields { field.write(&writer, message) }
    }

    /// Reads to the end. `other` must read or skip each field that the table lacks.
    func read(
        _ reader: inout ProtobufReader,
        other: (ProtobufTag, inout ProtobufReader) throws -> Void = { try $1.skip($0) }
    ) throws(WireError) -> Message {
        var (message, missing) = (blank, fields.filter(\.isRequired))
        do {
            while let tag = try reader.tag() {
                if try fields.first(where: { $0.number == tag.field })?.read(&reader, tag, &message) == true {
                    missing.removeAll { $0.number == tag.field }
                } else {
                    try other(tag, &reader)
                }
            }
        } catch {
            throw error as? WireError ?? .malformed
        }
        if let field = missing.first { throw .missing(field.name) }
        return message
    }
}

extension ProtobufWriter {
    mutating func message<Message>(_ field: UInt32, _ value: Message, _ table: FieldTable<Message>) {
        message(field) { table.write(value, to: &$0) }
    }
}

extension ProtobufReader {
    mutating func message<Message>(_ name: String, _ table: FieldTable<Message>) throws(WireError) -> Message {
        var reader = try message()
        do { return try table.read(&reader) } catch { throw error.inside(name) }
    }
}
