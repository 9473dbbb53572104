import Numbering

extension CustomerRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "customer",
        Self(id: CustomerID(ocn: .blank, bits: 0), name: "", provenance: .blank),
        [
            Field(3, "id", required: \.id, .customerID),
            Field(4, "name", \.name, .string),
            Field(5, "reference", optional: \.reference, .string),
            Field(6, "contact", optional: \.contact, .message(OCNRecord.Contact.table)),
            Field(7, "is_removed", \.isRemoved, .flag),
        ]
    )
}

extension OCNRecord.Contact {
    static let table = FieldTable<Self>(
        Self(name: ""),
        [
            Field(1, "name", \.name, .string),
            Field(2, "mail", \.mail, .string),
            Field(3, "telephone", optional: \.telephone, .telephoneNumber),
        ]
    )
}

extension PoolUse {
    static let table = FieldTable<Self>(
        Self(month: 0),
        [
            Field(1, "month", \.month, .number),
            Field(2, "leased", \.leased, .number),
            Field(3, "last", \.last, .number),
        ]
    )
}

extension PortAttempts {
    static let table = FieldTable<Self>(
        Self(since: .epoch),
        [
            Field(1, "failures", \.failures, .number),
            Field(2, "in_flight", \.inFlight, .number),
            Field(3, "since", \.since, .time),
            Field(4, "locked_until", optional: \.lockedUntil, .time),
        ]
    )
}

extension CarrierCertificate: WireRecord {
    package static let layout = RecordLayout<Self>(
        "carrier_certificate",
        Self(ocn: .blank, certificate: NumberCertificate.table.blank, provenance: .blank),
        [
            Field(3, "ocn", required: \.ocn, .ocn),
            Field(4, "certificate", required: \.certificate, .message(NumberCertificate.table)),
            Field(5, "removed_at", optional: \.removedAt, .time),
        ]
    )
}

extension NumberCertificate {
    static let table = FieldTable<Self>(
        Self(pemChain: "", fingerprint: [], serialNumber: "", notBefore: .epoch, notAfter: .epoch),
        [
            Field(1, "pem_chain", \.pemChain, .string),
            Field(2, "fingerprint", \.fingerprint, .bytes),
            Field(3, "serial_number", \.serialNumber, .string),
            Field(4, "not_before", \.notBefore, .time),
            Field(5, "not_after", \.notAfter, .time),
        ]
    )
}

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
