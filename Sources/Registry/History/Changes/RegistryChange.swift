import Numbering

/// The latest version of one record in the change feed.
///
/// A record that changed several times since the client's last read appears only once. `version` shows that versions
/// were skipped, and the client can read the skipped versions from the record's history.
public struct RegistryChange: Sendable {
    /// The cursor for resuming after this change.
    public let cursor: ChangeCursor
    package let content: Content
    package let provenance: Provenance
    /// Whether the reader may see the actor and the request ID of the change.
    public let showsActor: Bool

    /// What changed. The records are boxed, because copying one takes longer than decoding it.
    package indirect enum Content: Sendable {
        case number(Versioned<NumberRecord>)
        case block(Versioned<BlockRecord>)
        case areaCode(Versioned<AreaCodeRecord>)
        case ocn(Versioned<OCNRecord>)
        case apiKey(Versioned<APIKeyRecord>)
        case account(Versioned<AccountRecord>)
        case session(Versioned<SessionRecord>)
    }

    /// The kinds of records in the feed.
    public enum Kind: String, CaseIterable, Sendable {
        case number
        case block
        case areaCode
        case ocn
        case apiKey
        case account
        case session
    }
}

extension RegistryChange.Content {
    package var kind: RegistryChange.Kind {
        switch self {
        case .number: .number
        case .block: .block
        case .areaCode: .areaCode
        case .ocn: .ocn
        case .apiKey: .apiKey
        case .account: .account
        case .session: .session
        }
    }

    package var version: UInt64 {
        switch self {
        case .number(let entry): entry.version
        case .block(let entry): entry.version
        case .areaCode(let entry): entry.version
        case .ocn(let entry): entry.version
        case .apiKey(let entry): entry.version
        case .account(let entry): entry.version
        case .session(let entry): entry.version
        }
    }

    /// The record's key, as the API formats it.
    package var key: String {
        switch self {
        case .number(let entry): entry.record.number.description
        case .block(let entry): entry.record.prefix.description
        case .areaCode(let entry): entry.record.areaCode.description
        case .ocn(let entry): entry.record.ocn.description
        case .apiKey(let entry): entry.record.id
        case .account(let entry): entry.record.mail.text
        case .session(let entry): entry.record.id.base32
        }
    }
}

/// A page of changes, in the order in which this node learned of them.
public struct ChangePage: Sendable {
    public var changes: [RegistryChange]
    /// The cursor for resuming on this or another node.
    public var next: ChangeCursor
    /// The position of `next` in this node's replication log.
    public var position: UInt64
    /// Whether more changes are already available.
    public var hasMore: Bool
    /// Whether the cursor had no position for this node, so the feed restarts and delivers every record again.
    public var isRestarted: Bool
    /// Whether the cursor is from before a restore, so that the client may have changes that the registry has lost.
    public var isRestored: Bool
    /// Whether this node keeps up with the cluster. If not, other nodes may have more changes.
    public var isCurrent: Bool
    /// When the page was read.
    public var asOf: Timestamp
}
