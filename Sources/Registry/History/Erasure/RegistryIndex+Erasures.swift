import Numbering
import Paxos
import Replication
import Wire

/// Index rows that list the erasures that a node still has to carry out in its own store.
///
/// The node deletes a row when its erasure is complete.
extension RegistryIndex {
    /// The prefix of all index rows for pending erasures.
    public static let erasures = IndexPrefix.erasure.bytes

    /// Returns the index row for a version that has erasure rules, or `nil` if the version has no such rules.
    static func erasureRow(of key: RegisterKey, _ version: Version) -> [UInt8]? {
        guard version.number > 1 else { return nil }
        let orderedIn = Redaction(key, current: version).orderedIn
        return orderedIn == 0 ? nil : erasures + "\(key) \(orderedIn)".utf8
    }

    /// Parses the record key and the version from an index row that `erasureRow` produced.
    public static func erasure(of row: [UInt8]) -> (key: RegisterKey, version: UInt64)? {
        let parts = String(decoding: row.dropFirst(), as: UTF8.self).split(separator: " ")
        guard parts.count == 2, let key = RegisterKey(checking: String(parts[0])), let version = UInt64(parts[1])
        else { return nil }
        return (key, version)
    }

    /// Whether a row says that something happened, and so stays when an erasure changes its version.
    package static func outlivesErasure(_ row: [UInt8]) -> Bool {
        isNotice(row) || [.logEntry, .jobRecord].contains(IndexPrefix(of: row))
    }
}
