import Numbering
import Paxos
import Replication
import Wire

/// The counts of the thousand numbers that differ only in their last three digits.
///
/// A count is never adjusted. After a change, the thousand is counted again, which can't drift.
struct ThousandCount: Sendable {
    /// How many numbers of one part have the same carrier and state.
    struct Entry: Sendable {
        /// The offset at which the part starts.
        let part: UInt16
        let ocn: OCN?
        let state: NumberState
        /// Whether the numbers are assigned, and were sold within `growthDays`. Ports and first loads are no sales.
        let isGrowth: Bool
        var count: UInt16
    }

    /// Numbers sold within this many days (six months) count as growth.
    private static let growthDays: Int = 182
    /// The cost of finding the first record, as a number of rows.
    private static let seekCost: Int = 50

    /// The numbers' value, without the last three digits.
    let thousand: UInt64
    /// The ascending offsets at which parts start, besides 0. Outside +1, a block can start anywhere.
    var cuts: [UInt16] = []
    /// Sorted by part and carrier.
    var entries: [Entry] = []
    /// The count has every change through this position of the replication log.
    var position: UInt64 = 0
    /// The time in which no reservation, aging period or growth period ends.
    var period: Range<Timestamp> = .epoch ..< .epoch
    /// The position of the latest known change.
    var changedAt: UInt64 = 0
    var isSaved: Bool = false

    var values: ClosedRange<UInt64> { thousand * 1_000...thousand * 1_000 + 999 }

    /// What the numbers start with.
    var digits: String { thousand == 0 ? "" : "\(thousand)" }

    func isCurrent(at now: Timestamp) -> Bool { changedAt <= position && period.contains(now) }

    /// Counts the records, and returns how many rows that took. An unreadable record counts as none.
    mutating func count(in view: any LocalView, at now: Timestamp) -> Int {
        let prefix = RegisterKeys.numberPrefix(digits)
        var (uses, rows) = ([NumberUse](), Self.seekCost)
        let rest = view.skim(prefix: prefix, after: RegisterKey(prefix), limit: 2_000) { _, content in
            rows += 1
            if let use = try? NumberUse(content) { uses.append(use) }
        }
        if rest != nil {
            // Many longer numbers start with the same digits.
            let keys = values.compactMap { TelephoneNumber(value: $0) }.map { RegisterKeys.key($0) }
            uses = view.registers(keys).compactMap { $0?.version.content.withUnsafeBytes { try? NumberUse($0) } }
            rows += keys.count
        }
        uses.removeAll { $0.number.value / 1_000 != thousand }
        (entries, period, isSaved) = ([], .epoch ..< .latest, false)
        let loads = FirstLoads(uses)
        for use in uses { add(use, besides: loads, at: now) }
        entries.sort { ($0.part, $0.ocn?.packed ?? 0) < ($1.part, $1.ocn?.packed ?? 0) }
        return rows
    }

    private mutating func add(_ use: NumberUse, besides loads: FirstLoads, at now: Timestamp) {
        guard use.state != .available, use.until.map({ isAhead($0, of: now) }) ?? true else { return }
        let offset = UInt16(use.number.value % 1_000)
        let part = cuts.last { $0 <= offset } ?? 0
        let isGrowth =
            use.state == .assigned && !use.isPorted && !loads.contain(use)
            && isAhead(use.createdAt.adding(days: Self.growthDays).adding(milliseconds: 1), of: now)
        let place = entries.firstIndex {
            $0.ocn == use.ocn && $0.state == use.state && $0.isGrowth == isGrowth && $0.part == part
        }
        guard let place else {
            return entries.append(Entry(part: part, ocn: use.ocn, state: use.state, isGrowth: isGrowth, count: 1))
        }
        entries[place].count += 1
    }

    /// Compares two times, and ends the count's period where the answer would change.
    private mutating func isAhead(_ time: Timestamp, of now: Timestamp) -> Bool {
        period = period.clamped(to: now < time ? .epoch..<time : time ..< .latest)
        return now < time
    }
}
