import Numbering
import Paxos
import Replication
import Wire

/// Counts numbers by category, reading each number once.
struct Census {
    let records: Records
    var blocks: BlockView
    let now: Timestamp
    private let growthSince: Timestamp

    /// Numbers allocated within this many days (six months) count as growth.
    private static let growthDays = 182
    private static let pageSize = 2_000

    init(records: Records) {
        self.records = records
        blocks = BlockView(records)
        now = records.now
        growthSince = now.adding(days: -Self.growthDays)
    }

    /// The counts by category, and the count of numbers allocated in the last six months.
    struct Count {
        var utilization = Utilization()
        var added = 0
    }

    // MARK: - Numbers

    /// Counts the numbers that start with these digits, and that the count `includes`.
    mutating func numbers(
        digits: String,
        in block: BlockPrefix? = nil,
        includes: (TelephoneNumber) -> Bool = { _ in true }
    ) async -> Count {
        var count = Count()
        for await page in records.stored.pages(
            prefix: RegisterKeys.numberPrefix(digits),
            after: block?.keyBeforeNumbers,
            size: Self.pageSize
        ) {
            if block?.ends(before: page.first?.key) == true { break }
            for entry in page {
                guard let record = NumberRecord(content: entry.accepted.version.content) else { continue }
                if includes(record.number) {
                    add(record, isInBlock: await blocks.holder(of: record.number) != nil, to: &count)
                }
            }
        }
        return count
    }

    /// Counts the numbers of a carrier that start with these digits.
    mutating func numbers(of ocn: OCN, digits: String) async -> Count {
        var count = Count()
        let prefix = RegistryIndex.holdings(of: ocn, digits: digits)
        for await rows in records.registers.indexPages(prefix: prefix, size: Self.pageSize) {
            for row in rows {
                guard let number = RegistryIndex.read(row)?.number,
                    let record = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record,
                    record.ocn == ocn
                else { continue }
                add(record, isInBlock: await blocks.holder(of: number) == ocn, to: &count)
            }
        }
        return count
    }

    /// Counts an area code's numbers, except those of some carriers.
    mutating func numbers(in area: AreaCode, besides hidden: Set<OCN>) async -> Count {
        guard !hidden.isEmpty else { return await numbers(digits: area.prefix) }
        var query = HoldingsQuery(limit: Self.pageSize)
        (query.areaCode, query.hidden) = (area, hidden)
        let search = HoldingsSearch(query: query, source: HoldingsSource(query, digits: area.prefix))
        var (count, cursor) = (Count(), HoldingsCursor?.none)
        repeat {
            let batch = await records.stored.reading { [cursor] view in
                search.next(in: view, after: cursor, limit: Self.pageSize, rows: Self.pageSize)
            }
            for record in batch.candidates.compactMap(\.record?.record) where query.admits(record, at: now) {
                let holder = await blocks.holder(of: record.number)
                add(record, isInBlock: holder.map(hidden.contains) == false, to: &count)
            }
            cursor = batch.end
        } while cursor != nil
        return count
    }

    private func add(_ record: NumberRecord, isInBlock: Bool, to count: inout Count) {
        let state = record.effectiveState(at: now)
        guard state != .available else { return }
        count.utilization.count(state, isInBlock: isInBlock)
        if state == .assigned, record.createdAt >= growthSince { count.added += 1 }
    }

    // MARK: - Capacity

    /// Returns the capacity of an area code's blocks that are held by `ocn`, or by any carrier if `ocn` is
    /// `nil`.
    mutating func capacity(of area: AreaCode, ocn: OCN?) async -> Int {
        await blocks.held(startingWith: area.prefix, by: ocn).reduce(0) { $0 + $1.size }
    }

    static func monthly(_ added: Int) -> Double { Double(added) / 6 }
}
