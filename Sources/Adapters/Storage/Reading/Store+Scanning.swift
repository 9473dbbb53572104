import Paxos
public import Replication

/// A register visited by a scan. The value is valid only during the callback.
public struct ScannedRegister: ~Copyable {
    public let key: RegisterKey
    private let row: RegisterRow
    private let settledThrough: UInt64
    private let store: Store

    init(key: RegisterKey, row: RegisterRow, settledThrough: UInt64, store: Store) {
        self.key = key
        self.row = row
        self.settledThrough = settledThrough
        self.store = store
    }

    /// Looks up this node's view of the register. The result would be `nil` only if the register had been deleted,
    /// which never happens.
    public func chosenVersion() -> ChosenVersion? {
        store.reading { database in
            switch try store.view(row, of: key, settledThrough: settledThrough, database) {
            case .version(let version): version
            case .movedOn: try store.chosenVersion(key, database)
            }
        }
    }
}

/// Whether a scan continues.
public enum ScanStep: Hashable, Sendable {
    case next
    case stop
}

extension Store {
    /// Visits the registers of a range in key order. This method suits searches that examine many registers but return
    /// only a few.
    ///
    /// Registers whose newest version is not yet known to be chosen are included. Rows written during the scan are not
    /// visible.
    public func scanKeys(_ range: KeyRange, _ body: (borrowing ScannedRegister) -> ScanStep) {
        guard !range.isEmpty else { return }
        reading { database in
            let settledThrough = applied.settledThrough
            let rows = RowIterator(database, .register, from: range.first, to: range.end)
            while rows.isValid {
                let register = ScannedRegister(
                    key: try Self.registerKey(rows.key),
                    row: try RegisterRow(rows.value),
                    settledThrough: settledThrough,
                    store: self
                )
                if body(register) == .stop { return }
                rows.next()
            }
            try rows.check()
        }
    }

    /// Returns the registers of a range that have a known chosen version, in key order.
    ///
    /// - Returns: At most `limit` registers. To get the next page, pass `range.after(last.key)`.
    public func scanChosen(_ range: KeyRange, limit: Int) -> [ChosenVersion] {
        var found: [ChosenVersion] = []
        guard limit > 0 else { return [] }
        scanKeys(range) { register in
            if let version = register.chosenVersion(), version.version != nil { found.append(version) }
            return found.count < limit ? .next : .stop
        }
        return found
    }

    /// Calls `body` with the number and content of each chosen version in a range, in key order. This method suits a
    /// pass over the whole store: it copies nothing, and evicts nothing from the cache.
    ///
    /// - Returns: The last key examined, or `nil` if the range has fewer than `limit` registers.
    public func skim(_ range: KeyRange, limit: Int, _ body: (UInt64, UnsafeRawBufferPointer) -> Void) -> RegisterKey? {
        guard !range.isEmpty else { return nil }
        return reading { database in
            let settledThrough = applied.settledThrough
            let rows = RowIterator(database, .register, from: range.first, to: range.end, isPassing: true)
            var left = limit
            while rows.isValid {
                let row = try RegisterRow(rows.value)
                if row.feedSequence <= settledThrough {
                    body(row.number, row.content)
                } else if let version = try chosenVersion(Self.registerKey(rows.key), database)?.version {
                    version.content.withUnsafeBytes { body(version.number, $0) }
                }
                left -= 1
                if left == 0 { return try Self.registerKey(rows.key) }
                rows.next()
            }
            try rows.check()
            return nil
        }
    }

    static func registerKey(_ bytes: UnsafeRawBufferPointer) throws(MalformedRow) -> RegisterKey {
        guard let key = RegisterKey(checking: bytes) else { throw MalformedRow(what: "register key") }
        return key
    }
}
