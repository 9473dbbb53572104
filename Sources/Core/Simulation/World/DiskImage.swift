import Algorithms
import Paxos
import Replication

/// The contents of one store, as written by `StoreWrite`. Registers are indexed through `KeyTable`.
struct DiskImage {
    struct FeedRow: Hashable {
        let sequence: UInt64
        let key: Int
        let ballot: Ballot
        var isChosen: Bool
    }

    private(set) var registers: [StoredRegister?]
    /// One row for each register that has an acceptance, in ascending sequence order.
    private(set) var feed: [FeedRow] = []
    /// Each register's versions, indexed by version number minus 1. An entry is `nil` if this store missed that
    /// version.
    private(set) var history: [[Version?]]
    private(set) var cursors: [StoreID: UInt64] = [:]
    private(set) var roundBound: UInt64 = 0
    private(set) var settledThrough: UInt64 = 0
    private(set) var witnesses: [StoreID: StoreWitness] = [:]
    private(set) var marks: [StoreID: StoreMark] = [:]
    private(set) var past = StorePast()
    /// The displaced versions of the registers that have any.
    private(set) var displaced: [Int: [Version]] = [:]
    private(set) var isQuarantined = false
    private(set) var membership: Membership?
    private(set) var sealed: Membership?
    /// The node that this store was copied from, and the position through which their logs were the same and settled.
    private(set) var origin: (node: NodeID, through: UInt64)?

    /// The progress counters that summarize the votes and promises that the store must never lose.
    var witness: StoreWitness { StoreWitness(feedSequence: lastPosition, roundBound: roundBound) }

    /// Whether a planted bug may make the node forget its round bound and write a lower one. If such a bug is planted,
    /// the disk image keeps the highest bound written.
    private let toleratesFallingBound: Bool

    init(keys: Int, toleratesFallingBound: Bool = false) {
        self.toleratesFallingBound = toleratesFallingBound
        registers = Array(repeating: nil, count: keys)
        history = Array(repeating: [], count: keys)
    }

    var lastPosition: UInt64 { max(feed.last?.sequence ?? 0, settledThrough) }

    /// Returns the state that a node recovers when it starts from this store.
    func recovered(_ keys: KeyTable) -> RecoveredState {
        let open = feed.filter { $0.sequence > settledThrough && !$0.isChosen }
        return RecoveredState(
            roundBound: roundBound,
            feedSequence: lastPosition,
            unsettled: open.map {
                RecoveredState.Unsettled(key: keys[$0.key], ballot: $0.ballot, feedSequence: $0.sequence)
            },
            cursors: cursors,
            witnesses: witnesses,
            marks: marks,
            past: past,
            isQuarantined: isQuarantined,
            membership: membership,
            sealed: sealed
        )
    }

    /// Returns what a new node keeps of this store, which belongs to `node` (C3).
    func copied(from node: NodeID, store: StoreID) -> DiskImage {
        var copy = self
        (copy.roundBound, copy.membership, copy.sealed) = (0, nil, nil)
        copy.cursors[store] = settledThrough
        copy.origin = (node, settledThrough)
        return copy
    }

    /// Returns the version that this store knows to be chosen, which is what a local read returns.
    func chosen(_ key: Int) -> Accepted? {
        guard let row = registers[key], let index = position(of: row.feedSequence), feed[index].isChosen else {
            return nil
        }
        return row.accepted
    }

    func version(_ key: Int, number: UInt64) -> Version? {
        let index = Int(number) - 1
        return history[key].indices.contains(index) ? history[key][index] : nil
    }

    /// Returns a page of the replication log. The page ends before the first entry that is not marked as chosen.
    func page(_ range: FeedRange, limit: Int, _ keys: KeyTable) -> (entries: [FeedEntry], next: UInt64) {
        let through = min(range.through, lastPosition)
        guard range.after < through else { return ([], range.after) }
        var entries: [FeedEntry] = []
        var next = range.after
        for row in feed[firstIndex(after: range.after)...] {
            if row.sequence > through { break }
            guard entries.count < limit, row.isChosen else { return (entries, next) }
            let version = range.withVersions ? registers[row.key]?.accepted.version : nil
            entries.append(
                FeedEntry(sequence: row.sequence, key: keys[row.key], ballot: row.ballot, version: version)
            )
            next = row.sequence
        }
        return (entries, through)
    }

    /// Returns a page of the rows after a position, whether or not they are settled.
    func mergePage(
        after position: UInt64,
        limit: Int,
        _ keys: KeyTable
    ) -> (entries: [FeedEntry], next: UInt64, isComplete: Bool) {
        let rows = feed[firstIndex(after: position)...]
        let entries = rows.prefix(limit).map { row in
            FeedEntry(
                sequence: row.sequence,
                key: keys[row.key],
                ballot: row.ballot,
                version: registers[row.key]?.accepted.version
            )
        }
        return (entries, entries.last?.sequence ?? position, rows.count <= limit)
    }

    // MARK: - Writing

    /// - Returns: A description of why the write is inconsistent with the store, or `nil` if the write is valid.
    mutating func apply(_ write: StoreWrite, _ keys: KeyTable) -> String? {
        switch write {
        case .roundBound(let bound):
            guard bound >= roundBound || toleratesFallingBound else {
                return "the round bound decreases from \(roundBound) to \(bound)"
            }
            roundBound = max(roundBound, bound)
            return nil
        case .accept(let key, let row, let replacing, let settledBase):
            return accept(keys.index(of: key), row, replacing: replacing, settledBase: settledBase)
        case .chosen(let key, let row):
            guard let index = position(of: row.feedSequence), registers[keys.index(of: key)] == row else {
                return "the acceptance marked chosen is not the register's current one"
            }
            feed[index].isChosen = true
            return nil
        case .history(let key, let version):
            return remember(keys.index(of: key), version)
        case .displaced(let key, let version):
            displaced[keys.index(of: key), default: []].append(version)
            return nil
        case .leaveBranch:
            return "only a node's driver rebuilds a history"
        case .mark(let store, let mark):
            marks[store] = mark
            return nil
        case .past(let past):
            self.past = past
            return nil
        case .cursor(let store, let position):
            cursors[store] = position
            return nil
        case .witness(let store, let witness):
            let known = witnesses[store] ?? .none
            guard !witness.isBehind(known) else { return "the witness of another store decreases" }
            witnesses[store] = witness
            return nil
        case .quarantine:
            isQuarantined = true
            return nil
        case .seal(let membership):
            guard membership.epoch > sealed?.epoch ?? 0 else { return "the sealed epoch does not increase" }
            sealed = membership
            return nil
        case .activate(let membership):
            guard membership == sealed else { return "an epoch is entered without a matching seal" }
            self.membership = membership
            return nil
        case .settledThrough(let position):
            settledThrough = position
            let isSettled = feed[..<firstIndex(after: position)].allSatisfy(\.isChosen)
            return isSettled ? nil : "an acceptance up to the settled position \(position) is not marked chosen"
        }
    }

    /// Erases a register's row and its replication log entry.
    mutating func lose(_ key: Int) {
        guard let row = registers[key] else { return }
        registers[key] = nil
        if let index = position(of: row.feedSequence) { feed.remove(at: index) }
    }

    /// Returns the register summaries that the store sends to a peer during anti-entropy.
    func summaries(_ keys: KeyTable) -> [RegisterSummary] {
        registers.indices.compactMap { index in
            guard let accepted = registers[index]?.accepted else { return nil }
            let version = accepted.version
            let hash = World.hash(version.number, version.base, version.content)
            return RegisterSummary(key: keys[index], ballot: accepted.ballot, hash: hash)
        }
    }

    private mutating func accept(
        _ key: Int,
        _ row: StoredRegister,
        replacing: UInt64,
        settledBase: Version?
    ) -> String? {
        let old = registers[key]
        if let old, old.accepted.ballot >= row.accepted.ballot {
            return "the accepted ballot goes from \(old.accepted.ballot) to \(row.accepted.ballot)"
        }
        guard replacing == old?.feedSequence ?? 0 else { return "the wrong feed row \(replacing) is replaced" }
        guard row.feedSequence > lastPosition else { return "feed position \(row.feedSequence) is used again" }
        if let index = position(of: replacing) { feed.remove(at: index) }
        registers[key] = row
        feed.append(
            FeedRow(sequence: row.feedSequence, key: key, ballot: row.accepted.ballot, isChosen: false)
        )
        guard let settledBase else { return nil }
        return remember(key, settledBase)
    }

    private mutating func remember(_ key: Int, _ version: Version) -> String? {
        let index = Int(version.number) - 1
        while history[key].count <= index { history[key].append(nil) }
        if let known = history[key][index], known != version { return "two versions \(version.number) in the history" }
        history[key][index] = version
        return nil
    }

    private func position(of sequence: UInt64) -> Int? {
        let index = firstIndex(after: sequence) - 1
        return index >= 0 && feed[index].sequence == sequence ? index : nil
    }

    /// Returns the index of the first replication log row after the given position.
    private func firstIndex(after sequence: UInt64) -> Int {
        feed.partitioningIndex { $0.sequence > sequence }
    }
}
