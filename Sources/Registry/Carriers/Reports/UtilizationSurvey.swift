import Numbering

/// Adds up kept counts into the rows of a utilization report. It works from memory, on a reader's thread.
struct UtilizationSurvey: Sendable {
    /// The counts by category, and the count of numbers sold from the blocks in the last six months.
    struct Count: Sendable {
        var utilization = Utilization()
        var added = 0

        fileprivate static func + (one: Count, other: Count) -> Count {
            Count(utilization: one.utilization.adding(other.utilization), added: one.added + other.added)
        }

        /// A block's holder reports a number that another carrier has as assigned, until the number comes back.
        ///
        /// Source: the instructions for the NRUF, FCC Form 502.
        fileprivate mutating func add(_ entry: ThousandCount.Entry, inBlockOf holder: OCN) {
            let isPortedOut = entry.ocn ?? holder != holder
            utilization.add(Int(entry.count), in: isPortedOut ? .assigned : entry.state, isInBlock: true)
            if entry.isGrowth, !isPortedOut { added += Int(entry.count) }
        }

        fileprivate mutating func add(outsideBlocks entry: ThousandCount.Entry) {
            utilization.add(Int(entry.count), in: entry.state, isInBlock: false)
        }
    }

    let census: Census
    let holders: BlockHolders

    /// Counts each carrier's blocks and other numbers in some ranges, or only those of one carrier.
    func byCarrier(in ranges: [ClosedRange<UInt64>], only wanted: OCN?) -> [OCN: Count] {
        let sums = census.sums(in: ranges, edition: holders.edition, from: [OCN: Count]()) { counts, first, entries in
            let holder = holders.holder(ofValue: first)
            for entry in entries {
                if let holder { counts[holder, default: Count()].add(entry, inBlockOf: holder) }
                if let ocn = entry.ocn, ocn != holder { counts[ocn, default: Count()].add(outsideBlocks: entry) }
            }
        }
        if let wanted { return [wanted: sums.compactMap { $0[wanted] }.reduce(Count(), +)] }
        return sums.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
    }

    /// Counts each number in some ranges once, except those of some carriers and in some parts.
    func all(in ranges: [ClosedRange<UInt64>], besides hidden: Set<OCN> = [], outside parts: [BlockPrefix] = [])
        -> Count
    {
        let edition = hidden.isEmpty && parts.isEmpty ? holders.edition : nil
        return census.sums(in: ranges, edition: edition, from: Count()) { count, first, entries in
            guard !parts.contains(where: { $0.numbers.values.contains(first) }) else { return }
            let holder = holders.holder(ofValue: first)
            for entry in entries {
                if let holder, !hidden.contains(holder) {
                    count.add(entry, inBlockOf: holder)
                } else if entry.ocn.map(hidden.contains) != true {
                    count.add(outsideBlocks: entry)
                }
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
