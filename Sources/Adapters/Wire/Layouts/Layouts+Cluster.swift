import Numbering

extension PolicyRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "policy",
        Self(settings: [:], provenance: .blank),
        [Field(3, "settings", settings: \.settings)]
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
            Field(5, "arguments", settings: \.request.arguments),
            Field(6, "summary", \.request.summary, .string),
            Field(7, "preview", repeated: \.request.preview, .message(difference)),
            Field(8, "author", \.author, .string),
            Field(9, "company", \.company, .string),
            Field(10, "request_id", required: \.requestID, FieldType.string.map({ RequestID($0) }, \.text)),
            Field(11, "created_at", \.createdAt, .time),
            Field(12, "approvals", repeated: \.approvals, .string),
            Field(13, "rejections", repeated: \.rejections, .string),
            Field(14, "state", required: \.state, FieldType.string.map({ ProposalState(rawValue: $0) }, \.rawValue)),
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
