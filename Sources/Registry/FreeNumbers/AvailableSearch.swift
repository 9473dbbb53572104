import Numbering
import Paxos
import Replication
import Wire

/// One search for available numbers, which examines area codes, blocks and candidate numbers until its work budget runs
/// out.
///
/// `NumberSearch` yields candidate numbers in batches called slices. A slice of closely spaced numbers is checked with
/// one scan, and a sparse slice is checked with individual lookups. The search reads only the local replica and
/// reserves nothing, so another caller can allocate a returned number at any moment.
struct AvailableSearch {
    private let freeNumbers: FreeNumbers
    private let records: Records
    private let blockHolders: BlockHolders
    private let policy: NumberingPolicy
    let query: AvailableQuery
    let now: Timestamp
    /// Numbers to treat as taken, such as those that an order has already planned.
    var excluded: Set<TelephoneNumber> = []

    private(set) var found: [TelephoneNumber] = []
    private(set) var next: AvailableCursor?
    /// The remaining search budget, in steps that each take about a third of a microsecond.
    private var costLeft: Int
    private let limit: Int
    /// The blocks of the area code that is being searched.
    private var blocks = BlockHolders.Area()

    /// The number of candidates and blocks in one slice. `NumberSearch` finds the candidates without reading the store.
    private static let sliceSteps = 1_000
    /// The search budget, in steps, that a bulk order gets for each requested number.
    private static let costPerResult = 16
    private static let costPerScannedRecord = 3
    private static let costPerLookUp = 10

    init(_ numbers: FreeNumbers, query: AvailableQuery, now: Timestamp, limit: Int) {
        freeNumbers = numbers
        records = numbers.records
        blockHolders = numbers.blockHolders
        policy = numbers.policy
        self.query = query
        self.now = now
        self.limit = limit
        costLeft = max(records.limits.searchSteps, limit * Self.costPerResult)
    }

    /// Whether the search can continue.
    private var isOpen: Bool { next == nil }

    // MARK: - Search scope

    mutating func run() async {
        await searchScope()
        guard query.isConsecutive, found.count < limit else { return }
        // The budget may have run out in the middle of a run, which the next page must then find whole.
        if let first = found.first, let position = next?.position, continuesRun(position) { next?.position = first }
        found = []
    }

    private func continuesRun(_ number: TelephoneNumber) -> Bool {
        found.last?.advanced(by: 1) == number && !number.value.isMultiple(of: 10_000)
    }

    private mutating func searchScope() async {
        let scope = SearchScope(query.place, freeNumbers)
        if let (start, block) = scope.foreign { return await searchAbroad(startingWith: start, in: block) }
        if let blocks = await scope.blocks() { return await search(blocks) }
        var areas = scope.areaCodes[...]
        if let cursor = query.cursor { areas = areas.drop { $0 != cursor.areaCode } }
        for area in areas where isOpen {
            let town = scope.townExchanges(in: area)
            let phases: [AvailableCursor.Phase] =
                (query.ocn == nil ? [] : [.own]) + (town.isEmpty ? [] : [.town]) + [.pool]
            guard costLeft > 0 else {
                next = AvailableCursor(start: area, phase: phases[0])
                return
            }
            let cursor = query.cursor?.areaCode == area ? query.cursor : nil
            blocks = await blockHolders.area(area, from: records.registers)
            for phase in phases[(cursor.flatMap { phases.firstIndex(of: $0.phase) } ?? 0)...] where isOpen {
                let start = cursor?.phase == phase ? cursor?.position : nil
                if phase == .own, let ocn = query.ocn {
                    await searchBlocks(of: ocn, in: area, from: start)
                    continue
                }
                await search(
                    NumberSearch(areaCode: area, pattern: query.pattern, from: start),
                    in: area,
                    phase,
                    covers: { town.contains($0) == (phase == .town) },
                    admits: { $0 == nil }
                )
            }
        }
    }

    /// Searches CO codes or thousands-blocks, which must be in ascending order.
    private mutating func search(_ prefixes: [BlockPrefix]) async {
        let ocn = query.ocn
        let start = query.cursor?.position
        for prefix in prefixes where isOpen && start.map({ $0 <= prefix.numbers.upperBound }) ?? true {
            let first = max(start ?? prefix.numbers.lowerBound, prefix.numbers.lowerBound)
            blocks = await blockHolders.area(prefix.areaCode, from: records.registers)
            let search = NumberSearch(block: prefix, pattern: query.pattern, from: first)
            await self.search(search, in: prefix.areaCode, .pool, admits: { $0 == nil || $0 == ocn })
        }
    }

    /// Uses the index to search the blocks that a carrier holds in an area code.
    private mutating func searchBlocks(of ocn: OCN, in area: UInt16, from start: TelephoneNumber?) async {
        let prefix = RegistryIndex.blocks(of: ocn, prefix: "1\(area)")
        // "~" sorts after all rows of a CO code, so the scan resumes at the first row of the cursor's CO code.
        var last = start.map { RegistryIndex.blocks(of: ocn, prefix: "\($0.value / 10_000 - 1)~") }
        var searchedCode: UInt32?
        while isOpen {
            let rows = await records.registers.scanIndex(prefix: prefix, after: last, limit: 256)
            for row in rows {
                guard let block = RegistryIndex.prefix(of: row), block.code != searchedCode else { continue }
                if let start, block.numbers.upperBound < start { continue }
                // Searching a CO code covers all of its blocks that belong to the carrier.
                if block.thousandsDigit == nil { searchedCode = block.code }
                // Start inside this block, so that a cursor created here never points back to earlier blocks.
                let first = max(start ?? block.numbers.lowerBound, block.numbers.lowerBound)
                let search = NumberSearch(block: block, pattern: query.pattern, from: first)
                await self.search(search, in: area, .own, admits: { $0 == ocn })
                guard isOpen else { return }
            }
            guard rows.count == 256, let end = rows.last else { return }
            last = end
        }
    }

    /// Searches outside +1: first the carrier's blocks, and then the open pool if the country has one.
    private mutating func searchAbroad(startingWith start: TelephoneNumber, in block: BlockPrefix?) async {
        guard let plan = policy.plan(of: start) else { return }
        var own: [ClosedRange<TelephoneNumber>] = []
        if let ocn = query.ocn, query.cursor?.phase != .pool {
            own = records.tables.foreignBlocks.occupying(startingWith: start.digits, within: block)
                .filter { $0.block.holder == ocn && $0.block.availability == .open }.map(\.numbers)
        }
        // Where lengths vary, the shorter numbers are the old ones, so only the longest are offered.
        let length =
            block?.numbers.lowerBound.digitCount ?? start.countryCode.count
            + (plan.lengths(like: start).max() ?? plan.usualLength)
        let pool = plan.hasOpenPool ? ClosedRange(startingWith: start.digits, length: length).map { [$0] } ?? [] : []
        for (phase, ranges) in [(AvailableCursor.Phase.own, own), (.pool, pool)] {
            let resumed = query.cursor?.phase == phase ? query.cursor?.position : nil
            for range in ranges where isOpen {
                let bounds = block?.numbers ?? range
                let first = max(range.lowerBound, bounds.lowerBound, resumed ?? range.lowerBound)
                let last = min(range.upperBound, bounds.upperBound)
                if first <= last {
                    await search(RangeSearch(first...last, pattern: query.pattern, areaLength: start.digitCount), phase)
                }
            }
        }
    }

    // MARK: - Availability

    private mutating func search(_ search: RangeSearch, _ phase: AvailableCursor.Phase) async {
        var search = search
        let (tables, policy, holder) = (records.tables, policy, phase == .own ? query.ocn : nil)
        while isOpen, let position = search.position {
            guard costLeft > 0, found.count < limit else {
                next = AvailableCursor(areaCode: 0, phase: phase, position: position)
                return
            }
            let want = min(Self.sliceSteps, max(64, (limit - found.count) * 2))
            let candidates = search.next(limit: want, steps: &costLeft) { number in
                let facts = tables.foreignFacts(about: number)
                guard facts.blockHolder == holder, facts.availability == .open, !facts.isBlockChanging else {
                    return tables.block(of: number)?.numbers.upperBound ?? number
                }
                let (violation, last) = policy.verdict(on: number, facts: facts)
                guard violation != nil || facts.areaCode?.status == .closed else { return nil }
                guard violation == nil || violation?.rule == .areaCodeInService else { return last }
                // Another area code, of up to six digits, can start inside this range.
                return min(
                    last,
                    number.range(varying: max(0, number.digitCount - number.countryCode.count - 6)).upperBound
                )
            }
            await collect(candidates, in: 0, phase)
        }
    }

    /// Collects available numbers from the CO codes that the search `covers`, in the blocks whose holder it `admits`.
    private mutating func search(
        _ search: NumberSearch,
        in area: UInt16,
        _ phase: AvailableCursor.Phase,
        covers: (_ exchange: UInt16) -> Bool = { _ in true },
        admits: (OCN?) -> Bool
    ) async {
        var search = search
        while isOpen, search.position != nil {
            guard costLeft > 0, found.count < limit else {
                next = search.position.map { AvailableCursor(areaCode: area, phase: phase, position: $0) }
                return
            }
            let steps = min(costLeft, Self.sliceSteps)
            let want = min(steps, max(64, (limit - found.count) * 2), max(1, costLeft / 4))
            let before = search.position
            let candidates = search.next(
                limit: want,
                maximumSteps: steps,
                verdict: { covers($0.exchange) ? verdict($0, admits: admits) : .skipCode },
                firstTaken: { _ in nil }
            )
            // The search does not report how many steps a slice took, so deduct an upper bound from the search budget.
            costLeft -= candidates.count == want ? want : steps
            precondition(search.position != before, "a search must make progress")
            await collect(candidates, in: area, phase)
        }
    }

    private mutating func collect(_ candidates: [TelephoneNumber], in area: UInt16, _ phase: AvailableCursor.Phase)
        async
    {
        for number in await free(among: candidates) where !excluded.contains(number) {
            guard found.count < limit else {
                next = AvailableCursor(areaCode: area, phase: phase, position: number)
                return
            }
            if query.isConsecutive, !continuesRun(number) { found.removeAll(keepingCapacity: true) }
            found.append(number)
        }
    }

    private func verdict(_ block: BlockPrefix, admits: (OCN?) -> Bool) -> NumberSearch.Verdict {
        guard !blocks.isChanging(block) else { return .skipBlock }
        let area = records.tables.areaCode(of: block.numbers.lowerBound)
        let facts = CodeFacts(
            areaCode: area.map { AreaCodeStanding(status: $0.status, kind: $0.kind) },
            blockHolder: blocks.holder(of: block)
        )
        do throws(RuleViolation) {
            let range = try policy.checkBlock(block, facts: facts)
            return admits(facts.blockHolder) ? .search(range) : .skipBlock
        } catch {
            // Skip a CO code entirely if it is not assignable. The CO code could become assignable only if one of its
            // blocks were granted to a carrier.
            return facts.blockHolder == nil && block.thousandsDigit == 0 && error.rule != .fictionalExchange
                && error.rule != .serviceExchange ? .skipCode : .skipBlock
        }
    }

    private mutating func free(among candidates: [TelephoneNumber]) async -> [TelephoneNumber] {
        guard let first = candidates.first, let last = candidates.last else { return [] }
        // Scanning costs less per record than individual lookups do, but a scan reads more records.
        guard last.value - first.value < UInt64(candidates.count * Self.costPerLookUp / Self.costPerScannedRecord)
        else {
            costLeft -= candidates.count * Self.costPerLookUp
            let keys = candidates.map { RegisterKeys.key($0) }
            let found = await records.registers.reading { $0.registers(keys) }
            return zip(candidates, found).compactMap { number, entry in
                entry.map { NumberStanding($0.version.content).isAvailable(at: now) } ?? true ? number : nil
            }
        }
        let taken = await taken(from: first, through: last)
        return candidates.filter { !taken.contains($0) }
    }

    private mutating func taken(from first: TelephoneNumber, through last: TelephoneNumber) async -> Set<
        TelephoneNumber
    > {
        var taken: Set<TelephoneNumber> = []
        var after = first.advanced(by: -1).map { RegisterKeys.key($0) }
        let prefix = RegisterKeys.numberPrefix((first...last).commonDigits)
        let pageSize = Int(min(500, last.value - first.value + 1))
        while true {
            let page = await records.registers.scan(prefix: prefix, after: after, limit: pageSize)
            costLeft -= page.count * Self.costPerScannedRecord
            for entry in page {
                guard let number = TelephoneNumber(utf8: entry.key.text.utf8.dropFirst()),
                    number.digitCount == last.digitCount
                else { continue }
                guard number <= last else { return taken }
                if !NumberStanding(entry.accepted.version.content).isAvailable(at: now) { taken.insert(number) }
            }
            guard page.count == pageSize, let end = page.last?.key else { return taken }
            after = end
        }
    }
}
