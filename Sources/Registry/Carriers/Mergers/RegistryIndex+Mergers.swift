import Numbering

/// Index rows for carrier mergers.
extension RegistryIndex {
    static let mergers = IndexPrefix.merger.bytes
    static let unfinishedMergers = IndexPrefix.unfinishedMerger.bytes

    static func mergerRows(of merger: MergerRecord) -> [[UInt8]] {
        let id = merger.id.base32.utf8
        let isUnfinished = merger.state == .running || merger.deactivation != nil
        return [mergers + newestFirst(merger.startedAt) + id] + (isUnfinished ? [unfinishedMergers + id] : [])
    }

    /// Returns the ID at the end of the row of a merger, port order or port reversal.
    static func trailingID(of row: [UInt8]) -> Identifier? {
        Identifier(base32: String(decoding: row.suffix(26), as: UTF8.self))
    }
}
