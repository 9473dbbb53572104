import Numbering
import Wire

/// Who holds the blocks of any country. It needs no store, so a reader's thread can use it.
struct BlockHolders: Sendable {
    /// These holders have every change through this edition of the directory.
    let edition: Int
    private let directory: BlockDirectory
    /// The +1 area codes, by their three digits.
    private var areas: [COCodeHolders.Area?] = Array(repeating: nil, count: 1_000)

    /// Loads the blocks of the +1 area codes that share numbers with some ranges.
    init(_ records: Records, in ranges: [ClosedRange<UInt64>]) async {
        directory = records.tables.blocks
        edition = directory.edition
        for range in ranges where range.overlaps(12_000_000_000...19_999_999_999) {
            let values = range.clamped(to: 12_000_000_000...19_999_999_999)
            for code in Int(values.lowerBound / 10_000_000 % 1_000)...Int(values.upperBound / 10_000_000 % 1_000)
            where areas[code] == nil {
                areas[code] = await directory.coCodes.area(UInt16(code), from: records.registers)
            }
        }
    }

    func holder(ofValue value: UInt64) -> OCN? {
        guard let number = TelephoneNumber(value: value) else { return nil }
        guard let block = BlockPrefix.thousandsBlock(of: number) else { return directory.range(of: number)?.holder }
        return areas[Int(block.areaCode)]?.holder(of: block)
    }

    /// Returns the count of numbers in each carrier's blocks, in one area or everywhere.
    func capacities(in area: AreaCode?) -> [OCN: Int] {
        guard let area else {
            return areas.reduce(into: directory.rangeCapacities) {
                $0.merge($1?.capacities ?? [:], uniquingKeysWith: +)
            }
        }
        if let code = area.nanp { return areas[Int(code)]?.capacities ?? [:] }
        return directory.ranges(startingWith: area.prefix).reduce(into: [:]) { sizes, range in
            if let holder = range.block.holder { sizes[holder, default: 0] += range.numbers.size }
        }
    }

    /// Returns the parts of a block that have their own record, and so don't count as part of it.
    func separateParts(of block: BlockPrefix) -> [BlockPrefix] {
        block.parts.filter { areas[Int($0.areaCode)]?.hasOwnRecord($0) == true }
    }
}
