import Paxos
import Registry
import Replication

/// The index of a node, which has the private values that its keys open.
struct MemoryIndex {
    private var keyring: Keyring = .empty
    var rows: SortedRows = SortedRows()

    mutating func replace(_ old: Version?, with new: Version?, of key: RegisterKey) {
        let current = rows(of: key, new)
        let obsolete = rows(of: key, old).filter { !current.contains($0) }
        for row in obsolete { rows.remove(row) }
        for row in current + RegistryIndex.lastingRows(of: obsolete) { rows.insert(row) }
    }

    /// Returns the index that a node with other keys builds from the same registers.
    func rebuilt(with keyring: Keyring, from registers: [RegisterKey: [Version]]) -> MemoryIndex {
        var index = self
        index.keyring = keyring
        for row in registers.flatMap({ rows(of: $0, $1.last) }) { index.rows.remove(row) }
        for row in registers.flatMap({ index.rows(of: $0, $1.last) }) { index.rows.insert(row) }
        return index
    }

    private func rows(of key: RegisterKey, _ version: Version?) -> [[UInt8]] {
        version.map { keyring.indexRows(of: key, $0) } ?? []
    }
}

extension Keyring {
    package func indexRows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        forEachIndexRow(of: key, version) { rows.append([UInt8]($0)) }
        return rows
    }
}
