import Numbering

/// Encodes and decodes records as the content of versions, in the layout of `proto/records.proto`.
///
/// Each record has exactly one encoding. A number's record with few fields set takes less than 100 bytes.
///
/// When an older node changes a record, it preserves the fields that a newer node wrote. To preserve those newer
/// fields, `encode` must be given the record's encoded content from before the change. Top-level fields whose numbers
/// are higher than all known ones are copied unchanged. Unknown fields in nested messages, such as a certificate or a
/// contact, are not copied, so add new fields at the top level. An unknown enumeration value is rejected, so upgrade
/// all nodes before using a new enumeration value.
public enum RecordCodec {
    /// The maximum size of a record in bytes, which is the limit for a version's content.
    public static let byteLimit = PeerBatchCodec.contentByteLimit

    /// Encodes a record as the next version's content. `base` is the content that the change started from, if any.
    package static func encode<Record: WireRecord>(_ record: Record, over base: [UInt8]? = nil) -> [UInt8] {
        let layout = Record.layout
        var writer = ProtobufWriter(capacity: 256)
        layout.write(&writer, record)
        if let base { writer.fields(ProtobufReader.fields(of: base) { $0 > layout.lastField }) }
        return writer.bytes
    }

    /// Decodes only a number's stored state and the time at which that state ends.
    public static func decodeStanding(
        _ bytes: [UInt8]
    ) throws(WireError) -> (state: NumberState, until: Timestamp?) {
        try decode(bytes, "number") { try $0.numberStanding() }
    }

    static func decode<Record>(
        _ bytes: [UInt8],
        _ name: String,
        _ read: (inout ProtobufReader) throws -> Record
    ) throws(WireError) -> Record {
        guard bytes.count <= byteLimit else {
            throw .tooLarge(name + ".bytes", count: bytes.count, limit: byteLimit)
        }
        return try bytes.span.bytes.withUnsafeBytes { (source) throws(WireError) in
            var reader = ProtobufReader(source)
            do {
                return try read(&reader)
            } catch {
                throw (error as? WireError ?? .malformed).inside(name)
            }
        }
    }
}

extension WireRecord {
    package init(decoding bytes: [UInt8]) throws(WireError) {
        let layout = Self.layout
        self = try RecordCodec.decode(bytes, layout.name, layout.read)
    }
}
