import Replication

/// The keys of `meta`. Values are 8-byte numbers unless noted otherwise.
enum MetaKey {
    /// The text of the identity file, which proves that the file and the database belong together.
    static let identity = [UInt8]("identity".utf8)
    /// See `RoundBound`.
    static let roundBound = [UInt8]("round-bound".utf8)
    /// Every acceptance up to this feed position is chosen or superseded.
    static let settledThrough = [UInt8]("settled-through".utf8)
    /// How many synced batches this store has ever written, this one included.
    static let commitSequence = [UInt8]("commit-sequence".utf8)

    /// Set to 1 once the store is known to have lost votes or promises.
    static let quarantine = [UInt8]("quarantine".utf8)

    /// `membership` holds the membership that this store has entered. `sealed` holds the membership for which this
    /// store has sealed its earlier epochs. Each value is the content of that membership's register.
    static let membership = [UInt8]("membership".utf8)
    static let sealed = [UInt8]("sealed".utf8)

    /// The version of a register whose erasure is complete in this store's files.
    static func purged(_ key: RegisterKey) -> [UInt8] { [UInt8]("purged/".utf8) + key.bytes }

    private static let witnessPrefix = [UInt8]("witness/".utf8)

    /// The key for the highest feed position and round bound seen from another node's store.
    static func witness(_ store: StoreID) -> [UInt8] { witnessPrefix + [UInt8](ordered: store.rawValue) }

    /// The keys of all witnesses.
    static let witnesses = witnessPrefix
    static let witnessesEnd = [UInt8]("witness0".utf8)

    private static let cursorPrefix = [UInt8]("cursor/".utf8)

    /// The key for the position through which another store's feed has been replicated.
    static func cursor(_ store: StoreID) -> [UInt8] { cursorPrefix + [UInt8](ordered: store.rawValue) }

    /// The keys of all cursors.
    static let cursors = cursorPrefix
    static let cursorsEnd = [UInt8]("cursor0".utf8)

    /// Parses the store ID from the key of a cursor or a witness.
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

    static func number(_ value: UnsafeRawBufferPointer) throws(MalformedRow) -> UInt64 {
        var reader = RowReader(value, "meta")
        let number = try reader.ordered()
        try reader.end()
        return number
    }
}
