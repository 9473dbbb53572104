import Numbering
import Paxos

/// One version of a record, as the history shows it.
public struct HistoryEntry: Sendable {
    public let version: UInt64
    package let provenance: Provenance
    /// What changed, as far as the reader is allowed to see the changes. Secrets appear as "changed".
    public let changes: [TableChange]
    public let hash: ValueHash
    /// The hash of the previous version, or `.none` for the first version.
    public let base: ValueHash
    public let erasure: HistoryErasure
    /// The user's action on a port order or a reversal that a node carried out with this version of a number.
    package internal(set) var initiator: Provenance?
    /// The name of the person or API key that made the change, if the reader may know it.
    package internal(set) var actorName: String?
    public internal(set) var portOutcome: PortOutcome?
}

/// A page of a record's versions, oldest first.
public struct RecordHistory: Sendable {
    /// The versions that the reader may see.
    public let entries: [HistoryEntry]
    /// The flaw in this page's hash chain, or `nil` if every version follows from the previous one. The first version
    /// on this page is checked against the last version of the previous page.
    public let flaw: HistoryFlaw?
    /// The version after which the next page begins, or `nil` on the last page. An empty page can still have a next
    /// page.
    public let next: UInt64?
    /// When the history page was read.
    public let asOf: Timestamp
}

/// A change that one version made to one field of a record.
public struct TableChange: Hashable, Sendable {
    /// The field's name in the API.
    public let field: String
    /// The previous value, or `nil` if there was none.
    public let old: String?
    /// The new value, or `nil` if there is none.
    public let new: String?

    package init(field: String, old: String?, new: String?) {
        self.field = field
        self.old = old
        self.new = new
    }
}

extension TableChange {
    package var isSecret: Bool { NumberField(rawValue: field)?.access == .secret }

    /// Returns the changes to custom fields that a caller can see.
    static func custom(from old: NumberRecord?, to new: NumberRecord, for caller: Caller) -> [TableChange] {
        new.custom(shownTo: caller).changes(from: old?.custom(shownTo: caller) ?? []).map {
            TableChange(field: $0.key, old: $0.old, new: $0.new)
        }
    }
}

/// The reason a history fails verification.
public enum HistoryFlaw: Hashable, Sendable {
    /// No reachable node has this version.
    case missing(version: UInt64)
    /// The version's content does not match its hash.
    case wrongHash(version: UInt64)
    /// The version does not refer to the hash of the previous version.
    case brokenChain(version: UInt64)
    /// This node cannot decode the version's content.
    case unreadable(version: UInt64)
}
