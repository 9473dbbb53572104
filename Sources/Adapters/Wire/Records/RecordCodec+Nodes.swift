import Numbering

extension ProtobufWriter {
    /// Writes one `Setting` message for each entry, sorted by name so that a record has only one encoding.
    mutating func settings(_ field: UInt32, _ settings: [String: String]) {
        for (name, value) in settings.sorted(by: { $0.key < $1.key }) {
            message(field) {
                $0.string(1, name)
                $0.string(2, value)
            }
        }
    }
}

extension ProtobufReader {
    /// Reads one `Setting` message.
    mutating func setting(into settings: inout [String: String]) throws(WireError) {
        var reader = try message()
        var (name, value) = ("", "")
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): name = try reader.string()
            case .bytes(2): value = try reader.string()
            default: try reader.skip(tag)
            }
        }
        settings[name] = value
    }

    fileprivate mutating func nodeRecord() throws(WireError) -> NodeRecord {
        var record = NodeRecord(node: 0, store: 0, program: NodeProgram(level: .first))
        var file = NodeFile()
        var hasFile = false
        while let tag = try tag() {
            switch tag {
            case .varint(1): record.node = UInt16(clamping: try varint())
            case .varint(2): record.store = try varint()
            case .bytes(3): record.program.version = try string()
            case .varint(4): record.program.level = FeatureLevel(Int(clamping: try varint()))
            case .varint(5): hasFile = try flag()
            case .bytes(6): try setting(into: &file.policy)
            case .bytes(7): try setting(into: &file.settings)
            case .bytes(8): file.publicKey = try string()
            case .bytes(9): file.companyKeys.append(try companyKey())
            case .bytes(10): file.lostKeys.append(try string())
            default: try skip(tag)
            }
        }
        guard record.node > 0 else { throw .missing("node") }
        if hasFile { record.file = file }
        return record
    }
}

extension RecordCodec {
    // MARK: - Nodes

    /// Encodes the record. A node's record is always replaced as a whole.
    public static func encode(_ record: NodeRecord) -> [UInt8] {
        var writer = ProtobufWriter(capacity: 512)
        writer.varint(1, UInt64(record.node))
        writer.varint(2, record.store)
        writer.optionalString(3, record.program.version)
        writer.varint(4, UInt64(clamping: record.program.level.rawValue))
        writer.flag(5, record.file != nil)
        writer.settings(6, record.file?.policy ?? [:])
        writer.settings(7, record.file?.settings ?? [:])
        writer.optionalString(8, record.file?.publicKey)
        for key in record.file?.companyKeys ?? [] { writer.bytes(9, key.bytes) }
        for name in record.file?.lostKeys ?? [] { writer.string(10, name) }
        return writer.bytes
    }

    public static func decodeNode(_ bytes: [UInt8]) throws(WireError) -> NodeRecord {
        try decode(bytes, "node") { (reader) throws(WireError) in try reader.nodeRecord() }
    }
}
