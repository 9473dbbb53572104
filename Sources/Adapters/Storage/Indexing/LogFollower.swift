import Paxos
import Replication

/// Turns a store's writes into changes of the index. An acceptance changes nothing until it is known to be chosen.
struct LogFollower {
    enum Event: Sendable {
        /// A batch that is in the database.
        case stored([StoreWrite])
        /// The positions whose acceptances are chosen. Those may not be stored yet.
        case chosen([UInt64])
        /// Lasting rows that are no longer needed.
        case forgotten([[UInt8]])
        /// The marks of all chosen positions are in the database, so a restart can't find one of them pending.
        case marked
    }

    /// A stored acceptance that is not known to be chosen.
    struct Pending: Sendable {
        let key: RegisterKey
        let accepted: Version
        /// The version that readers see meanwhile, and whose rows the index has.
        let shown: Version?
    }

    private let rules: IndexRules
    private var pending: [UInt64: Pending]
    /// The chosen positions after `last`.
    private var early: Set<UInt64> = []
    private var last: UInt64
    /// The changes so far cover every acceptance through this position.
    private(set) var settledThrough: UInt64

    init(rules: IndexRules, pending: [UInt64: Pending], settledThrough: UInt64, last: UInt64) {
        (self.rules, self.pending, self.settledThrough, self.last) = (rules, pending, settledThrough, last)
    }

    mutating func follow(_ event: Event, into changes: inout IndexChanges) {
        switch event {
        case .stored(let writes):
            for place in writes.indices { follow(writes, at: place, into: &changes) }
        case .chosen(let positions):
            for position in positions {
                if position > last { early.insert(position) } else { choose(position, &changes) }
            }
        case .forgotten(let rows):
            for row in rows { changes.delete(row) }
        case .marked:
            settledThrough = max(settledThrough, pending.keys.min().map { $0 - 1 } ?? last)
        }
    }

    private mutating func follow(_ writes: [StoreWrite], at place: Int, into changes: inout IndexChanges) {
        switch writes[place] {
        case .accept(let key, let row, let replacing, let base):
            var shown: Version? = base
            if replacing != 0, let former = pending.removeValue(forKey: replacing) {
                // Only a chosen version can be a base.
                if let base { rules.replace(former.shown, with: base, of: key, in: &changes) }
                shown = base ?? former.shown
            } else if replacing != 0, base == nil, place > 0, case .history(key, let kept) = writes[place - 1] {
                shown = kept
            }
            last = row.feedSequence
            if !early.isEmpty, early.remove(last) != nil {
                rules.replace(shown, with: row.accepted.version, of: key, in: &changes)
            } else {
                pending[last] = Pending(key: key, accepted: row.accepted.version, shown: shown)
            }
        case .history(let key, let version):
            for row in rules.lasting(rules.rows(key, version)) { changes.put(row) }
        case .leaveBranch(let key, _, let history):
            for row in history.flatMap({ rules.lasting(rules.rows(key, $0)) }) { changes.put(row) }
        case .settledThrough(let position):
            for open in pending.keys.filter({ $0 <= position }) { choose(open, &changes) }
            settledThrough = max(settledThrough, position)
        default:
            break
        }
    }

    private mutating func choose(_ position: UInt64, _ changes: inout IndexChanges) {
        guard let chosen = pending.removeValue(forKey: position) else { return }
        rules.replace(chosen.shown, with: chosen.accepted, of: chosen.key, in: &changes)
    }
}
