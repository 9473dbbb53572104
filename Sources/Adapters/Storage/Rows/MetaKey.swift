import Paxos
import Replication

/// The keys of the `meta` column family. Values are 8-byte numbers unless noted otherwise.
enum MetaKey {
    /// The key for a copy of the identity file's text. The copy proves that the file and the database belong together.
    static let identity = [UInt8]("identity".utf8)
    /// See `RoundBound`.
    static let roundBound = [UInt8]("round-bound".utf8)
    /// The key for the settled position. Every value accepted up to that position in the replication log is chosen or
    /// superseded.
    static let settledThrough = [UInt8]("settled-through".utf8)
    /// The key for the total number of synced batches that this store has written, including the batch that stores the
    /// count.
    static let commitSequence = [UInt8]("commit-sequence".utf8)
    /// The key for the list of the index's runs. See `IndexFiles`.
    static let index: [UInt8] = Array("index".utf8)
    /// The key for the `StoreOrigin` of a store that began as a copy: the node, and then the position.
    static let origin = [UInt8]("origin".utf8)

    /// The key for a flag that is set to 1 once the store is known to have lost Paxos votes or promises.
    static let quarantine = [UInt8]("quarantine".utf8)

    /// `membership` holds the membership that this store has entered. `sealed` holds the membership for which this
    /// store has sealed its earlier epochs. Each value is the content of that membership's register.
    static let membership = [UInt8]("membership".utf8)
    static let sealed = [UInt8]("sealed".utf8)

    /// The key under which the store records the latest version of a register whose erasure request has been carried
    /// out in the store's files.
    static func purged(_ key: RegisterKey) -> [UInt8] { purges + key.bytes }

    /// The key prefix shared by all purge entries.
    private static let purges = [UInt8]("purged/".utf8)

    /// The start of the keys that say whose history got versions while the log ended at a position. Such versions have no
    /// entry in the log, from which the index could derive them after a crash. The register's key follows.
    static func addedHistory(at position: UInt64) -> [UInt8] { Array("added/".utf8) + [UInt8](ordered: position) }

    /// The key prefix of the index rows that the next purge removes.
    static let erasedRows: [UInt8] = Array("erased/".utf8)

    /// An empty row stands for every deleted row in the index.
    static func erasedRow(_ row: [UInt8], of key: RegisterKey) -> [UInt8] { erasedRows + key.bytes + [0] + row }

    static func erasedRow(_ listed: [UInt8]) throws(MalformedRow) -> (key: RegisterKey, row: [UInt8]) {
        guard let end = listed.firstIndex(of: 0),
            let key = listed[erasedRows.count..<end].withUnsafeBytes({ RegisterKey(checking: $0) })
        else { throw MalformedRow(what: "meta") }
        return (key, Array(listed[(end + 1)...]))
    }

    private static let witnessPrefix = [UInt8]("witness/".utf8)

    /// The key for the highest replication log position and round bound seen from another node's store.
    static func witness(_ store: StoreID) -> [UInt8] { witnessPrefix + [UInt8](ordered: store.rawValue) }

    /// The key prefix shared by all witness entries.
    static let witnesses = witnessPrefix
    static let witnessesEnd = [UInt8]("witness0".utf8)

    /// The key for the latest `StoreMark` of another node's store: its run, and then its witness.
    static func mark(_ store: StoreID) -> [UInt8] { marks + [UInt8](ordered: store.rawValue) }

    /// The key prefix shared by all marks.
    static let marks = [UInt8]("mark/".utf8)
    static let marksEnd = [UInt8]("mark0".utf8)

    /// The key for this store's `StorePast`, which is a sequence of marks.
    static let past = [UInt8]("past".utf8)

    private static let cursorPrefix = [UInt8]("cursor/".utf8)

    /// The key for the position through which this node has copied another store's replication log.
    static func cursor(_ store: StoreID) -> [UInt8] { cursorPrefix + [UInt8](ordered: store.rawValue) }

    /// The key prefix shared by all replication cursors.
    static let cursors = cursorPrefix
    static let cursorsEnd = [UInt8]("cursor0".utf8)

    /// Parses the store ID from the key of a cursor, a witness or a mark.
    static func store(_ key: UnsafeRawBufferPointer) throws(MalformedRow) -> StoreID {
        guard let slash = key.firstIndex(of: UInt8(ascii: "/")) else { throw MalformedRow(what: "meta") }
        var reader = RowReader(UnsafeRawBufferPointer(rebasing: key[(slash + 1)...]), "meta")
        let store = try reader.ordered()
        try reader.end()
        return StoreID(store)
    }

    static func witness(_ value: UnsafeRawBufferPointer) throws(MalformedRow) -> StoreWitness {
        var reader = RowReader(value, "witness")
        let feedSequence = try reader.ordered()
        let roundBound = try reader.ordered()
        try reader.end()
        return StoreWitness(feedSequence: feedSequence, roundBound: roundBound)
    }

    static func row(_ marks: [StoreMark]) -> [UInt8] {
        marks.flatMap { [$0.run, $0.witness.feedSequence, $0.witness.roundBound].flatMap([UInt8].init(ordered:)) }
    }

    static func marks(in value: UnsafeRawBufferPointer) throws(MalformedRow) -> [StoreMark] {
        var reader = RowReader(value, "mark")
        var marks: [StoreMark] = []
        for _ in 0..<value.count / 24 {
            let run = try reader.ordered()
            let witness = StoreWitness(feedSequence: try reader.ordered(), roundBound: try reader.ordered())
            marks.append(StoreMark(run: run, witness: witness))
        }
        try reader.end()
        return marks
    }

    static func origin(_ value: UnsafeRawBufferPointer) throws(MalformedRow) -> StoreOrigin {
        var reader = RowReader(value, "origin")
        guard let node = NodeID(checking: try reader.ordered()) else { throw reader.malformed }
        return StoreOrigin(node: node, through: try reader.ordered())
    }

    static func number(_ value: UnsafeRawBufferPointer) throws(MalformedRow) -> UInt64 {
        var reader = RowReader(value, "meta")
        let number = try reader.ordered()
        try reader.end()
        return number
    }
}
