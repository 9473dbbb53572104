import Numbering
import Wire

/// A record as the content of a version.
protocol StoredRecord: RegistryRecord {
    /// `nil` when this node can't read it, as after an update of other nodes.
    init?(content: [UInt8])

    /// `base`: The content that the change started from: what newer nodes put into it is kept.
    func content(over base: [UInt8]?) -> [UInt8]

    /// Puts the record into the tables, if it is of a kind that is kept there.
    func enter(_ tables: ReferenceData, version: UInt64)

    /// Whether a time-based transition has occurred by `time`.
    func isOvertaken(by time: Timestamp) -> Bool

    /// What a command decides about it, where a port order may have a say in what becomes of it.
    ///
    /// `order`: that order; `nil` when nobody looked yet.
    static func decide(
        _ current: Self?,
        _ version: UInt64,
        at now: Timestamp,
        under order: PortOrderRecord?,
        by command: (Self?, UInt64) -> Decision<Self>
    ) -> Decision<Self>
}

extension StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) {}

    func isOvertaken(by time: Timestamp) -> Bool { false }

    static func decide(
        _ current: Self?,
        _ version: UInt64,
        at now: Timestamp,
        under order: PortOrderRecord?,
        by command: (Self?, UInt64) -> Decision<Self>
    ) -> Decision<Self> {
        command(current, version)
    }
}

extension NumberRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeNumber(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }
}

extension BlockRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeBlock(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }
}

extension AreaCodeRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeAreaCode(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension CustomerRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeCustomer(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }
}

extension BlockRequestRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeBlockRequest(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }
}

extension OCNRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeOCN(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension CarrierCertificate: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeCarrierCertificate(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension PortOrderRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodePortOrder(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func isOvertaken(by time: Timestamp) -> Bool { nextEventAt.map { $0 <= time } ?? false }
}

extension AccountRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeAccount(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension SessionRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeSession(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension APIKeyRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeAPIKey(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension HookRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeHook(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension IdentityProviderRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodeIdentityProvider(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}
