import Numbering

private let setting = FieldTable<NamedValue<String>>(
    NamedValue(value: ""),
    [Field(1, "name", \.name, .string), Field(2, "value", \.value, .string)]
)

private let companyKey: ValueCodec<CompanyPublicKey> = ValueCodec.bytes.map({ CompanyPublicKey($0) }, \.bytes)

extension PolicyRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "policy",
        Self(settings: [:], provenance: .blank),
        [Field(3, "settings", entries: \.settings, setting)]
    )
}

extension MembershipAuthor: WireRecord {
    package static let layout = RecordLayout("membership author", Self(provenance: .blank, requests: RequestRing()), [])
}

extension Proposal: WireRecord {
    package static let layout = RecordLayout<Self>(
        "proposal",
        Self(
            id: "",
            request: Request(action: "", arguments: [:], summary: "", preview: []),
            author: "",
            company: "",
            requestID: .blank,
            createdAt: .epoch,
            provenance: .blank
        ),
        [
            Field(3, "id", \.id, .string),
            Field(4, "action", \.request.action, .string),
            Field(5, "arguments", entries: \.request.arguments, setting),
            Field(6, "summary", \.request.summary, .string),
            Field(7, "preview", repeated: \.request.preview, .message(difference)),
            Field(8, "author", \.author, .string),
            Field(9, "company", \.company, .string),
            Field(10, "request_id", required: \.requestID, ValueCodec.string.map({ RequestID($0) }, \.text)),
            Field(11, "created_at", \.createdAt, .time),
            Field(12, "approvals", repeated: \.approvals, .string),
            Field(13, "rejections", repeated: \.rejections, .string),
            Field(14, "state", required: \.state, ValueCodec.string.map({ ProposalState(rawValue: $0) }, \.rawValue)),
            Field(15, "failure", optional: \.failure, .string),
        ]
    )

    private static let difference = FieldTable<Difference>(
        Difference("", new: nil),
        [
            Field(1, "field", \.field, .string),
            Field(2, "old", optional: \.old, .string),
            Field(3, "new", optional: \.new, .string),
        ]
    )
}

extension Charter: WireRecord {
    package static let layout = RecordLayout<Self>(
        "charter",
        Self(founder: "", companies: [], provenance: .blank, requests: RequestRing()),
        [
            Field(3, "founder", \.founder, .string),
            Field(4, "companies", repeated: \.companies, company),
            Field(5, "keys", entries: \.keys, keysOfCompany),
        ]
    )

    private static let company: ValueCodec<MemberCompany> = ValueCodec.message(carriersOfCompany).map(
        { MemberCompany(name: $0.name, carriers: $0.value) },
        { NamedValue(name: $0.name, value: $0.carriers) }
    )

    private static let carriersOfCompany = FieldTable<NamedValue<[OCN]>>(
        NamedValue(value: []),
        [Field(1, "name", \.name, .string), Field(2, "carriers", repeated: \.value, .ocn)]
    )

    private static let keysOfCompany = FieldTable<NamedValue<[CompanyPublicKey]>>(
        NamedValue(value: []),
        [Field(1, "company", \.name, .string), Field(2, "keys", repeated: \.value, companyKey)]
    )
}

/// A node's record, with the fields of its file beside it.
private struct StoredNode {
    var record = NodeRecord(node: 0, store: 0, program: NodeProgram(level: FeatureLevel(1)))
    var hasFile = false
    var file = NodeFile()

    static let table = FieldTable<Self>(
        Self(),
        [
            Field(1, "node", \.record.node, .clamped),
            Field(2, "store", \.record.store, .number),
            Field(3, "version", optional: \.record.program.version, .string),
            Field(4, "feature_level", \.record.program.level, ValueCodec.clamped.map({ FeatureLevel($0) }, \.rawValue)),
            Field(5, "has_file", \.hasFile, .flag),
            Field(6, "policy", entries: \.file.policy, setting),
            Field(7, "settings", entries: \.file.settings, setting),
            Field(8, "public_key", optional: \.file.publicKey, .string),
            Field(9, "company_keys", repeated: \.file.companyKeys, companyKey),
            Field(10, "lost_keys", repeated: \.file.lostKeys, .string),
            Field(11, "sealing", optional: \.record.sealing, .message(sealing)),
        ]
    )

    private static let sealing = FieldTable<SealingProgress>(
        SealingProgress(charter: 0, stage: .newValues),
        [
            Field(1, "charter", \.charter, .number),
            Field(2, "stage", \.stage, ValueCodec.clamped.map({ SealingStage(rawValue: $0) }, \.rawValue)),
            Field(3, "percent", \.percent, .clamped),
            Field(4, "obstacle", optional: \.obstacle, .string),
        ]
    )
}

extension RecordCodec {
    /// Encodes the record. A node's record is always replaced as a whole.
    package static func encode(_ record: NodeRecord) -> [UInt8] {
        var stored = StoredNode(record: record, hasFile: record.file != nil, file: record.file ?? NodeFile())
        stored.file.lostKeys.removeAll(where: \.isEmpty)
        var writer = ProtobufWriter(capacity: 512)
        StoredNode.table.write(stored, to: &writer)
        return writer.bytes
    }

    package static func decodeNode(_ bytes: [UInt8]) throws(WireError) -> NodeRecord {
        var stored = try decode(bytes, "node") { try StoredNode.table.read(&$0) }
        guard stored.record.node > 0 else { throw .missing("node.node") }
        if stored.hasFile { stored.record.file = stored.file }
        return stored.record
    }
}
