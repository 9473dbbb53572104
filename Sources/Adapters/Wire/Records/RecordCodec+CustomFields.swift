import Numbering

extension FieldCatalog: WireRecord {
    package static let layout = RecordLayout<Self>(
        "field catalog",
        Self(ocn: nil, fields: [], provenance: .blank, requests: RequestRing()),
        [
            Field(3, "ocn", optional: \.ocn, .ocn),
            Field(4, "fields", repeated: \.fields, .message({ $0.write($1) }, { try $0.customField() })),
        ]
    )
}

extension ProtobufWriter {
    mutating func write(_ value: CustomValue) {
        string(1, value.name)
        string(2, value.handling.privacy.rawValue)
        flag(3, value.handling.survivesPort)
        string(4, value.text)
    }

    fileprivate mutating func write(_ field: CustomField) {
        write(CustomValue(name: field.name, text: field.help, handling: field.handling))
        string(5, field.kind.rawValue)
        for choice in field.choices { presentString(6, choice) }
        flag(7, field.isRemoved)
    }
}

extension ProtobufReader {
    mutating func customValue() throws(WireError) -> CustomValue {
        let parts = try customField()
        return CustomValue(name: parts.name, text: parts.help, handling: parts.handling)
    }

    /// Reads a definition, whose first four fields are laid out as those of a value.
    fileprivate mutating func customField() throws(WireError) -> CustomField {
        var reader = try message()
        var (name, privacy, survivesPort, text) = ("", FieldPrivacy?.none, false, "")
        var (kind, choices, isRemoved) = (Optional(CustomField.Kind.text), [String](), false)
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): name = try reader.string()
            case .bytes(2): privacy = FieldPrivacy(rawValue: try reader.string())
            case .varint(3): survivesPort = try reader.flag()
            case .bytes(4): text = try reader.string()
            case .bytes(5): kind = CustomField.Kind(rawValue: try reader.string())
            case .bytes(6): choices.append(try reader.string())
            case .varint(7): isRemoved = try reader.flag()
            default: try reader.skip(tag)
            }
        }
        guard let privacy, let kind else { throw .invalid("custom") }
        var field = CustomField(
            name: name,
            kind: kind,
            choices: choices,
            handling: FieldHandling(privacy, survivesPort: survivesPort),
            help: text
        )
        field.isRemoved = isRemoved
        return field
    }
}
