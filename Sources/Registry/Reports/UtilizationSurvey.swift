import Numbering

/// Adds up kept counts into the rows of a utilization report. It works from memory, on a reader's thread.
struct UtilizationSurvey: Sendable {
    /// The counts by category, and the count of numbers allocated in the last six months.
    struct Count: Sendable {
        var utilization = Utilization()
        var added = 0

        fileprivate static func + (one: Count, other: Count) -> Count {
            Count(utilization: one.utilization.adding(other.utilization), added: one.added + other.added)
        }

        fileprivate mutating func add(_ entry: ThousandCount.Entry, isInBlock: Bool) {
            utilization.add(Int(entry.count), in: entry.state, isInBlock: isInBlock)
            if entry.isGrowth { added += Int(entry.count) }
        }
    }

    let census: Census
    let holders: BlockHolders

    /// Counts each carrier's numbers in some ranges, or only those of one carrier.
    func byCarrier(in ranges: [ClosedRange<UInt64>], only wanted: OCN?) -> [OCN: Count] {
        let sums = census.sums(in: ranges, edition: holders.edition, from: [OCN: Count]()) { counts, first, entries in
            let holder = holders.holder(ofValue: first)
            for entry in entries {
                if let ocn = entry.ocn { counts[ocn, default: Count()].add(entry, isInBlock: holder == ocn) }
            }
        }
        if let wanted { return [wanted: sums.compactMap { $0[wanted] }.reduce(Count(), +)] }
        return sums.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
    }

    /// Counts the numbers in some ranges, except those of some carriers and in some parts.
    func all(in ranges: [ClosedRange<UInt64>], besides hidden: Set<OCN> = [], outside parts: [BlockPrefix] = [])
        -> Count
    {
        let edition = hidden.isEmpty && parts.isEmpty ? holders.edition : nil
        return census.sums(in: ranges, edition: edition, from: Count()) { count, first, entries in
            guard !parts.contains(where: { $0.numbers.values.contains(first) }) else { return }
            let isInBlock = holders.holder(ofValue: first).map(hidden.contains) == false
            for entry in entries where hidden.isEmpty || entry.ocn.map(hidden.contains) != true {
                count.add(entry, isInBlock: isInBlock)
            }
        }.reduce(Count(), +)
    }
}

extension UtilizationRow {
    init(_ key: String, _ ocn: OCN?, _ count: UtilizationSurvey.Count, capacity: Int) {
        var utilization = count.utilization
        utilization.close(capacity: capacity)
        self.init(key: key, ocn: ocn, utilization: utilization, monthlyGrowth: Double(count.added) / 6)
    }
}
