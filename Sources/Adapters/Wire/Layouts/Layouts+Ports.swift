import Numbering

extension PortingPIN {
    static let table = FieldTable<Self>(
        Self(hash: [], kind: .generated, setAt: .epoch, expiresAt: .epoch),
        [
            Field(1, "hash", \.hash, .bytes),
            Field(2, "kind", \.kind, .code),
            Field(3, "set_at", \.setAt, .time),
            Field(4, "expires_at", \.expiresAt, .time),
        ]
    )
}

extension PortProtection {
    static let table = FieldTable<Self>(
        .none,
        [
            Field(1, "attempts", \.attempts, AttemptCounter.unlessNone),
            Field(2, "pin_changed_at", optional: \.pinChangedAt, .time),
            Field(3, "contact_changed_at", optional: \.contactChangedAt, .time),
            Field(4, "password_reset_at", optional: \.passwordResetAt, .time),
        ]
    )
}

extension VerifiedPIN {
    static let table = FieldTable<Self>(
        Self(hash: nil, coolsUntil: .epoch),
        [Field(1, "hash", unlessEmpty: \.hash, .bytes), Field(2, "cools_until", \.coolsUntil, .time)]
    )
}

extension PortRemoval {
    static let table = FieldTable<Self>(
        Self(numbers: [], state: .placing, at: .epoch, by: nil),
        [
            Field(1, "numbers", \.numbers, ascending),
            Field(2, "state", \.state, .code),
            Field(3, "cause", \.cause, .optionalCode()),
            Field(4, "obstacle", unlessEmpty: \.obstacle, .string),
            Field(5, "at", \.at, .time),
            Field(6, "by", \.by, .optionalCode()),
        ]
    )

    private static let ascending = ValueCodec<[TelephoneNumber]>(
        tag: ProtobufTag.bytes,
        write: { $0.numbers($1, $2) },
        read: { try $0.numbers($1) }
    )
}
