import Numbering

extension FieldCatalog: WireRecord {
    package static let layout = RecordLayout<Self>(name: "field catalog", lastField: 4) { writer, record in
        writer.write(record.provenance, record.requests)
        writer.ocn(3, record.ocn)
        for field in record.fields {
            writer.message(4) {
                $0.write(CustomValue(name: field.name, text: field.help, handling: field.handling))
                $0.string(5, field.kind.rawValue)
                for choice in field.choices { $0.presentString(6, choice) }
                $0.flag(7, field.isRemoved)
            }
        }
    } read: {
        try $0.fieldCatalog()
    }
}

extension ProtobufWriter {
    mutating func write(_ value: CustomValue) {
        string(1, value.name)
        string(2, value.handling.privacy.rawValue)
        flag(3, value.handling.survivesPort)
        string(4, value.text)
    }
}

extension ProtobufReader {
    mutating func customValue() throws(WireError) -> CustomValue {
        let parts = try customField()
        return CustomValue(name: parts.name, text: parts.help, handling: parts.handling)
    }

    fileprivate mutating func fieldCatalog() throws(WireError) -> FieldCatalog {
        var (head, owner, fields) = (RecordHead(), OCN?.none, [CustomField]())
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .fixed32(3): owner = try ocn("ocn")
            case .bytes(4): fields.append(try customField())
            default: try skip(tag)
            }
        }
        return FieldCatalog(
            ocn: owner,
            fields: fields,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
    }

    /// Reads a definition, whose first four fields are laid out as those of a value.
    private mutating func customField() throws(WireError) -> CustomField {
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
