import Registry
import Storage

extension IndexRules {
    /// Defines the index rows for each version of a registry record, and which registers keep their history.
    package static let registry = IndexRules(
        deferred: DeferredRows(prefix: WordIndex.prefix, WordIndex.forEachRow),
        lasting: { RegistryIndex.lastingRows(of: $0) },
        keepsHistory: { RegistryIndex.keepsHistory(of: $0) },
        { key, version in
            var rows = RegistryIndex.rows(of: key, version)
            if let row = RegistryIndex.erasureRow(of: key, version) { rows.append(row) }
            return rows
        }
    )
}
