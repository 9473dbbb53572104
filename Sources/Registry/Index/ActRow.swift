import Numbering
import Paxos
import Replication
import Wire

/// The index row of a version that a system administrator wrote. It lasts as long as the log shows it.
///
///     prefix kind operation isFirst | hour author carrier | version key
///     the series                    | the group           |
///
/// A series is one kind of change, newest hour first. A bulk change is one group for each carrier, which a reader can
/// step over. A number's key lacks its last digit, so that a bulk change writes a tenth as many rows.
struct ActRow {
    /// The records that the log covers. The raw values are stored.
    enum Kind: UInt8 {
        case number, block, areaCode, carrier, hook, certificate, customer, identityProvider, policy, plan, fields
        case charter, merger, portOrder, reversal, apiKey, account

        init?(_ key: RegisterKey) {
            switch RegisterKeys.kind(of: key) {
            case .number: self = .number
            case .block: self = .block
            case .areaCode: self = .areaCode
            case .ocn: self = .carrier
            case .hook: self = .hook
            case .certificate: self = .certificate
            case .customer: self = .customer
            case .identityProvider: self = .identityProvider
            case .policy: self = .policy
            case .country: self = .plan
            case .fieldCatalog: self = .fields
            case .charter: self = .charter
            case .apiKey: self = .apiKey
            case .account: self = .account
            // Nodes change the numbers of these three, so the numbers' histories don't name the administrator.
            case .merger: self = .merger
            case .portOrder: self = .portOrder
            case .portReversal: self = .reversal
            case .session, .blockRequest, .proposal, .membershipAuthor, nil: return nil
            }
        }
    }

    static let prefix: [UInt8] = IndexPrefix.administrativeAct.bytes
    private static let hourLength: UInt64 = 3_600_000
    /// Hours count down from here, so that 0xff sorts after all of them.
    private static let lastHour: UInt64 = 0x7fff_ffff
    private static var hourPlace: Range<Int> { 4..<8 }
    private static var authorPlace: Range<Int> { 8..<12 }
    private static var versionPlace: Range<Int> { 16..<24 }

    let bytes: [UInt8]

    init?(_ bytes: [UInt8]) {
        guard bytes.count > Self.versionPlace.upperBound else { return nil }
        self.bytes = bytes
    }

    /// Returns `nil` for the kinds of records that no log covers.
    static func stamp(of key: RegisterKey, _ version: Version) -> VersionStamp? {
        Kind(key).flatMap { VersionStamp(content: version.content, isNumber: $0 == .number) }
    }

    init?(of key: RegisterKey, _ version: Version, _ stamp: VersionStamp) {
        guard stamp.role == .systemAdministrator, !stamp.isByNode, let kind = Kind(key) else { return nil }
        var (key, carrier) = (key, stamp.carrier)
        switch kind {
        // Loading an inventory takes nothing from anybody, and must not cost a row for each record.
        case .number:
            let additions: [Operation?] = [.allocateNumber, .reserveNumber, .importNumbers, .takeOverNumber]
            if version.number == 1, additions.contains(stamp.operation) { return nil }
        case .customer: if version.number == 1 { return nil }
        case .block:
            // The new blocks of a list are one group, and the changes of holder that were ordered singly are another.
            guard let block = try? RecordCodec.decodeBlockListing(version.content) else { return nil }
            carrier = block.isChanging ? 1 : version.number == 1 ? 0 : block.holder?.packed ?? 0
        case .apiKey:
            guard let ocn = APIKeyRecord(content: version.content)?.ocn else { return nil }
            carrier = ocn.packed
        case .account:
            guard let account = AccountRecord(content: version.content), let ocn = account.ocn else { return nil }
            (key, carrier) = (Self.alias(of: account), ocn.packed)
        default: break
        }
        let head = Self.versionPlace.upperBound
        let length = key.count - (kind == .number ? 1 : 0)
        bytes = [UInt8](unsafeUninitializedCapacity: head + length) { buffer, count in
            let row = UnsafeMutableRawBufferPointer(buffer)
            (row[0], row[1]) = (Self.prefix[0], kind.rawValue)
            (row[2], row[3]) = (UInt8(truncatingIfNeeded: stamp.operationCode), version.number == 1 ? 1 : 0)
            row.storeBytes(of: Self.hour(of: stamp.time), toByteOffset: Self.hourPlace.lowerBound, as: UInt32.self)
            row.storeBytes(of: stamp.author.bigEndian, toByteOffset: Self.authorPlace.lowerBound, as: UInt32.self)
            row.storeBytes(of: carrier.bigEndian, toByteOffset: Self.authorPlace.upperBound, as: UInt32.self)
            row.storeBytes(of: version.number.bigEndian, toByteOffset: Self.versionPlace.lowerBound, as: UInt64.self)
            key.withBytes { for place in 0..<length { row[head + place] = $0[place] } }
            count = head + length
        }
    }

    var kind: Kind? { Kind(rawValue: bytes[1]) }
    /// Whether the row is for a new block from a list.
    var isListedBlock: Bool { kind == .block && version == 1 && group.suffix(4) == [0, 0, 0, 0] }

    /// The row up to its key.
    var head: [UInt8] { Array(bytes[..<Self.versionPlace.upperBound]) }

    var series: [UInt8] { Array(bytes[..<Self.hourPlace.lowerBound]) }
    var group: [UInt8] { Array(bytes[..<Self.versionPlace.lowerBound]) }
    var version: UInt64 { number(at: Self.versionPlace) }

    /// The last moment of the row's hour.
    var end: Timestamp {
        Timestamp(millisecondsSinceEpoch: (Self.lastHour - number(at: Self.hourPlace) + 1) * Self.hourLength - 1)
    }

    /// Stands in for an account's key, which is personal data. Accounts can share an alias.
    static func alias(of account: AccountRecord) -> RegisterKey {
        RegisterKey("u\(account.createdAt.millisecondsSinceEpoch)")
    }

    static func creation(ofAlias alias: RegisterKey) -> Timestamp? {
        UInt64(alias.text.dropFirst()).map { Timestamp(millisecondsSinceEpoch: $0) }
    }

    /// The records that the row may stand for, or an account's alias.
    var keys: [RegisterKey] {
        let text = String(decoding: bytes[Self.versionPlace.upperBound...], as: UTF8.self)
        return (kind == .number ? (0...9).map { "\(text)\($0)" } : [text]).compactMap { RegisterKey(checking: $0) }
    }

    /// Whether this is a version's row, or was until the version's author was erased.
    func lists(_ key: RegisterKey, _ version: Version) -> Bool {
        guard let stamp = Self.stamp(of: key, version), var row = ActRow(of: key, version, stamp)?.bytes else {
            return false
        }
        if stamp.isAuthorErased { row[Self.authorPlace] = bytes[Self.authorPlace] }
        return row == bytes
    }

    /// Returns the place in a series where an hour begins.
    static func start(of series: [UInt8], at time: Timestamp) -> [UInt8] {
        series + withUnsafeBytes(of: hour(of: time)) { [UInt8]($0) }
    }

    /// Returns the place after the last row of a series or group.
    static func end(of part: [UInt8]) -> [UInt8] { part + [0xff] }

    private static func hour(of time: Timestamp) -> UInt32 {
        UInt32(lastHour - time.millisecondsSinceEpoch / hourLength).bigEndian
    }

    private func number(at place: Range<Int>) -> UInt64 { bytes[place].bigEndianValue }
}
