import Numbering
import Paxos
import Replication
import Wire

/// A node's index has the private values that the node can read, in plain text, and nothing of the others.
extension Keyring {
    /// Returns a version's index rows, except those of `WordIndex`. This is a pure function.
    package func indexRows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        var lacking: [CompanyKeyName] = []
        var rows = RegistryIndex.rows(of: key, indexed(key, version, in: .rows, lacking: &lacking))
        for name in lacking { rows.append(RegistryIndex.unindexedRow(name)) }
        return rows
    }

    package func forEachWordRow(of key: RegisterKey, _ version: Version, _ body: ([UInt8]) -> Void) {
        var lacking: [CompanyKeyName] = []
        WordIndex.forEachRow(of: key, indexed(key, version, in: .words, lacking: &lacking), body)
    }

    /// Opens only the values from which one part of the index is built. The rows record the missing keys for both.
    private func indexed(
        _ key: RegisterKey,
        _ version: Version,
        in part: PrivateLayout.IndexPart,
        lacking: inout [CompanyKeyName]
    ) -> Version {
        guard version.mayHaveSealedValues, let layout = PrivateLayout.of(key) else { return version }
        let content = layout.rewriting(version.content) { value in
            guard let index = value.slot.index, index == part || part == .rows else { return nil }
            let readers = Envelope.readers(of: value)
            guard hasKey(among: readers) else {
                for name in readers where !lacking.contains(name) { lacking.append(name) }
                return nil
            }
            return index == part ? opened(value) : nil
        }
        return version.showing(content)
    }
}

extension RegistryIndex {
    static func unindexedRow(_ key: CompanyKeyName) -> [UInt8] { IndexPrefix.unindexedKey.row(key.description) }
}
