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
        let stored = versions.map {
            RegisterKeys.recordType(of: key)?.init(content: records.addresses.opened(key, $0).content)
        }
        let isHidden = stored.contains { Self.hides($0, from: caller, in: records) }
        let decoded = stored.map { isHidden ? nil : $0 }
        let facts = decoded.map { record in
            Self.progress(of: record) + ((record as? any PreviewedRecord)?.facts(for: caller, at: records.now) ?? [])
        }
        func differs(_ fact: RecordFact) -> Bool {
            facts.joined().contains { $0.name == fact.name && $0.items != fact.items }
        }
        record =
            isHidden
            ? "a private record of another member company" : decoded.compactMap { Self.name(of: $0) }.first ?? key.text
        values = versions.indices.map { index in
            Value(
                id: versions[index] == current ? Self.currentID(in: key) : Self.id(of: versions[index], in: key),
                isCurrent: versions[index] == current,
                version: versions[index].number,
                provenance: stored[index].map { records.visible($0.provenance, to: caller) },
                fields: facts[index].filter { $0.visibility != .unlisted && differs($0) }.map { fact in
                    (
                        fact.name,
                        fact.visibility == .shown && !fact.items.contains(where: \.isSealed) || fact.items.isEmpty
                            ? RecordFact.text(fact.items) : "hidden"
                    )
                }
            )
        }
    }

    /// Whether a whole record is another member's secret. A number's facts hide their own values.
    private static func hides(_ record: (any RegistryRecord)?, from caller: Caller, in records: Records) -> Bool {
        guard caller.enforcedBoundary != nil else { return false }
        return switch record {
        case let customer as CustomerRecord: caller.isBarred(from: customer.id.ocn)
        case let catalog as FieldCatalog: caller.isBarred(from: catalog.ocn)
        case let hook as HookRecord: records.bars(caller, from: hook)
        case let record as any ClassifiedRecord: !record.isReadable(by: caller)
        default: false
        }
    }

    private static func name(of record: (any RegistryRecord)?) -> String? {
        switch record {
        case let merger as MergerRecord: "merger \(merger.id.uuid)"
        case let request as BlockRequestRecord: "block request \(request.id)"
        default: (record as? any PreviewedRecord)?.previewName
        }
    }

    /// How far a process has come, which a preview leaves out because it is no loss.
    private static func progress(of record: (any RegistryRecord)?) -> [RecordFact] {
        switch record {
        case let order as PortRecord: [RecordFact("state", order.state.rawValue)]
        case let reversal as PortReversalRecord: [RecordFact("state", reversal.state.rawValue)]
        case let merger as MergerRecord: [RecordFact("state", merger.state.rawValue)]
        case let request as BlockRequestRecord:
            [RecordFact("state", request.state.rawValue), RecordFact("block", request.block?.written)]
        default: []
        }
    }

    /// The part of a value's ID that names its record.
    static func id(of key: RegisterKey) -> String { hash(of: key).prefix(8) + "-" }

    static func hash(of key: RegisterKey) -> String {
        VersionHash.hash(number: 1, base: .none, content: key.bytes).description
    }

    /// The current value's ID, which doesn't depend on the version, because counters can still add versions.
    static func currentID(in key: RegisterKey) -> String { id(of: key) + "current" }

    static func id(of version: Version, in key: RegisterKey) -> String {
        id(of: key) + version.hash.description.prefix(8)
    }
}
