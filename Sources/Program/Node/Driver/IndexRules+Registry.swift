import Registry
import Storage

extension IndexRules {
    /// Defines the index rows for each version of a registry record, and which registers keep their history.
    package static func registry(_ keyring: Keyring) -> IndexRules {
        IndexRules(
            deferred: DeferredRows(prefix: WordIndex.prefix) { keyring.forEachWordRow(of: $0, $1, $2) },
            lasting: { RegistryIndex.lastingRows(of: $0) },
            keepsHistory: { RegistryIndex.keepsHistory(of: $0) },
            { key, version in
                var rows = keyring.indexRows(of: key, version)
                if let row = RegistryIndex.erasureRow(of: key, version) { rows.append(row) }
                return rows
            }
        )
    }

    /// The rules without any company's key.
    package static let registry: IndexRules = registry(.empty)
}
