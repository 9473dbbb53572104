import Numbering
import Paxos
import Replication
import Wire

/// Applies the erasure rules of a record's current version to its earlier versions, and seals those that it says to.
///
/// A node applies the rules to every version that it stores in or reads from its history, so a lagging peer can never
/// bring erased data back.
public struct Redaction: Sendable {
    /// The content of the final version of a job or a displaced value, which erases all earlier ones. This placeholder
    /// keeps the key in use, so that a very late retry can't run an order again.
    static let erasedContent = Array("order-job erased\n".utf8)

    /// Returns content with its plain private values sealed, or `nil` if it has none.
    public typealias Seal = @Sendable (RegisterKey, [UInt8]) -> [UInt8]?

    public let rules: [ErasureRule]
    /// The type of the record. The value is `nil` after `erasedContent`, when earlier versions keep only their hashes.
    private let type: (any StoredRecord.Type)?
    private let key: RegisterKey
    private let current: Version?
    private let seal: Seal?

    /// Reads the rules from a version that is known to be chosen. Without `seal`, it only erases.
    public init(_ key: RegisterKey, current: Version?, seal: Seal? = nil) {
        (self.key, self.current, self.seal) = (key, current, seal)
        // A new allocation has no earlier versions to erase, and skips the search for rules.
        guard let current, current.number > 1 else {
            (type, rules) = (nil, [])
            return
        }
        if current.content == Self.erasedContent {
            var rule = ErasureRule(.emailAddress, through: current.number - 1)
            rule.orderedIn = current.number
            (type, rules) = (nil, [rule])
        } else {
            type = RegisterKeys.recordType(of: key)
            rules = type == nil ? [] : ErasureCodec.rules(in: current.content)
        }
    }

    /// The last version that may have been rewritten, or 0 if there is none.
    public var through: UInt64 { max(erasedThrough, sealedThrough) }

    private var erasedThrough: UInt64 { rules.map(\.through).max() ?? 0 }

    /// Nothing reads a job's earlier versions, so those with something to seal keep only their hashes, without a rule.
    var sealedThrough: UInt64 {
        guard let current else { return 0 }
        if RegisterKeys.isJob(key) { return current.number - 1 }
        return type == nil ? 0 : ExtensionField.sealedThrough.number(in: current.content)
    }

    /// The version in which the latest erasure rule was added, or 0 if there are no rules.
    public var orderedIn: UInt64 { rules.map(\.orderedIn).max() ?? 0 }

    /// Returns the erased and sealed form of an earlier version, or `nil` if the rules change nothing more in it.
    public func replacement(for version: Version) -> Version? {
        let erased: Version? = erasing(version)
        let content: [UInt8] = (erased ?? version).content
        guard let seal, version.number <= sealedThrough, let sealed = seal(key, content) else { return erased }
        guard type != nil else { return emptying(version) }
        let mark = ErasureMark(hash: version.hash, subjects: ErasureCodec.mark(in: content)?.subjects ?? [])
        return version.showing(ErasureCodec.content(sealed, rules: ErasureCodec.rules(in: content), mark: mark))
    }

    private func emptying(_ version: Version) -> Version? {
        let content = ErasureCodec.content([], rules: [], mark: ErasureMark(hash: version.hash, subjects: []))
        return version.content == content ? nil : version.showing(content)
    }

    private func erasing(_ version: Version) -> Version? {
        guard version.number <= erasedThrough else { return nil }
        guard let type else { return emptying(version) }
        guard var record = type.init(content: version.content) else { return nil }
        let subjects = record.erase(by: rules, version: version.number)
        guard !subjects.isEmpty else { return nil }
        // Remove the digests of recent requests, because they could be used to confirm a guess about the erased data.
        record.requests = RequestRing()
        if var number = record as? NumberRecord {
            number.allocatedBy = nil
            record = number
        }
        let earlier = ErasureCodec.mark(in: version.content)?.subjects ?? []
        let content = ErasureCodec.content(
            record.content(over: nil),
            rules: ErasureCodec.rules(in: version.content),
            mark: ErasureMark(hash: version.hash, subjects: subjects.union(earlier))
        )
        return version.showing(content)
    }

    /// Returns the versions with the rules applied.
    public func applied(to versions: [Version]) -> [Version] {
        through == 0 ? versions : versions.map { replacement(for: $0) ?? $0 }
    }
}
