public import Paxos
public import Replication

/// Defines a version's index rows, as opaque keys in byte order.
///
/// The index has the rows of each register's latest chosen version, and the lasting rows of its earlier ones. A record can
/// change after a walk has begun, so readers must confirm each match against the record itself.
public struct IndexRules: Sendable {
    /// Names these rules. If a store's index was built under another name, the store rebuilds it.
    let version: String
    /// Calls the closure with each row of a version. It must be a pure function, because it is called again to find the
    /// rows to remove.
    let forEachRow: @Sendable (RegisterKey, Version, (UnsafeRawBufferPointer) -> Void) -> Void
    /// Returns the rows that remain until `Store.forgetIndex` deletes them. It gets the rows that a version has and the
    /// next one lacks, or all rows of a version that is added to the history in another way.
    let lasting: @Sendable ([[UInt8]]) -> [[UInt8]]
    /// Whether a row stays although an erasure has removed what it was derived from.
    let outlivesErasure: @Sendable ([UInt8]) -> Bool
    /// Whether the history keeps all versions of a register. Otherwise it keeps only the chosen version before the latest
    /// acceptance, which readers see until that one is chosen. Such a register must have no rows.
    let keepsHistory: @Sendable (RegisterKey) -> Bool
    /// The first bytes of the notes, which format 1 kept among the index rows.
    let notePrefixes: [[UInt8]]

    public init(
        version: String,
        lasting: @escaping @Sendable ([[UInt8]]) -> [[UInt8]] = { _ in [] },
        outlivesErasure: @escaping @Sendable ([UInt8]) -> Bool = { _ in false },
        keepsHistory: @escaping @Sendable (RegisterKey) -> Bool = { _ in true },
        notePrefixes: [[UInt8]] = [],
        forEachRow: @escaping @Sendable (RegisterKey, Version, (UnsafeRawBufferPointer) -> Void) -> Void
    ) {
        self.version = version
        self.lasting = lasting
        self.outlivesErasure = outlivesErasure
        self.keepsHistory = keepsHistory
        self.notePrefixes = notePrefixes
        self.forEachRow = forEachRow
    }

    func rows(_ key: RegisterKey, _ version: Version) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        forEachRow(key, version) { rows.append([UInt8]($0)) }
        return rows
    }

    /// Adds the changes that take the index from one chosen version of a register to a later one.
    func replace(_ old: Version?, with new: Version, of key: RegisterKey, in changes: inout IndexChanges) {
        guard let old else { return forEachRow(key, new) { changes.put($0) } }
        guard old.hash != new.hash else { return }
        let (before, after) = (rows(key, old), rows(key, new))
        let past: [[UInt8]] = before.filter { !after.contains($0) }
        for row in past { changes.delete(row) }
        for row in lasting(past) + after.filter({ !before.contains($0) }) { changes.put(row) }
    }
}
