import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Remembers that this node has met a record that routes depend on and that it can't read.
///
/// Only a newer release writes such a record. It would look like a missing one, and is unlikely to be the only one, so
/// the node stops serving routes until it is restarted.
final class NewerData: Sendable {
    /// The kinds of records that routes take from `ReferenceData`, which ignores unreadable versions.
    static let tableKinds: Set<Character> = RegisterKind.letters(where: \.isReadByRoutes)

    private let flag = Atomic(false)

    var isFound: Bool { flag.load(ordering: .relaxed) }

    /// Decodes a record that routes depend on.
    func read<Record: StoredRecord>(_ version: Version?, as type: Record.Type) -> Record? {
        guard let version else { return nil }
        return noting(Record(content: version.content))
    }

    /// Returns what was decoded from a record that routes depend on, which is `nil` if the record is unreadable.
    func noting<Decoded>(_ decoded: Decoded?) -> Decoded? {
        if decoded == nil { flag.store(true, ordering: .relaxed) }
        return decoded
    }

    /// Checks a version, if it has one of the `tableKinds` or is a block's.
    func check(_ key: RegisterKey, _ version: Version) {
        guard let kind = RegisterKeys.kind(of: key) else { return }
        if kind == .block { _ = noting(try? RecordCodec.decodeBlockListing(version.content)) }
        if kind.declaration.isReadByRoutes { _ = noting(kind.declaration.type.init(content: version.content)) }
    }
}

extension Records {
    /// Returns a record that routes depend on from the local replica.
    func localForRouting<Record: StoredRecord>(_ key: RegisterKey, as type: Record.Type) -> Record? {
        newerData.read(stored.local(key)?.version, as: type)
    }
}
