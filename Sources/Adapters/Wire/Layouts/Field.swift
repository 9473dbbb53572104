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
    init<Value>(_ number: UInt32, _ name: String, _ property: Property<Value>, _ type: FieldType<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property] = $1 }) { writer, message in
            let value = message[keyPath: property]
            if !type.isDefault(value) { type.write(&writer, number, value) }
        }
    }

    init<Value>(_ number: UInt32, _ name: String, required property: Property<Value>, _ type: FieldType<Value>) {
        self.init(number, name, property, type)
        isRequired = true
    }

    init<Value>(_ number: UInt32, _ name: String, optional property: Property<Value?>, _ type: FieldType<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property] = $1 }) { writer, message in
            if let value = message[keyPath: property] { type.write(&writer, number, value) }
        }
    }

    init<Value>(_ number: UInt32, _ name: String, repeated property: Property<[Value]>, _ type: FieldType<Value>) {
        self.init(number, name, type, store: { $0[keyPath: property].append($1) }) { writer, message in
            for value in message[keyPath: property] { type.write(&writer, number, value) }
        }
    }

    /// Codes are written as a packed array, but protobuf also allows the unpacked encoding. Each must be below 128.
    init<Code: WireCoded>(_ number: UInt32, _ name: String, packed property: Property<[Code]>) {
        self.init(number: number, name: name) { writer, message in
            writer.bytes(number, message[keyPath: property].map { UInt8($0.wireCode) })
        } read: { reader, tag, message in
            switch tag {
            case .varint(number): message[keyPath: property].append(try reader.code(name))
            case .bytes(number):
                var codes = try reader.message()
                while codes.position < codes.byteCount { message[keyPath: property].append(try codes.code(name)) }
            default: return false
            }
            return true
        }
    }

    /// One `Setting` message for each entry.
    init(_ number: UInt32, _ name: String, settings property: Property<[String: String]>) {
        self.init(number: number, name: name) { writer, message in
            writer.settings(number, message[keyPath: property])
        } read: { reader, tag, message in
            guard tag == .bytes(number) else { return false }
            try reader.setting(into: &message[keyPath: property])
            return true
        }
    }

    private init<Value>(
        _ number: UInt32,
        _ name: String,
        _ type: FieldType<Value>,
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
