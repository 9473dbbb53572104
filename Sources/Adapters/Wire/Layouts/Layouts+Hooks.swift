import Numbering

extension HookRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "hook",
        Self(
            id: "",
            ocn: nil,
            url: "",
            subscriptions: [],
            secret: [],
            createdAt: .epoch,
            madeBy: "",
            provenance: .blank
        ),
        [
            Field(3, "id", required: \.id, .nonEmptyString),
            Field(4, "ocn", optional: \.ocn, .ocn),
            Field(5, "url", \.url, .string),
            Field(6, "subscriptions", repeated: \.subscriptions, .message(subscription)),
            Field(7, "state", \.state, .code),
            Field(8, "secret", \.secret, .bytes),
            Field(9, "former_secret", optional: \.formerSealed, .bytes),
            Field(10, "former_secret_until", \.formerUntil, .time),
            Field(11, "created_at", \.createdAt, .time),
            Field(12, "made_by", \.madeBy, .string),
            Field(13, "company", unlessEmpty: \.company, .string),
        ]
    )

    private static let subscription = FieldTable<Subscription>(
        Subscription(.allocate, since: .epoch),
        [Field(1, "kind", \.kind, .code), Field(2, "since", \.since, .time)]
    )

    private var formerSealed: [UInt8]? {
        get { formerSecret?.sealed }
        set { formerSecret = newValue.map { FormerSecret(sealed: $0, until: formerUntil) } }
    }

    private var formerUntil: Timestamp {
        get { formerSecret?.until ?? .epoch }
        set { formerSecret?.until = newValue }
    }
}
