import Numbering
import Paxos
import Replication
import Wire

/// A node's index has the private values that the node can read, in plain text, and nothing of the others.
extension Keyring {
    /// Names what the index is derived by. A node that starts with other rules or other keys rebuilds its index.
    package var indexVersion: String {
        (["\(RegistryIndex.version)"] + keys.map(\.publicKey.name.description).sorted()).joined(separator: " ")
    }

    /// Calls `body` with each index row of a version. This is a pure function.
    package func forEachIndexRow(of key: RegisterKey, _ version: Version, _ body: (UnsafeRawBufferPointer) -> Void) {
        RegistryIndex.forEachRow(of: key, indexed(key, version), body)
        RegistryIndex.forEachAddressRow(of: key, version, body)
        RegistryIndex.erasureRow(of: key, version)?.withUnsafeBytes(body)
    }

    /// Returns the rows by which 0.6.0 knows that it must index the values of a key, should it get that key later.
    package func rowsOfMissingKeys(in charter: Charter) -> [[UInt8]] {
        charter.keys.values.joined().filter { !has($0) }.map { Array("eK\($0.name)".utf8) }
    }

    /// Opens only the values from which the index is built.
    private func indexed(_ key: RegisterKey, _ version: Version) -> Version {
        guard !keys.isEmpty, version.mayHaveSealedValues, let layout = PrivateLayout.of(key) else { return version }
        let content = layout.rewriting(version.content) { value in
            value.slot.isIndexed && hasKey(among: Envelope.readers(of: value)) ? opened(value) : nil
        }
        return version.showing(content)
    }
}
