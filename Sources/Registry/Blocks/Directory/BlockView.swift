import Numbering
import Wire

/// Answers the many questions of one search or report about blocks in any country, from memory.
struct BlockView {
    private let records: Records
    private var directory: BlockDirectory { records.tables.blocks }
    /// Snapshots of the +1 area codes that were asked about.
    private var areas: [UInt16: COCodeHolders.Area] = [:]
    private var rangeCapacities: [OCN: Int]?

    init(_ records: Records) { self.records = records }

    private mutating func area(_ code: UInt16) async -> COCodeHolders.Area {
        if let known = areas[code] { return known }
        let area = await directory.coCodes.area(code, from: records.registers)
        areas[code] = area
        return area
    }

    // MARK: - Numbers

    /// Returns a function that gives the facts about a number in the same area code, and the last number of its block.
    mutating func facts(near first: TelephoneNumber) async -> (TelephoneNumber) -> (CodeFacts, last: TelephoneNumber) {
        let tables = records.tables
        guard let nanp = first.nanp else {
            return { (tables.rangeFacts(about: $0), tables.blocks.block(of: $0)?.numbers.upperBound ?? $0) }
        }
        let area = await area(nanp.areaCode)
        let unheld = CodeFacts(areaCode: tables.areaCode(of: first), thousandsBlock: nil, wholeCode: nil)
        return { number in
            guard let block = BlockPrefix.thousandsBlock(of: number) else { preconditionFailure("the same area code") }
            var facts = unheld
            (facts.blockHolder, facts.isBlockChanging) = (area.holder(of: block), area.isChanging(block))
            return (facts, block.numbers.upperBound)
        }
    }

    mutating func holder(of number: TelephoneNumber) async -> OCN? {
        guard let block = BlockPrefix.thousandsBlock(of: number) else { return directory.range(of: number)?.holder }
        return await area(block.areaCode).holder(of: block)
    }

    // MARK: - Held blocks

    /// Returns the numbers in the blocks that `ocn` holds, or that any carrier holds, in ascending order. `digits` are a
    /// country code and an area code, which only a country with ranges can leave out. Numbers outside `bounds` may be
    /// left out too.
    mutating func held(startingWith digits: String, within bounds: BlockPrefix? = nil, by ocn: OCN?) async
        -> [ClosedRange<TelephoneNumber>]
    {
        guard digits.utf8.count == 4, digits.first == "1", let code = UInt16(digits.dropFirst()) else {
            return directory.ranges(startingWith: digits, within: bounds)
                .filter { $0.block.holder != nil && $0.block.holder == ocn ?? $0.block.holder }.map(\.numbers)
        }
        if let ocn {
            // Most carriers operate in only a few area codes, so don't load or examine the others.
            let prefix = RegistryIndex.blocks(of: ocn, prefix: digits)
            guard !(await records.registers.scanIndex(prefix: prefix, after: nil, limit: 1)).isEmpty else { return [] }
        }
        return await area(code).held(in: code, by: ocn)
    }

    /// Returns the count of numbers in all of a carrier's blocks.
    mutating func capacity(of ocn: OCN) async -> Int {
        let ranges = rangeCapacities ?? directory.rangeCapacities
        rangeCapacities = ranges
        var total = ranges[ocn, default: 0]
        var last: [UInt8]?
        // The index names the few area codes in which the carrier holds anything.
        while let block = await records.registers.scanIndex(
            prefix: RegistryIndex.blocks(of: ocn, prefix: "1"),
            after: last,
            limit: 1
        ).first.flatMap(RegistryIndex.prefix) {
            total += await area(block.areaCode).held(in: block.areaCode, by: ocn).reduce(0) { $0 + $1.size }
            last = RegistryIndex.blocks(of: ocn, prefix: "1\(block.areaCode)~")
        }
        return total
    }

    /// Returns the parts of a block that have their own record, and so don't count as part of it.
    mutating func separateParts(of block: BlockPrefix) async -> [BlockPrefix] {
        block.parts.isEmpty ? [] : block.parts.filter(await area(block.areaCode).hasOwnRecord)
    }

    // MARK: - Free blocks

    /// Returns blocks that can be granted, in ascending order but starting with those in the `preferred` CO codes.
    mutating func free(in wanted: AreaCode, preferred: Set<BlockPrefix>, isWholeCode: Bool, limit: Int) async
        -> [BlockPrefix]
    {
        guard let npa = wanted.nanp else { return directory.freeRanges(startingWith: wanted.prefix, limit: limit) }
        let (area, policy) = (await area(npa), records.tables.policy.numbering)
        let unheld = CodeFacts(areaCode: records.tables.areaCode(wanted)?.record, thousandsBlock: nil, wholeCode: nil)
        let codes = (200...999).compactMap { BlockPrefix(code: 1_000_000 + UInt32(npa) * 1_000 + $0) }
        var found: [BlockPrefix] = []
        for code in codes.filter(preferred.contains) + codes.filter({ !preferred.contains($0) })
        where found.count < limit {
            let free = code.parts.filter { block in
                area.holder(of: block) == nil && !area.isChanging(block)
                    && (try? policy.checkBlock(block, facts: unheld)) != nil
            }
            found += !isWholeCode ? free : free == code.parts ? [code] : []
        }
        return Array(found.prefix(limit))
    }
}
