import Numbering

/// How one value is stored in a protobuf field.
struct ValueCodec<Value>: Sendable {
    let tag: @Sendable (_ field: UInt32) -> ProtobufTag
    /// Whether protobuf leaves the value out of a field that is neither optional nor repeated.
    var isDefault: @Sendable (Value) -> Bool = { _ in false }
    /// Writes the value, even if it is the default.
    let write: @Sendable (inout ProtobufWriter, _ field: UInt32, Value) -> Void
    /// Throws a `WireError` that has the field's name.
    let read: @Sendable (inout ProtobufReader, _ name: String) throws -> Value

    /// A type that is stored as this one. A stored value is invalid if `parse` returns `nil`.
    func map<Other>(_ parse: @escaping @Sendable (Value) -> Other?, _ store: @escaping @Sendable (Other) -> Value)
        -> ValueCodec<Other>
    {
        ValueCodec<Other>(tag: tag, isDefault: { isDefault(store($0)) }, write: { write(&$0, $1, store($2)) }) {
            guard let value = parse(try read(&$0, $1)) else { throw WireError.invalid($1) }
            return value
        }
    }

    static func message(_ table: FieldTable<Value>) -> Self where Value: Sendable {
        Self(tag: ProtobufTag.bytes, write: { $0.message($1, $2, table) }, read: { try $0.message($1, table) })
    }

    /// A message with a handwritten codec.
    static func message(
        _ write: @escaping @Sendable (inout ProtobufWriter, Value) -> Void,
        _ read: @escaping @Sendable (inout ProtobufReader) throws -> Value
    ) -> Self {
        Self(
            tag: ProtobufTag.bytes,
            write: { writer, field, value in writer.message(field) { write(&$0, value) } },
            read: { reader, _ in try read(&reader) }
        )
    }

    /// An enumeration in which 0 means none.
    static func optionalCode<Code: WireCoded>() -> Self where Value == Code? {
        varint({ $0?.wireCode ?? 0 }, { try $0.optionalCode($1) })
    }

    private static func varint(
        _ store: @escaping @Sendable (Value) -> UInt64,
        _ read: @escaping @Sendable (inout ProtobufReader, String) throws -> Value
    ) -> Self {
        Self(
            tag: ProtobufTag.varint,
            isDefault: { store($0) == 0 },
            write: { $0.presentVarint($1, store($2)) },
            read: read
        )
    }

    private static func text(
        _ store: @escaping @Sendable (Value) -> String,
        _ read: @escaping @Sendable (inout ProtobufReader, String) throws -> Value
    ) -> Self {
        Self(
            tag: ProtobufTag.bytes,
            isDefault: { store($0).isEmpty },
            write: { $0.presentString($1, store($2)) },
            read: read
        )
    }
}

extension ValueCodec where Value: FixedWidthInteger & Sendable {
    static var number: Self { varint({ UInt64($0) }, { try $0.number($1) }) }

    /// A number that is clamped, not invalid, if it is out of range.
    static var clamped: Self { varint({ UInt64(clamping: $0) }, { reader, _ in Value(clamping: try reader.varint()) }) }
}

extension ValueCodec where Value: WireCoded {
    static var code: Self { varint(\.wireCode) { try $0.code($1) } }
}

extension ValueCodec where Value == Bool {
    static var flag: Self { varint({ $0 ? 1 : 0 }, { reader, _ in try reader.flag() }) }
}

extension ValueCodec where Value == Timestamp {
    static var time: Self { varint(\.millisecondsSinceEpoch) { try $0.time($1) } }
}

extension ValueCodec where Value == TelephoneNumber {
    static var telephoneNumber: Self { varint(\.value) { try $0.telephoneNumber($1) } }
}

extension ValueCodec where Value == String {
    static var string: Self { text(\.self) { reader, _ in try reader.string() } }
    static var nonEmptyString: Self { string.map({ $0.isEmpty ? nil : $0 }, \.self) }
}

extension ValueCodec where Value == MailAddress {
    static var mailAddress: Self { text(\.text) { try $0.mailAddress($1) } }
}

extension ValueCodec where Value == CustomerID {
    static var customerID: Self { text(\.description) { try $0.customerID($1) } }
}

extension ValueCodec where Value == OCN {
    static var ocn: Self {
        Self(tag: ProtobufTag.fixed32, write: { $0.presentFixed32($1, $2.packed) }, read: { try $0.ocn($1) })
    }
}

extension ValueCodec where Value == Identifier {
    static var identifier: Self {
        Self(tag: ProtobufTag.bytes, write: { $0.presentBytes($1, high: $2.high, low: $2.low) }) {
            try $0.identifier($1)
        }
    }
}

extension ValueCodec where Value == [UInt8] {
    static var bytes: Self {
        Self(tag: ProtobufTag.bytes, isDefault: \.isEmpty, write: { $0.presentBytes($1, $2) }) { reader, _ in
            try reader.byteArray()
        }
    }
}
