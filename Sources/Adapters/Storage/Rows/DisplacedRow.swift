import Paxos
import Replication

/// A row of the `meta` column family that holds a displaced version of a forked register.
///
/// Key: `displaced/`, the version's hash in 16 bytes, and then the key of its `HistoryRow`. The value is that of a
/// `HistoryRow`.
enum DisplacedRow {
    static let keys = [UInt8]("displaced/".utf8)
    static let keysEnd = [UInt8]("displaced0".utf8)

    static func key(_ key: RegisterKey, _ version: Version) -> [UInt8] {
        var bytes = keys
        bytes.append(version.hash)
        return bytes + HistoryRow.key(key, version.number)
    }

    static func decode(
        key: UnsafeRawBufferPointer,
        value: UnsafeRawBufferPointer
    ) throws(MalformedRow) -> (key: RegisterKey, version: Version) {
        let name = UnsafeRawBufferPointer(rebasing: key.dropFirst(keys.count + 16).dropLast(9))
        guard let register = RegisterKey(checking: name) else { throw MalformedRow(what: "displaced") }
        return (register, try HistoryRow.decode(value, number: try HistoryRow.number(key)))
    }
}
