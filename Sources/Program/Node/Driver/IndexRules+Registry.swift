import Registry
import Storage

extension IndexRules {
    /// Defines the index rows for each version of a registry record, and which registers keep their history.
    package static func registry(_ keyring: Keyring) -> IndexRules {
        IndexRules(
            version: keyring.indexVersion,
            lasting: { RegistryIndex.lastingRows(of: $0) },
            outlivesErasure: { RegistryIndex.outlivesErasure($0) },
            keepsHistory: { RegistryIndex.keepsHistory(of: $0) },
            notePrefixes: NotePrefix.allCases.map(\.bytes),
            forEachRow: { keyring.forEachIndexRow(of: $0, $1, $2) }
        )
    }
}
