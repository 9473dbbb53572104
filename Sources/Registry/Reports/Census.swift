import Numbering
import Paxos
import Replication
import Wire

/// Counts numbers by category, reading each number once.
struct Census {
    let records: Records
    let blockHolders: BlockHolders
    let now: Timestamp
    private let growthSince: Timestamp
    /// The blocks of the area codes encountered so far.
    private var areas: [UInt16: BlockHolders.Area] = [:]
    private var foreignCapacities: [OCN: Int]?

    /// Numbers allocated within this many days (six months) count as growth.
    private static let growthDays = 182
    private static let pageSize = 2_000

    init(records: Records, blockHolders: BlockHolders) {
        self.records = records
        self.blockHolders = blockHolders
        now = records.now
        growthSince = now.adding(days: -Self.growthDays)
    }

    /// The counts by category, and the count of numbers allocated in the last six months.
    struct Count {
        var utilization = Utilization()
        var added = 0
    }

    mutating func area(_ code: UInt16) async -> BlockHolders.Area {
        if let known = areas[code] { return known }
        let area = await blockHolders.area(code, from: records.registers)
        areas[code] = area
        return area
    }

    private mutating func blockHolder(of number: TelephoneNumber) async -> OCN? {
        guard let block = BlockPrefix.thousandsBlock(of: number) else {
            return records.tables.foreignBlocks[number]?.holder
        }
        return await area(block.areaCode).holder(of: block)
    }

    // MARK: - Numbers

    /// Counts the numbers that start with these digits, and that the count `includes`.
    mutating func numbers(
        digits: String,
        in block: BlockPrefix? = nil,
        includes: (TelephoneNumber) -> Bool = { _ in true }
    ) async -> Count {
        var count = Count()
        for await page in records.registers.pages(
            prefix: RegisterKeys.numberPrefix(digits),
            after: block?.keyBeforeNumbers,
            size: Self.pageSize
        ) {
            if block?.ends(before: page.first?.key) == true { break }
            for entry in page {
                guard let record = NumberRecord(content: entry.accepted.version.content) else { continue }
                if includes(record.number) {
                    add(record, isInBlock: await blockHolder(of: record.number) != nil, to: &count)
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
                add(record, isInBlock: await blockHolder(of: number) == ocn, to: &count)
            }
        }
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
    mutating func capacity(of wanted: AreaCode, ocn: OCN?) async -> Int {
        guard let areaCode = wanted.nanp else {
            return records.tables.foreignBlocks.occupying(startingWith: wanted.prefix)
                .filter { $0.block.holder != nil && $0.block.holder == ocn ?? $0.block.holder }.reduce(0) {
                    $0 + $1.numbers.size
                }
        }
        if let ocn {
            // Most carriers operate in only a few area codes, so avoid loading the blocks of area codes in which this
            // carrier holds nothing.
            let prefix = RegistryIndex.blocks(of: ocn, prefix: "1\(areaCode)")
            guard !(await records.registers.scanIndex(prefix: prefix, after: nil, limit: 1)).isEmpty else { return 0 }
        }
        return await area(areaCode).thousandsHeld(by: ocn) * 1_000
    }

    /// Returns the capacity of all of a carrier's blocks.
    mutating func capacity(of ocn: OCN) async -> Int {
        var total = 0
        for code in await areaCodes(of: ocn) { total += await area(code).thousandsHeld(by: ocn) * 1_000 }
        let abroad = foreignCapacities ?? records.tables.foreignBlocks.capacities
        foreignCapacities = abroad
        return total + abroad[ocn, default: 0]
    }

    /// Returns the +1 area codes in which a carrier holds blocks, in ascending order.
    private func areaCodes(of ocn: OCN) async -> [UInt16] {
        var codes: Set<UInt16> = []
        var last: [UInt8]?
        while true {
            let prefix = RegistryIndex.blocks(of: ocn, prefix: "1")
            let rows = await records.registers.scanIndex(prefix: prefix, after: last, limit: 1)
            guard let row = rows.first, let block = RegistryIndex.prefix(of: row) else { return codes.sorted() }
            codes.insert(block.areaCode)
            // Skip to the next area code.
            last = RegistryIndex.blocks(of: ocn, prefix: "1\(block.areaCode)~")
        }
    }

    static func monthly(_ added: Int) -> Double { Double(added) / 6 }
}
