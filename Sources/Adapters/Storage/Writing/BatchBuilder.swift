import Paxos
import Replication

/// Turns store writes into the rows of one batch (safety rule 24).
///
/// Registers are sorted by key, because RocksDB starts the search for a new row's position at the
/// previously inserted row. Writes to the same row keep their order.
struct BatchBuilder {
    private let rules: IndexRules
    private var registers: [(key: RegisterKey, write: Int)] = []
    // Buffers that are reused for each row.
    private var key: [UInt8] = []
    private var value: [UInt8] = []
    private var leftBranches: [(key: RegisterKey, displaced: Version, shared: Set<ValueHash>)] = []

    /// Whether the batch has to be synced.
    private(set) var mustSync = false
    /// The replication log's last position, with this batch.
    private(set) var lastPosition: UInt64
    /// The number of versions in the batch, accepted or earlier.
    private(set) var versions: Int = 0
    /// The last round bound in the batch, or 0 if there is none.
    private(set) var roundBound: UInt64 = 0
    /// The last settled position in the batch, or 0 if there is none.
    private(set) var settledThrough: UInt64 = 0

    init(rules: IndexRules, after position: UInt64) {
        self.rules = rules
        lastPosition = position
    }

    /// Adds all writes to a batch. Call this method only once per batch.
    mutating func add(_ writes: [StoreWrite], to batch: borrowing WriteBatch) {
        registers.reserveCapacity(writes.count)
        for place in writes.indices {
            add(writes[place], at: place, to: batch)
            if let key = Self.addedHistory(in: writes[place...]) {
                batch.put(.meta, MetaKey.addedHistory(at: lastPosition) + key.bytes, [])
            }
        }
        registers.sort { $0.key < $1.key }
        for (key, place) in registers {
            if case .accept(_, let row, _, _) = writes[place] { putRegister(key, row, to: batch) }
        }
    }

    /// Lists the index rows of the branches that the batch leaves for the next purge, because no erasure could find them
    /// afterward. The empty row stands for those of versions that the other branch has overwritten.
    func listRowsOfLeftBranches(in database: OpenDatabase, to batch: borrowing WriteBatch) throws {
        for (key, displaced, shared) in leftBranches {
            let versions: [Version] = try database.history(key, 1...UInt64.max, limit: .max) + [displaced]
            // The rows of a version that both branches have can be among those that outlive an erasure.
            for row in [[]] + versions.filter({ !shared.contains($0.hash) }).flatMap({ rules.rows(key, $0) }) {
                batch.put(.meta, MetaKey.erasedRow(row, of: key), [])
            }
        }
    }

    /// Returns the register whose history the first write adds to, unless the next write leads to it anyway.
    private static func addedHistory(in writes: ArraySlice<StoreWrite>) -> RegisterKey? {
        switch writes[writes.startIndex] {
        case .history(let key, _), .leaveBranch(let key, _, _):
            switch writes.dropFirst().first {
            case .history(key, _)?, .accept(key, _, _, _)?: nil
            default: key
            }
        default: nil
        }
    }

    private mutating func add(_ write: StoreWrite, at place: Int, to batch: borrowing WriteBatch) {
        if write.mustSync { mustSync = true }
        switch write {
        case .roundBound(let bound):
            roundBound = max(roundBound, bound)
            batch.put(.meta, MetaKey.roundBound, [UInt8](ordered: bound))
        case .accept(let key, let row, let replacing, let settledBase):
            precondition(row.feedSequence > max(lastPosition, replacing), "feed positions rise")
            lastPosition = row.feedSequence
            registers.append((key, place))
            putFeed(key, row.accepted.ballot, at: row.feedSequence, isChosen: false, to: batch)
            if replacing != 0 { batch.delete(.feed, [UInt8](ordered: replacing)) }
            versions += 1
            if let settledBase {
                putHistory(key, settledBase, to: batch)
                if !rules.keepsHistory(key) {
                    batch.delete(.history, from: HistoryRow.key(key, 0), to: HistoryRow.key(key, settledBase.number))
                }
            }
        case .chosen:
            break
        case .history(let key, let version):
            putHistory(key, version, to: batch)
            versions += 1
        case .displaced(let key, let version):
            startRow()
            HistoryRow.encode(version, into: &value)
            batch.put(.meta, DisplacedRow.key(key, version), value)
        case .leaveBranch(let key, let displaced, let history):
            batch.delete(.meta, DisplacedRow.key(key, displaced))
            batch.delete(.history, from: HistoryRow.key(key, 0), to: HistoryRow.key(key, .max))
            leftBranches.append((key, displaced, Set(history.map(\.hash))))
            for version in history { add(.history(key, version), at: place, to: batch) }
        case .mark(let store, let mark):
            batch.put(.meta, MetaKey.mark(store), MetaKey.row([mark]))
        case .past(let past):
            batch.put(.meta, MetaKey.past, MetaKey.row(past.beginnings))
        case .cursor(let store, let position):
            batch.put(.meta, MetaKey.cursor(store), [UInt8](ordered: position))
        case .witness(let store, let witness):
            var row = [UInt8](ordered: witness.feedSequence)
            row.appendOrdered(witness.roundBound)
            batch.put(.meta, MetaKey.witness(store), row)
        case .quarantine:
            batch.put(.meta, MetaKey.quarantine, [UInt8](ordered: 1))
        case .seal(let membership):
            batch.put(.meta, MetaKey.sealed, membership.content)
        case .activate(let membership):
            batch.put(.meta, MetaKey.membership, membership.content)
        case .settledThrough(let position):
            settledThrough = max(settledThrough, position)
            batch.put(.meta, MetaKey.settledThrough, [UInt8](ordered: position))
        }
    }

    /// Marks a replication log row on disk as chosen.
    mutating func mark(_ row: FeedRow, at position: UInt64, in batch: borrowing WriteBatch) {
        putFeed(row.key, row.ballot, at: position, isChosen: true, to: batch)
    }

    private mutating func putRegister(_ key: RegisterKey, _ row: StoredRegister, to batch: borrowing WriteBatch) {
        startRow()
        RegisterRow.encode(row, into: &value)
        key.withBytes { [value] in batch.put(.register, $0, value) }
    }

    private mutating func putFeed(
        _ key: RegisterKey,
        _ ballot: Ballot,
        at position: UInt64,
        isChosen: Bool,
        to batch: borrowing WriteBatch
    ) {
        startRow()
        FeedRow.encode(key, ballot, isChosen: isChosen, into: &value)
        withUnsafeBytes(of: position.bigEndian) { [value] in batch.put(.feed, $0, value) }
    }

    private mutating func putHistory(_ key: RegisterKey, _ version: Version, to batch: borrowing WriteBatch) {
        startRow()
        HistoryRow.encodeKey(key, version.number, into: &self.key)
        HistoryRow.encode(version, into: &value)
        batch.put(.history, self.key, value)
    }

    private mutating func startRow() {
        key.removeAll(keepingCapacity: true)
        value.removeAll(keepingCapacity: true)
    }
}
