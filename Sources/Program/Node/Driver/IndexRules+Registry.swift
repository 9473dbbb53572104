import Registry
import Storage

extension IndexRules {
    /// Which index rows a version of the registry's records has, and of which registers earlier versions are kept.
    package static let registry = IndexRules(
        lasting: { RegistryIndex.lastingRows(of: $0) },
        keepsHistory: { RegistryIndex.keepsHistory(of: $0) },
        { key, version in
            var rows = RegistryIndex.rows(of: key, version)
            if let row = RegistryIndex.erasureRow(of: key, version) { rows.append(row) }
            return rows
        }
    )
}
