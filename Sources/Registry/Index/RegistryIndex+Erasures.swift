import Numbering
import Paxos
import Replication
import Wire

/// The rows that are a node's list of erasures to carry out in its own store.
///
///     "z" key " " version     a record, and the version that ordered its latest erasure
///
/// A row is written in the same batch as the acceptance, so no crash can lose it. The node deletes it when the work is done.
extension RegistryIndex {
    /// What all of these rows begin with.
    public static let erasures = [UInt8(ascii: "z")]

    /// What the rows begin with that hold a name, a location, a tag, a reference or a customer.
    public static let personalPrefixes = ["en", "er", "f", "i", "w"].map { Array($0.utf8) }

    /// Returns the row of a version with erasure rules, or `nil` for any other.
    public static func erasureRow(of key: RegisterKey, _ version: Version) -> [UInt8]? {
        let orderedIn = Redaction(key, current: version).orderedIn
        return orderedIn == 0 ? nil : erasures + "\(key) \(orderedIn)".utf8
    }

    /// Reads what `erasureRow` writes.
    public static func erasure(of row: [UInt8]) -> (key: RegisterKey, version: UInt64)? {
        let parts = String(decoding: row.dropFirst(), as: UTF8.self).split(separator: " ")
        guard parts.count == 2, let key = RegisterKey(checking: String(parts[0])), let version = UInt64(parts[1])
        else { return nil }
        return (key, version)
    }

    /// Returns the record that a row under one of `personalPrefixes` belongs to.
    public static func owner(ofPersonalRow row: [UInt8]) -> RegisterKey? {
        if let id = customer(row) { return RegisterKeys.key(id) }
        return read(row).map { RegisterKeys.key($0.number) }
    }

    /// Whether a record has rows under `personalPrefixes`.
    public static func hasPersonalRows(_ key: RegisterKey) -> Bool {
        [.number, .customer].contains(RegisterKeys.kind(of: key))
    }
}
