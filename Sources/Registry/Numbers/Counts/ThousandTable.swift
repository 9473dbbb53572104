import Algorithms
import Numbering
import Synchronization

/// The counts of all thousands that have records, in order. A copy is a cheap snapshot.
struct ThousandTable: Sendable {
    /// Consecutive counts within one million numbers.
    struct Stretch: Sendable {
        let counts: ArraySlice<ThousandCount>
        /// It is `nil` unless this is the whole million.
        fileprivate let sums: Sums?

        /// Returns what `add` makes of the counts. A whole million keeps one result of each type, until one of its
        /// counts or `edition` changes, so a report on the whole registry adds up only what has changed.
        func sum<Sum: Sendable>(edition: Int = 0, _ add: () -> Sum) -> Sum {
            let type = ObjectIdentifier(Sum.self)
            if let kept = sums?.byType.withLock({ $0[type] }), kept.edition == edition, let sum = kept.sum as? Sum {
                return sum
            }
            let sum = add()
            sums?.byType.withLock { $0[type] = (edition, sum) }
            return sum
        }

        /// Whether every count is current, and whether every count is saved.
        func standing(at now: Timestamp) -> (isCurrent: Bool, isSaved: Bool) {
            let (period, isSaved) = sum { () -> (Range<Timestamp>, Bool) in
                counts.reduce((.epoch ..< .latest, true)) { all, count in
                    (
                        all.0.clamped(to: count.changedAt <= count.position ? count.period : .epoch ..< .epoch),
                        all.1 && count.isSaved
                    )
                }
            }
            return (period.contains(now), isSaved)
        }
    }

    fileprivate final class Sums: Sendable {
        let byType: Mutex<[ObjectIdentifier: (edition: Int, sum: any Sendable)]> = Mutex([:])
    }

    private struct Million {
        /// They are sorted, and an insertion moves few others.
        var counts: [ThousandCount] = []
        var sums = Sums()

        mutating func update(_ thousand: UInt64, _ change: (inout ThousandCount) -> Void) {
            let place = counts.place(of: thousand)
            if place == counts.count || counts[place].thousand != thousand {
                counts.insert(ThousandCount(thousand: thousand), at: place)
            }
            change(&counts[place])
            // A snapshot keeps the old sums along with the old counts.
            sums = Sums()
        }
    }

    private var millions: [UInt64: Million] = [:]

    subscript(thousand: UInt64) -> ThousandCount? {
        guard let counts = millions[thousand / 1_000]?.counts else { return nil }
        let place = counts.place(of: thousand)
        return place < counts.count && counts[place].thousand == thousand ? counts[place] : nil
    }

    /// Changes a thousand's count, which is added if there is none.
    mutating func update(_ thousand: UInt64, _ change: (inout ThousandCount) -> Void) {
        millions[thousand / 1_000, default: Million()].update(thousand, change)
    }

    /// Takes a count unless a later one is present.
    mutating func note(_ new: ThousandCount) {
        update(new.thousand) { count in
            let changedAt = count.changedAt
            if new.position >= count.position { count = new }
            count.changedAt = max(changedAt, new.changedAt)
        }
    }

    /// Returns the counts of the thousands that have any of these values, in ascending order.
    func stretches(in values: ClosedRange<UInt64>) -> [Stretch] {
        let wanted = values.lowerBound / 1_000_000...values.upperBound / 1_000_000
        let keys = wanted.count <= millions.count ? Array(wanted) : millions.keys.filter(wanted.contains).sorted()
        return keys.compactMap { key in
            guard let million = millions[key] else { return nil }
            let counts = million.counts
            if values.contains(key * 1_000_000), values.contains(key * 1_000_000 + 999_999) {
                return Stretch(counts: counts[...], sums: million.sums)
            }
            let places = counts.place(of: values.lowerBound / 1_000)..<counts.place(of: values.upperBound / 1_000 + 1)
            return Stretch(counts: counts[places], sums: nil)
        }
    }
}

extension [ThousandCount] {
    /// The index of the first count that is not before this thousand.
    fileprivate func place(of thousand: UInt64) -> Int { partitioningIndex { $0.thousand >= thousand } }
}
