import Numbering

extension BlockRequestRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "block_request",
        Self(id: BlockRequestID(bits: 0), ocn: .blank, areaCode: 0, purpose: "", createdAt: .epoch, provenance: .blank),
        [
            Field(3, "id", required: \.id, ValueCodec.string.map({ BlockRequestID($0) }, \.text)),
            Field(4, "ocn", required: \.ocn, .ocn),
            Field(5, "area_code", \.areaCode, ValueCodec<UInt16>.number.map({ $0 <= 999 ? $0 : nil }, \.self)),
            Field(6, "place", optional: \.place, .string),
            Field(7, "is_whole_code", \.isWholeCode, .flag),
            Field(8, "purpose", \.purpose, .string),
            Field(9, "state", \.state, .code),
            Field(10, "block", optional: \.block, ValueCodec.string.map({ BlockPrefix($0) }, \.description)),
            Field(11, "reason", optional: \.reason, .string),
            Field(12, "account", optional: \.account, .mailAddress),
            Field(13, "created_at", \.createdAt, .time),
            Field(14, "area", optional: \.otherArea, ValueCodec.string.map({ AreaCode($0) }, \.description)),
        ]
    )

    /// The area code, unless `areaCode` can hold it.
    private var otherArea: AreaCode? {
        get { area.nanp == nil ? area : nil }
        set { area = newValue ?? area }
    }
}
