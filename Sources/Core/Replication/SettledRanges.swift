import Paxos

/// Which registers of a range came to rest under one ballot: a bit for each, so that millions are remembered.
///
/// Every feed names a change once more, and after a catch-up long after `RecentBallots` has forgotten it. Invariant: a register
/// that is contained with a ballot was settled and durable here under it. That stays true, for accepted ballots never go down
/// (safety rule 3); so nothing is ever taken back, and anything may be forgotten.
package struct SettledRanges {
    private struct Entry {
        let ballot: Ballot
        var registers = RangeMap()
    }

    /// How many ballots of ranges are kept, up to 2 kB each.
    private let limit: Int
    /// By the ranges' prefixes. Several where a range went from node to node; the latest last.
    private var entries: RegisterTable<[Entry]>
    private var order = FIFO<RegisterRange>()
    private var lastBallot = Ballot.zero

    /// `seed`: As for `RegisterTable`.
    package init(limit: Int, seed: UInt64) {
        self.limit = limit
        entries = RegisterTable(seed: seed)
    }

    package mutating func contains(_ key: RegisterKey, _ ballot: Ballot) -> Bool {
        guard let place = key.place else { return false }
        let isThere = entries.with(place.range.prefix) { entries in
            entries.contains { $0.ballot == ballot && $0.registers.contains(place.index) }
        }
        return isThere ?? false
    }

    package mutating func note(_ key: RegisterKey, _ ballot: Ballot) {
        guard let place = key.place else { return }
        defer { lastBallot = ballot }
        let isNoted = entries.with(place.range.prefix) { entries in
            guard let index = entries.lastIndex(where: { $0.ballot == ballot }) else { return false }
            entries[index].registers.insert(place.index)
            return true
        }
        // Most ballots serve one register, and would push out those that serve thousands.
        guard isNoted != true, ballot == lastBallot else { return }
        var entry = Entry(ballot: ballot)
        entry.registers.insert(place.index)
        entries[place.range.prefix] = (entries[place.range.prefix] ?? []) + [entry]
        order.append(place.range)
        guard order.count > limit, let oldest = order.popFirst()?.prefix else { return }
        let rest = Array(entries[oldest]?.dropFirst() ?? [])
        entries[oldest] = rest.isEmpty ? nil : rest
    }
}
