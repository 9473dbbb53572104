/// The fields of a protobuf message, which both read and write it.
///
/// A table costs a key path and a closure per field, so numbers, blocks and peer messages have handwritten codecs. So do
/// records whose properties are mostly constants.
struct FieldTable<Message: Sendable>: Sendable {
    /// What reading starts from. It must have protobuf's default in each property that is not required.
    let blank: Message
    let fields: [Field<Message>]
    private let numbers: [UInt32]
    /// One bit for each required field, by its place in `fields`.
    private let required: UInt64

    init(_ blank: Message, _ fields: [Field<Message>]) {
        self.blank = blank
        self.fields = fields
        numbers = fields.map(\.number)
        required = fields.indices.reduce(0) { $0 | (fields[$1].isRequired ? 1 << $1 : 0) }
        precondition(numbers == numbers.sorted() && numbers.count <= 64, "a table has up to 64 fields, in order")
    }

    func write(_ message: Message, to writer: inout ProtobufWriter) {
        for field in fields { field.write(&writer, message) }
    }

    /// Reads to the end. `other` must read or skip each field that the table lacks.
    func read(
        _ reader: inout ProtobufReader,
        other: (ProtobufTag, inout ProtobufReader) throws -> Void = { try $1.skip($0) }
    ) throws(WireError) -> Message {
        var (message, missing) = (blank, required)
        do {
            while let tag = try reader.tag() {
                if let place = numbers.firstIndex(of: tag.field), try fields[place].read(&reader, tag, &message) {
                    missing &= ~(1 << place)
                } else {
                    try other(tag, &reader)
                }
            }
        } catch {
            throw error as? WireError ?? .malformed
        }
        guard missing == 0 else { throw .missing(fields[missing.trailingZeroBitCount].name) }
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
