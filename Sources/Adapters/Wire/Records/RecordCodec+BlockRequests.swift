import Numbering

extension ProtobufWriter {
    static let lastBlockRequestField: UInt32 = 14

    mutating func write(_ record: BlockRequestRecord) {
        write(record.provenance, record.requests)
        string(3, record.id.text)
        ocn(4, record.ocn)
        varint(5, UInt64(record.areaCode))
        optionalString(6, record.place)
        flag(7, record.isWholeCode)
        string(8, record.purpose)
        code(9, record.state)
        optionalString(10, record.block?.description)
        optionalString(11, record.reason)
        optionalString(12, record.account?.text)
        varint(13, record.createdAt.millisecondsSinceEpoch)
        if record.area.nanp == nil { string(14, record.area.description) }
    }
}

extension ProtobufReader {
    mutating func blockRequestRecord() throws(WireError) -> BlockRequestRecord {
        var head = RecordHead()
        var id: BlockRequestID?
        var ocn: OCN?
        var areaCode: UInt16 = 0
        var area: AreaCode?
        var place: String?
        var isWholeCode = false
        var purpose = ""
        var state = BlockRequestRecord.State.open
        var block: BlockPrefix?
        var reason: String?
        var account: MailAddress?
        var createdAt = Timestamp.epoch
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): id = BlockRequestID(try string())
            case .fixed32(4): ocn = try self.ocn("ocn")
            case .varint(5): areaCode = try number("area_code")
            case .bytes(6): place = try string()
            case .varint(7): isWholeCode = try flag()
            case .bytes(8): purpose = try string()
            case .varint(9): state = try code("state")
            case .bytes(10):
                guard let prefix = BlockPrefix(try string()) else { throw .invalid("block") }
                block = prefix
            case .bytes(11): reason = try string()
            case .bytes(12): account = try mailAddress("account")
            case .varint(13): createdAt = try time("created_at")
            case .bytes(14): area = AreaCode(try string())
            default: try skip(tag)
            }
        }
        guard let id else { throw .missing("id") }
        guard let ocn else { throw .missing("ocn") }
        guard areaCode <= 999 else { throw .invalid("area_code") }
        var record = BlockRequestRecord(
            id: id,
            ocn: ocn,
            areaCode: areaCode,
            place: place,
            isWholeCode: isWholeCode,
            purpose: purpose,
            state: state,
            block: block,
            reason: reason,
            account: account,
            createdAt: createdAt,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.area = area ?? record.area
        return record
    }
}

extension BlockRequestRecord.State: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .open: 0
        case .granted: 1
        case .refused: 2
        case .withdrawn: 3
        }
    }
}

extension RecordCodec {
    // MARK: - Requests for blocks

    /// Encodes the record, preserving any fields in `base` that a newer release wrote.
    public static func encode(_ record: BlockRequestRecord, over base: [UInt8]? = nil) -> [UInt8] {
        var writer = ProtobufWriter(capacity: 256)
        writer.write(record)
        return finish(&writer, base, lastKnownField: ProtobufWriter.lastBlockRequestField)
    }

    public static func decodeBlockRequest(_ bytes: [UInt8]) throws(WireError) -> BlockRequestRecord {
        try decode(bytes, "block_request") { (reader) throws(WireError) in try reader.blockRequestRecord() }
    }
}
