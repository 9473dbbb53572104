import Numbering
import Replication
import Synchronization
import Wire

/// This node's counts of numbers, by thousand, carrier and state. Reports and totals add them up.
///
/// The replication log says which thousands have changed. Those are counted again in the background, or by a request
/// that needs them first, so every answer is exact and no write waits. A store without counts starts at position 0.
package final class KeptCounts: Sendable {
    struct State {
        var table = ThousandTable()
        /// The table knows of every change through this position.
        var position: UInt64 = 0
        /// The counts have every change from before this time. It is `nil` until the upkeep has been through them all.
        var completeAt: Timestamp?
    }

    /// The rows of one step, which takes a few milliseconds.
    static let stepSize: Int = 5_000

    let records: Records
    let state: Mutex<State> = Mutex(State())

    init(records: Records) {
        self.records = records
    }

    /// Brings the counts of some ranges up to date. Work that is cut short is not lost, and the next call goes on.
    ///
    /// With a `carrier`, only that one's counts are right, so that the others' changes cost it little. With
    /// `holders`, so are all counts in its blocks. This throws if the log or the records have more than `budget` rows
    /// to read, or the client has left.
    func census(of ranges: [ClosedRange<UInt64>], carrier: OCN?, holders: BlockHolders? = nil, budget: Int)
        async throws(ScanStop) -> Census
    {
        var unsettled: Set<UInt64> = []
        for try await thousands in changes.within(rows: budget) { unsettled.formUnion(thousands) }
        let now = records.now
        let (table, due) = await records.stored.reading { [self, unsettled] _ in
            let table = state.withLock { $0.table }
            return (table, self.due(in: ranges, of: table, unsettled: unsettled, at: now))
        }
        var census = Census(now: now, table: table)
        let recounts = recounts(of: due, carrier: carrier, holders: holders, unsettled: unsettled) { now }
        for try await counts in recounts.within(rows: budget) {
            for count in counts { census.table.note(count) }
        }
        return census
    }

    /// The counts as the upkeep has them, dated to the start of its last whole round. Some are newer.
    var lastCensus: Census? { state.withLock { state in state.completeAt.map { Census(now: $0, table: state.table) } } }

    /// Counts the numbers in some ranges whose carrier and state are wanted. It throws as `census` does.
    func total(
        in ranges: [ClosedRange<UInt64>],
        carrier: OCN?,
        budget: Int,
        where isWanted: @escaping @Sendable (OCN?, NumberState) -> Bool = { _, _ in true }
    ) async throws(ScanStop) -> Int {
        let census = try await census(of: ranges, carrier: carrier, budget: budget)
        return await records.stored.reading { _ in
            let sums = census.sums(in: ranges, edition: 0, from: [OCN?: [NumberState: Int]]()) { sum, _, entries in
                for entry in entries { sum[entry.ocn, default: [:]][entry.state, default: 0] += Int(entry.count) }
            }
            var total = 0
            for sum in sums {
                for (ocn, states) in carrier.map({ [$0: sum[$0] ?? [:]] }) ?? sum {
                    for (state, count) in states where isWanted(ocn, state) { total += count }
                }
            }
            return total
        }
    }

    /// The share of the known thousands whose counts are up to date, in percent.
    package func progress() async -> Int {
        await records.stored.reading { [self, now = records.now] _ in
            let counts = state.withLock { $0.table }.stretches(in: Census.everything).lazy.flatMap(\.counts)
            return counts.count { $0.isCurrent(at: now) } * 100 / (counts.count + 1)
        }
    }

    /// Notes the changes that are settled. The parts list the thousands with later changes, which may be visible too.
    var changes: Scan<[UInt64]> {
        Scan(records.stored, from: state.withLock { $0.position }) { [self] view, position, limit in
            let (entries, settled) = view.acceptances(after: position, limit: limit)
            let next = entries.count < limit ? nil : entries.last?.position
            var unsettled: [UInt64] = []
            state.withLock { state in
                // An earlier step may have left out entries that have been settled since.
                let through = position <= state.position ? min(settled, next ?? settled) : 0
                for (position, key) in entries {
                    guard let thousand = RegisterKeys.number(key).map({ $0.value / 1_000 }) else { continue }
                    if position > through { unsettled.append(thousand) }
                    state.table.update(thousand) {
                        if position <= through { $0.changedAt = max($0.changedAt, position) }
                    }
                }
                state.position = max(state.position, through)
            }
            return (unsettled, entries.count, next)
        }.inSteps(of: Self.stepSize)
    }

    /// Returns the thousands in some ranges that need a new count, each with the cuts that it needs.
    func due(in ranges: [ClosedRange<UInt64>], of table: ThousandTable, unsettled: Set<UInt64>, at now: Timestamp)
        -> [ThousandCount]
    {
        let edges = Self.edges(of: ranges)
        var due: [UInt64: ThousandCount] = [:]
        let doubtful = Set((Array(edges.keys) + unsettled).map { $0 / 1_000 })
        for stretch in ranges.flatMap(table.stretches) {
            // Under +1, every block is whole thousands, and the directory has none of them.
            let blocks = self.blocks(among: stretch.counts)
            guard let million = stretch.counts.first.map({ $0.thousand / 1_000 }),
                !blocks.isEmpty || doubtful.contains(million) || !stretch.standing(at: now).isCurrent
            else { continue }
            for var count in stretch.counts {
                let needed =
                    edges.isEmpty && blocks.isEmpty
                    ? [] : (edges[count.thousand] ?? []) + (blocks[count.thousand] ?? [])
                let cuts = needed.map { UInt16($0 % 1_000) }
                guard
                    !count.isCurrent(at: now) || !cuts.allSatisfy(count.cuts.contains)
                        || !unsettled.isEmpty && unsettled.contains(count.thousand)
                else { continue }
                // Another range of the same census can share this thousand.
                count.cuts = Set(cuts + (due[count.thousand]?.cuts ?? [])).sorted()
                due[count.thousand] = count
            }
        }
        return due.values.sorted { $0.thousand < $1.thousand }
    }

    /// Returns the values at which blocks start or end inside these thousands, by thousand.
    private func blocks(among counts: ArraySlice<ThousandCount>) -> [UInt64: [UInt64]] {
        guard let first = counts.first.flatMap({ TelephoneNumber(value: $0.values.lowerBound) }),
            let last = counts.last.flatMap({ TelephoneNumber(value: $0.values.upperBound) })
        else { return [:] }
        return Self.edges(of: records.tables.blocks.occupying(first...last).map(\.prefix.numbers.values))
    }

    /// Returns the values at which ranges start or end inside a thousand, by thousand.
    private static func edges(of ranges: [ClosedRange<UInt64>]) -> [UInt64: [UInt64]] {
        let edges = ranges.flatMap { [$0.lowerBound, $0.upperBound + 1] }.filter { !$0.isMultiple(of: 1_000) }
        return Dictionary(grouping: edges) { $0 / 1_000 }
    }

    /// Counts thousands again, and keeps the results. One in which `carrier` has no number, and none of
    /// the blocks of `holders`, comes back empty instead.
    func recounts(
        of due: [ThousandCount],
        carrier: OCN? = nil,
        holders: BlockHolders? = nil,
        unsettled: Set<UInt64> = [],
        at time: @escaping @Sendable () -> Timestamp
    ) -> Scan<[ThousandCount]> {
        Scan(records.stored, from: due[...]) { [self] view, due, limit in
            var (rest, results, rows) = (due, [ThousandCount](), 0)
            let (position, now) = (state.withLock { $0.position }, time())
            var holdings = carrier.map { HeldThousands(of: $0, in: view) }
            while rows < limit, var count = rest.popFirst() {
                rows += 1
                // The upkeep or another request may have been here since.
                if let known = state.withLock({ [thousand = count.thousand] in $0.table[thousand] }),
                    known.isCurrent(at: now),
                    count.cuts.allSatisfy(known.cuts.contains), !unsettled.contains(count.thousand)
                {
                    results.append(known)
                    continue
                }
                count.position = position
                let starts = ([0] + count.cuts).map { count.values.lowerBound + UInt64($0) }
                let isInBlock = starts.contains { holders?.holder(ofValue: $0).map { $0 == carrier } == true }
                if !isInBlock, holdings?.hasNumber(startingWith: count.digits, cost: &rows) == false {
                    count.entries = []
                } else {
                    rows += count.count(in: view, at: now)
                    state.withLock { [count] in $0.table.note(count) }
                }
                results.append(count)
            }
            return (results, rows, rest.isEmpty ? nil : rest)
        }.inSteps(of: Self.stepSize)
    }
}
