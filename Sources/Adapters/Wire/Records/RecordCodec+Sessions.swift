import Numbering

extension SessionRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "session", lastField: 17, write: { $0.write($1) }) {
        try $0.sessionRecord()
    }
}

extension ProtobufWriter {
    fileprivate mutating func write(_ record: SessionRecord) {
        write(record.provenance, record.requests)
        presentBytes(3, high: record.id.high, low: record.id.low)
        switch record.holder {
        case .account(let mail):
            string(4, mail.text)
        case .number(let number, let gusi):
            varint(5, number.value)
            presentBytes(6, high: gusi.high, low: gusi.low)
        }
        bytes(7, record.tokenHash)
        varint(8, UInt64(record.generation))
        varint(9, record.createdAt.millisecondsSinceEpoch)
        varint(10, record.lastUsedAt.millisecondsSinceEpoch)
        varint(11, record.expiresAt.millisecondsSinceEpoch)
        time(12, record.endedAt)
        string(13, record.client)
        switch record.method {
        case .password: varint(14, 1)
        case .passkey: varint(14, 2)
        case .identityProvider(let generation):
            varint(14, 3)
            varint(15, UInt64(generation))
        case nil: break
        }
        string(16, record.network)
        flag(17, record.isStep)
    }
}

extension ProtobufReader {
    fileprivate mutating func sessionRecord() throws(WireError) -> SessionRecord {
        var head = RecordHead()
        var fields = SessionFields()
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): fields.id = try identifier("id")
            case .bytes(4): fields.mail = try mailAddress("mail")
            case .varint(5): fields.number = try telephoneNumber("number")
            case .bytes(6): fields.gusi = try identifier("gusi")
            case .bytes(7): fields.tokenHash = try byteArray()
            case .varint(8): fields.generation = try number("generation")
            case .varint(9): fields.createdAt = try time("created_at")
            case .varint(10): fields.lastUsedAt = try time("last_used_at")
            case .varint(11): fields.expiresAt = try time("expires_at")
            case .varint(12): fields.endedAt = try time("ended_at")
            case .bytes(13): fields.client = try string()
            case .varint(14): fields.method = try number("method")
            case .varint(15): fields.providerGeneration = try number("provider_generation")
            case .bytes(16): fields.network = try string()
            case .varint(17): fields.isStep = try flag()
            default: try skip(tag)
            }
        }
        return try fields.record(head)
    }
}

/// The fields of a session's record that have been decoded so far.
private struct SessionFields {
    var id: Identifier?
    var mail: MailAddress?
    var number: TelephoneNumber?
    var gusi: Identifier?
    var tokenHash: [UInt8] = []
    var generation: UInt32 = 0
    var createdAt = Timestamp.epoch
    var lastUsedAt = Timestamp.epoch
    var expiresAt = Timestamp.epoch
    var endedAt: Timestamp?
    var client = ""
    var method: UInt32 = 0
    var providerGeneration: UInt32 = 0
    var network = ""
    var isStep = false

    func record(_ head: RecordHead) throws(WireError) -> SessionRecord {
        guard let id else { throw .missing("id") }
        return SessionRecord(
            id: id,
            holder: try holder(),
            tokenHash: tokenHash,
            generation: generation,
            createdAt: createdAt,
            lastUsedAt: lastUsedAt,
            expiresAt: expiresAt,
            endedAt: endedAt,
            client: client,
            method: logInMethod,
            network: network,
            isStep: isStep,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
    }

    /// The login method, or `nil` if only a newer release recognizes the method. The session is valid even if this
    /// release does not recognize its login method.
    private var logInMethod: LogInMethod? {
        switch method {
        case 1: .password
        case 2: .passkey
        case 3: .identityProvider(generation: providerGeneration)
        default: nil
        }
    }

    private func holder() throws(WireError) -> SessionHolder {
        if let mail { return .account(mail) }
        guard let number else { throw .missing("mail") }
        guard let gusi else { throw .missing("gusi") }
        return .number(number, gusi: gusi)
    }
}
