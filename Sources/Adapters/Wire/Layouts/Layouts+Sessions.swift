import Numbering

extension SessionRecord: WireRecord {
    package static let layout = RecordLayout<Self>("session", stored: StoredSession.table)
}

private struct StoredSession {
    var record = SessionRecord(
        id: Identifier(high: 0, low: 0),
        holder: .account(.erased),
        tokenHash: [],
        generation: 0,
        createdAt: .epoch,
        lastUsedAt: .epoch,
        expiresAt: .epoch,
        provenance: .blank
    )
    var mail: MailAddress?
    var number: TelephoneNumber?
    var gusi: Identifier?
    var method: UInt32 = 0
    var providerGeneration: UInt32 = 0

    static let table = FieldTable<Self>(
        Self(),
        [
            Field(3, "id", required: \.record.id, .identifier),
            Field(4, "mail", optional: \.mail, .mailAddress),
            Field(5, "number", optional: \.number, .telephoneNumber),
            Field(6, "gusi", optional: \.gusi, .identifier),
            Field(7, "token_hash", \.record.tokenHash, .bytes),
            Field(8, "generation", \.record.generation, .number),
            Field(9, "created_at", \.record.createdAt, .time),
            Field(10, "last_used_at", \.record.lastUsedAt, .time),
            Field(11, "expires_at", \.record.expiresAt, .time),
            Field(12, "ended_at", optional: \.record.endedAt, .time),
            Field(13, "client", \.record.client, .string),
            Field(14, "method", \.method, .number),
            Field(15, "provider_generation", \.providerGeneration, .number),
            Field(16, "network", \.record.network, .string),
            Field(17, "is_step", \.record.isStep, .flag),
        ]
    )
}

extension StoredSession: StoredForm {
    init(_ record: SessionRecord) {
        self.init(record: record)
        switch record.holder {
        case .account(let address): mail = address
        case .number(let held, let identifier): (number, gusi) = (held, identifier)
        }
        switch record.method {
        case .password: method = 1
        case .passkey: method = 2
        case .identityProvider(let generation): (method, providerGeneration) = (3, generation)
        case nil: break
        }
    }

    func assembled() throws(WireError) -> SessionRecord {
        var session = record
        session.holder = try holder()
        session.method = logInMethod
        return session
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
