import Numbering
import Wire

/// A record that can be stored as the content of a version.
protocol StoredRecord: RegistryRecord {
    /// Decodes a record. Returns `nil` if this node cannot read it, for example because other nodes run a newer
    /// release.
    init?(content: [UInt8])

    /// Encodes the record, preserving any fields that newer nodes wrote to `base`, the content that the change started
    /// from.
    func content(over base: [UInt8]?) -> [UInt8]

    /// Adds the record to the reference data tables, if they hold records of its kind.
    func enter(_ tables: ReferenceData, version: UInt64)

    /// Whether a time-based transition has occurred by `time`.
    func isOvertaken(by time: Timestamp) -> Bool

    /// Applies a command to a record that a port order may govern.
    ///
    /// `order` is the port order that governs the record, or `nil` if the order has not been read yet.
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

    func enter(_ tables: ReferenceData, version: UInt64) {
        tables.foreignBlocks.note(BlockListing(self), version: version)
    }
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
