/// One field of a protobuf message: its number and name in `proto/records.proto`, and the property that it stores.
struct Field<Message>: Sendable {
    typealias Property<Value> = any WritableKeyPath<Message, Value> & Sendable

    let number: UInt32
    let name: String
    var isRequired: Bool = false
    let write: @Sendable (inout ProtobufWriter, Message) -> Void
    /// Returns `false` without reading if the tag has another wire type, which makes it an unknown field's.
    let read: @Sendable (inout ProtobufReader, ProtobufTag, inout Message) throws -> Bool
}

extension Field {
    /// A field that is left out if it has protobuf's default value.
    init<Value>(_ number: UInt32, _ name: String, _ property: Property<Value>, _ type: ValueCodec<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property] = $1 }) { writer, message in
            let value = message[keyPath: property]
            if !type.isDefault(value) { type.write(&writer, number, value) }
        }
    }

    init<Value>(_ number: UInt32, _ name: String, required property: Property<Value>, _ type: ValueCodec<Value>) {
        self.init(number, name, property, type)
        isRequired = true
    }

    init<Value>(_ number: UInt32, _ name: String, optional property: Property<Value?>, _ type: ValueCodec<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property] = $1 }) { writer, message in
            if let value = message[keyPath: property] { type.write(&writer, number, value) }
        }
    }

    init<Value>(_ number: UInt32, _ name: String, repeated property: Property<[Value]>, _ type: ValueCodec<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property].append($1) }) { writer, message in
            for value in message[keyPath: property] { type.write(&writer, number, value) }
        }
    }

    /// An optional property in a field that is not optional, so that an empty value is left out, like `nil`.
    init<Value>(_ number: UInt32, _ name: String, unlessEmpty property: Property<Value?>, _ type: ValueCodec<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property] = $1 }) { writer, message in
            if let value = message[keyPath: property], !type.isDefault(value) { type.write(&writer, number, value) }
        }
    }

    init<Code: WireCoded>(_ number: UInt32, _ name: String, packed property: Property<[Code]>) {
        self.init(number, name, packed: property, ValueCodec<Code>.code) { UInt16($0.wireCode) }
    }

    init(_ number: UInt32, _ name: String, packed property: Property<[UInt16]>) {
        self.init(number, name, packed: property, ValueCodec<UInt16>.number) { $0 }
    }

    /// One message for each entry, sorted by name so that a record has only one encoding.
    init<Value>(
        _ number: UInt32,
        _ name: String,
        entries property: Property<[String: Value]>,
        _ table: FieldTable<NamedValue<Value>>
    ) {
        self.init(number, name, .message(table), store: { $0[keyPath: property][$1.name] = $1.value }) {
            for (name, value) in $1[keyPath: property].sorted(by: { $0.key < $1.key }) {
                $0.message(number, NamedValue(name: name, value: value), table)
            }
        }
    }

    /// The values are written as a packed array, but protobuf also allows the unpacked encoding.
    private init<Value>(
        _ number: UInt32,
        _ name: String,
        packed property: Property<[Value]>,
        _ type: ValueCodec<Value>,
        store: @escaping @Sendable (Value) -> UInt16
    ) {
        self.init(number: number, name: name) { writer, message in
            writer.packed(number, message[keyPath: property].map(store))
        } read: { reader, tag, message in
            switch tag {
            case .varint(number): message[keyPath: property].append(try type.read(&reader, name))
            case .bytes(number):
                var values = try reader.message()
                while values.position < values.byteCount {
                    message[keyPath: property].append(try type.read(&values, name))
                }
            default: return false
            }
            return true
        }
    }

    private init<Value>(
        _ number: UInt32,
        _ name: String,
        _ type: ValueCodec<Value>,
        store: @escaping @Sendable (inout Message, Value) -> Void,
        write: @escaping @Sendable (inout ProtobufWriter, Message) -> Void
    ) {
        self.init(number: number, name: name, write: write) { reader, tag, message in
            guard tag == type.tag(number) else { return false }
            store(&message, try type.read(&reader, name))
            return true
        }
    }
}

/// A message of a name and a value, such as a dictionary's entry.
struct NamedValue<Value: Sendable>: Sendable {
    var name: String = ""
    var value: Value
}
