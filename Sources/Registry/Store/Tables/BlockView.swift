import Numbering
import Wire

/// Answers the many questions of one search about blocks in any country, from memory.
struct BlockView {
    private let records: Records
    private var directory: BlockDirectory { records.tables.blocks }
    /// Snapshots of the +1 area codes that were asked about.
    private var areas: [UInt16: COCodeHolders.Area] = [:]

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
            guard !(await records.registers.scan(index: prefix).first(1)).isEmpty else { return [] }
        }
        return await area(code).held(in: code, by: ocn)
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
