import Numbering
import Paxos

/// The marker at the start of a version from which data was erased.
public struct ErasureMark: Hashable, Sendable {
    /// The hash of the original content, which the next version still references as the hash of its base version.
    public var hash: ValueHash
    /// What was removed from the version.
    public var subjects: Set<ErasureRule.Subject>

    public init(hash: ValueHash, subjects: Set<ErasureRule.Subject>) {
        self.hash = hash
        self.subjects = subjects
    }
}

/// Reads and writes the fields of `proto/erasure.proto`, which any record may have.
///
/// The record decoders skip these fields, and `RecordCodec.encode(_:over:)` copies the erasure rules into every later
/// version.
public enum ErasureCodec {
    private static let ruleField: UInt32 = 1_000
    private static let markField: UInt32 = 1_001

    /// Returns a record's erasure rules. A rule is omitted if only a newer release recognizes its subject.
    public static func rules(in content: [UInt8]) -> [ErasureRule] {
        var rules: [ErasureRule] = []
        content.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            while let tag = try? reader.tag() {
                guard tag == .bytes(ruleField) else {
                    if (try? reader.skip(tag)) == nil { break }
                    continue
                }
                guard var fields = try? reader.message() else { break }
                if let rule = try? ErasureRule.table.read(&fields) { rules.append(rule) }
            }
        }
        return rules
    }

    /// Returns the mark of an erased version, or `nil` for any other content.
    ///
    /// A record that was not erased starts with its provenance field, so data from a client can never be mistaken for
    /// an erasure mark.
    public static func mark(in content: [UInt8]) -> ErasureMark? {
        content.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            guard (try? reader.tag()) == .bytes(markField), var fields = try? reader.message() else { return nil }
            return try? fields.erasureMark()
        }
    }

    /// Builds a version's content: an erasure mark if the version was erased, then the record, then the record's
    /// erasure rules.
    ///
    /// - Parameters:
    ///   - record: An encoded record. Any rules or mark already in the record are dropped.
    ///   - rules: All of the record's erasure rules.
    ///   - mark: The erasure mark, or `nil` for a new version.
    /// - Returns: The content of the version.
    public static func content(_ record: [UInt8], rules: [ErasureRule], mark: ErasureMark? = nil) -> [UInt8] {
        var writer = ProtobufWriter(capacity: record.count + 64)
        if let mark { writer.message(markField) { $0.write(mark) } }
        writer.fields(ProtobufReader.fields(of: record) { $0 != ruleField && $0 != markField })
        for rule in rules { writer.message(ruleField, rule, ErasureRule.table) }
        return writer.bytes
    }
}

extension Version {
    /// Whether data was erased from this version, or sealed after it was chosen.
    public var isErased: Bool { ErasureCodec.mark(in: content) != nil }

    /// Whether the content matches the version's hash. For an erased version, the original hash in the erasure mark is
    /// compared instead.
    ///
    /// The remaining content of an erased version can't be verified, so callers also check that an erasure rule covers
    /// that version.
    public func matchesHash(erasedThrough last: UInt64) -> Bool {
        guard let mark = ErasureCodec.mark(in: content) else {
            return VersionHash.hash(number: number, base: base, content: content) == hash
        }
        return number <= last && mark.hash == hash
    }

    /// This version with its original hash restored. Use this property when an erased version's hash was computed from
    /// the content that remained after the erasure. A version that was not erased is returned unchanged.
    var withOriginalHash: Version {
        guard let mark = ErasureCodec.mark(in: content) else { return self }
        return Version(number: number, base: base, content: content, hash: mark.hash)
    }
}

extension ErasureRule.Subject: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .formerSubscribers: 0
        case .portDetails: 1
        case .customer: 2
        case .portOrder: 3
        case .account: 4
        case .emailAddress: 5
        case .carrierNotes: 6
        }
    }
}

extension ErasureRule {
    fileprivate static let table = FieldTable<Self>(
        Self(.formerSubscribers, through: 0),
        [
            Field(1, "subject", \.subject, .code),
            Field(2, "through", \.through, .number),
            Field(3, "carrier", optional: \.carrier, .ocn),
            Field(4, "address_digest", optional: \.addressDigest, digestType),
            Field(5, "ordered_in", \.orderedIn, .number),
        ]
    )

    private static let digestType = ValueCodec<UInt32>(
        tag: ProtobufTag.fixed32,
        write: { $0.presentFixed32($1, $2) },
        read: { reader, _ in try reader.fixed32() }
    )
}

extension ProtobufWriter {
    fileprivate mutating func write(_ mark: ErasureMark) {
        fixed64(1, mark.hash.high)
        fixed64(2, mark.hash.low)
        varint(3, mark.subjects.reduce(UInt64(0)) { $0 | 1 << $1.wireCode })
    }
}

extension ProtobufReader {
    fileprivate mutating func erasureMark() throws(WireError) -> ErasureMark {
        var high: UInt64 = 0
        var low: UInt64 = 0
        var bits: UInt64 = 0
        while let tag = try tag() {
            switch tag {
            case .fixed64(1): high = try fixed64()
            case .fixed64(2): low = try fixed64()
            case .varint(3): bits = try varint()
            default: try skip(tag)
            }
        }
        let subjects = ErasureRule.Subject.allCases.filter { (bits >> $0.wireCode) & 1 == 1 }
        return ErasureMark(hash: ValueHash(high: high, low: low), subjects: Set(subjects))
    }
}
