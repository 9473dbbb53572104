/// The counts of all thousands that have records, in order. A copy is a cheap snapshot.
struct ThousandTable: Sendable {
    /// Each million numbers' counts, sorted, so that an insertion moves few others.
    private var millions: [UInt64: [ThousandCount]] = [:]

    subscript(thousand: UInt64) -> ThousandCount? {
        guard let counts = millions[thousand / 1_000] else { return nil }
        let place = counts.place(of: thousand)
        return place < counts.count && counts[place].thousand == thousand ? counts[place] : nil
    }

    /// Changes a thousand's count, which is added if there is none.
    mutating func update(_ thousand: UInt64, _ change: (inout ThousandCount) -> Void) {
        millions[thousand / 1_000, default: []].update(thousand, change)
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
    func counts(in values: ClosedRange<UInt64>) -> [ArraySlice<ThousandCount>] {
        let wanted = values.lowerBound / 1_000_000...values.upperBound / 1_000_000
        let keys = wanted.count <= millions.count ? Array(wanted) : millions.keys.filter(wanted.contains).sorted()
        return keys.compactMap { millions[$0] }.map {
            $0[$0.place(of: values.lowerBound / 1_000)..<$0.place(of: values.upperBound / 1_000 + 1)]
        }
    }
}

extension [ThousandCount] {
    /// The index of the first count that is not before this thousand.
    fileprivate func place(of thousand: UInt64) -> Int { place { $0.thousand >= thousand } }

    fileprivate mutating func update(_ thousand: UInt64, _ change: (inout ThousandCount) -> Void) {
        let place = place(of: thousand)
        if place == count || self[place].thousand != thousand { insert(ThousandCount(thousand: thousand), at: place) }
        change(&self[place])
    }
}
