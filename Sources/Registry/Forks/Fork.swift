import Numbering
import Paxos
import Replication
import Wire

/// A record with several values that may each have been acknowledged, as an administrator sees it.
package struct Fork: Sendable {
    package struct Value: Sendable {
        package let id: String
        /// Whether reads and routes use this value until the fork is resolved.
        package let isCurrent: Bool
        package let version: UInt64
        /// The value's author, or `nil` if this node can't read the value.
        package let provenance: Provenance?
        /// The fields in which the values differ. A secret reads `hidden`.
        package let fields: [(name: String, value: String?)]
    }

    /// The record's name, such as `+12125550123` or `OCN 9104`.
    package let record: String
    package let values: [Value]

    init(_ key: RegisterKey, current: Version?, displaced: [Version], for caller: Caller, in records: Records) {
        let versions = [current].compactMap(\.self) + displaced.filter { $0.content != current?.content }
        let decoded = versions.map { Redaction.recordType(of: key)?.init(content: $0.content) }
        let previewed = decoded.map { $0 as? any PreviewedRecord }
        let facts = previewed.map { $0?.facts(for: caller, at: records.now) ?? [] }
        func differs(_ fact: RecordFact) -> Bool {
            facts.joined().contains { $0.name == fact.name && $0.items != fact.items }
        }
        record = previewed.compactMap { $0?.previewName }.first ?? key.text
        values = versions.indices.map { index in
            Value(
                id: versions[index] == current ? Self.currentID(in: key) : Self.id(of: versions[index], in: key),
                isCurrent: versions[index] == current,
                version: versions[index].number,
                provenance: decoded[index].map { records.visible($0.provenance, to: caller) },
                fields: facts[index].filter { $0.visibility != .unlisted && differs($0) }.map { fact in
                    (
                        fact.name,
                        fact.visibility == .shown || fact.items.isEmpty ? RecordFact.text(fact.items) : "hidden"
                    )
                }
            )
        }
    }

    /// The part of a value's ID that names its record.
    static func id(of key: RegisterKey) -> String {
        VersionHash.hash(number: 1, base: .none, content: key.bytes).description.prefix(8) + "-"
    }

    /// The current value's ID, which doesn't depend on the version, because counters can still add versions.
    static func currentID(in key: RegisterKey) -> String { id(of: key) + "current" }

    static func id(of version: Version, in key: RegisterKey) -> String {
        id(of: key) + version.hash.description.prefix(8)
    }
}
