import Paxos
import Replication

/// A database that passed all checks, together with its metadata.
struct OpenedStore {
    let layout: StoreLayout
    let identity: StoreIdentity
    let database: OpenDatabase
    let pausesCompactions: Bool
    let settledThrough: UInt64
    let lastPosition: UInt64
    let commitSequence: UInt64
    let origin: StoreOrigin?
    let witness: TailWitness
    /// The progress recorded in the witness file, if the database is behind that point and has therefore lost writes.
    let lost: StoreWitness?

    /// Runs the cheap checks first, so that nothing is opened or changed until the store is known to belong to this
    /// node.
    init(
        _ layout: StoreLayout,
        expecting expected: (clusterID: String, node: NodeID),
        options: StoreOptions,
        _ rules: IndexRules,
        isDowngrading: Bool = false
    ) throws(StoreError) {
        guard Directory.exists(layout.path) else { throw .missing(layout.path, what: "the directory does not exist") }
        guard try Directory.firstEntry(layout.path) != nil else {
            throw .missing(layout.path, what: "the directory is empty")
        }
        let identity = try OpenedStore.readIdentity(layout)
        guard identity.clusterID == expected.clusterID, identity.node == expected.node else {
            throw .wrongIdentity(layout.path, found: identity, expected: expected)
        }
        if let reason = try Store.failure(at: layout.path) { throw .failedBefore(layout.path, reason: reason) }
        if (try? layout.checkRoom()) == nil {
            // A copy that a crash left behind may be what fills the disk.
            for copy in [layout.checkpoint, layout.incoming] { try Directory.remove(copy) }
            try layout.checkRoom()
        }
        self.layout = layout
        self.identity = identity
        let stored = Directory.bytes(in: layout.database, suffix: ".sst")
        let pausesCompactions: Bool =
            DiskSpace.freeBytes(at: layout.path).map {
                CompactionPause.isDue(free: $0, stored: stored, isPaused: false)
            }
            ?? false
        self.pausesCompactions = pausesCompactions
        func open(addsFormerIndex: Bool) throws -> OpenDatabase {
            let database = try OpenDatabase(
                path: layout.database,
                options: options,
                creating: false,
                pausesCompactions: pausesCompactions,
                addsFormerIndex: addsFormerIndex
            )
            let found: StoreIdentity? = try database.identity()
            guard found == identity else {
                throw StoreError.mixed(layout.path, file: "\(identity)", database: found?.description ?? "unknown")
            }
            return database
        }
        do {
            if OpenDatabase.families(at: layout.database).contains(.formerIndex) {
                try FormatChange.upgrade(open(addsFormerIndex: false), identity, in: layout, notes: rules.notePrefixes)
            }
            database = try open(addsFormerIndex: isDowngrading)
            // The database's lock now shows that no other process uses these files.
            try Directory.create(layout.scratch)
            try Directory.empty(layout.scratch)
            settledThrough = try database.number(MetaKey.settledThrough)
            commitSequence = try database.number(MetaKey.commitSequence)
            lastPosition = try database.lastFeedPosition()
            origin = try database.get(.meta, MetaKey.origin) { row in try row.map { try MetaKey.origin($0) } }
            witness = try TailWitness(path: layout.witnessFile)
            let held = StoreWitness(
                feedSequence: max(lastPosition, settledThrough),
                roundBound: try database.number(MetaKey.roundBound)
            )
            lost = held.isBehind(witness.witness) ? witness.witness : nil
        } catch let error as StoreError {
            throw error
        } catch {
            throw OpenedStore.refusal(error, layout)
        }
    }

    static func readIdentity(_ layout: StoreLayout) throws(StoreError) -> StoreIdentity {
        guard let text = try DurableFile.read(layout.identityFile) else { throw .unfinished(layout.path) }
        switch StoreIdentity.parse(text) {
        case .identity(let identity): return identity
        case .newer(let format): throw .newerFormat(layout.path, found: format)
        case .unreadable: throw .unfinished(layout.path)
        }
    }

    /// Translates a RocksDB error into one that an operator can act on.
    static func refusal(_ error: any Error, _ layout: StoreLayout) -> StoreError {
        switch error {
        case let error as DatabaseError where error.isLockConflict: .inUse(layout.path)
        case let error as DatabaseError where error.isSystemRefusal: .unopenable(layout.path, cause: error.text)
        case let error as DatabaseError: .corrupted(layout.path, cause: error.text)
        case let error as MalformedRow: .corrupted(layout.path, cause: "a \(error.what) row is malformed")
        default: .corrupted(layout.path, cause: "\(error)")
        }
    }
}

extension OpenDatabase {
    /// Returns the identity that the database has recorded, in whichever format.
    func identity() throws -> StoreIdentity? {
        try get(.meta, MetaKey.identity) { row in
            guard let row, case .identity(let identity) = StoreIdentity.parse(String(decoding: row, as: UTF8.self))
            else { return nil }
            return identity
        }
    }

    /// Records the store's identity.
    func write(_ identity: StoreIdentity, _ membership: Membership?) throws(DatabaseError) {
        let batch = WriteBatch(self)
        batch.put(.meta, MetaKey.identity, [UInt8](identity.text.utf8))
        if let membership { batch.put(.meta, MetaKey.membership, membership.content) }
        try write(batch, synced: true)
    }

    /// Returns a number from the `meta` column family, or 0 if the number was never written.
    func number(_ key: [UInt8]) throws -> UInt64 {
        try get(.meta, key) { row in try row.map(MetaKey.number) ?? 0 }
    }

    /// Returns the last position in the replication log, or 0 if the log is empty. The last position is also the
    /// highest position ever written, because a log row is deleted only when a row is added at a higher position.
    func lastFeedPosition() throws -> UInt64 {
        let rows = RowIterator(lastOf: .feed, self)
        guard rows.isValid else {
            try rows.check()
            return 0
        }
        return try FeedRow.position(rows.key)
    }
}
