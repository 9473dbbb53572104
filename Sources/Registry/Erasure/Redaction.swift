import Numbering
import Paxos
import Replication
import Wire

/// Applies the erasure rules of a record's current version to its earlier versions.
///
/// A node applies the rules to every version that it stores in or reads from its history, so a lagging peer can never
/// bring erased data back.
public struct Redaction: Sendable {
    /// The content of the final version of a job or a displaced value, which erases all earlier ones. This placeholder
    /// keeps the key in use, so that a very late retry can't run an order again.
    static let erasedContent = Array("order-job erased\n".utf8)

    public let rules: [ErasureRule]
    /// The type of the record. The value is `nil` after `erasedContent`, when earlier versions keep only their hashes.
    private let type: (any StoredRecord.Type)?

    /// Reads the erasure rules from a version that is known to be chosen.
    public init(_ key: RegisterKey, current: Version?) {
        // A record's first version has no earlier versions to erase, so a new allocation skips the search for erasure
        // rules.
        type = current?.number ?? 0 > 1 ? RegisterKeys.recordType(of: key) : nil
        if type != nil {
            rules = ErasureCodec.rules(in: current?.content ?? [])
        } else if let current, current.number > 1, current.content == Self.erasedContent {
            var rule = ErasureRule(.emailAddress, through: current.number - 1)
            rule.orderedIn = current.number
            rules = [rule]
        } else {
            rules = []
        }
    }

    /// The last version that any erasure rule applies to, or 0 if there are no rules.
    public var through: UInt64 { rules.map(\.through).max() ?? 0 }

    /// The version in which the latest erasure rule was added, or 0 if there are no rules.
    public var orderedIn: UInt64 { rules.map(\.orderedIn).max() ?? 0 }

    /// Returns the erased form of an earlier version, or `nil` if the rules remove nothing more from it.
    public func replacement(for version: Version) -> Version? {
        guard version.number <= through else { return nil }
        guard let type else {
            guard !version.isErased else { return nil }
            let content = ErasureCodec.content([], rules: [], mark: ErasureMark(hash: version.hash, subjects: []))
            return Version(number: version.number, base: version.base, content: content, hash: version.hash)
        }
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
        return Version(number: version.number, base: version.base, content: content, hash: version.hash)
    }

    /// Returns the versions with the rules applied.
    public func applied(to versions: [Version]) -> [Version] {
        rules.isEmpty ? versions : versions.map { replacement(for: $0) ?? $0 }
    }
}
