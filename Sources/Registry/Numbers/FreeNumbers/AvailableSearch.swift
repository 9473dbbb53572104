import Numbering
import Paxos
import Replication
import Wire

/// One search for available numbers, which examines area codes, blocks and candidate numbers until its work budget runs
/// out.
///
/// `RangeSearch` yields candidate numbers in batches called slices. A slice of closely spaced numbers is checked with
/// one scan, and a sparse slice is checked with individual lookups. The search reads only the local replica and
/// reserves nothing, so another caller can allocate a returned number at any moment.
struct AvailableSearch {
    private let freeNumbers: FreeNumbers
    private let records: Records
    private var blocks: BlockView
    private let policy: NumberingPolicy
    let query: AvailableQuery
    let now: Timestamp
    /// Numbers to treat as taken, such as those that a job has already planned.
    var isExcluded: @Sendable (TelephoneNumber) -> Bool = { _ in false }

    private(set) var found: [TelephoneNumber] = []
    private(set) var next: AvailableCursor?
    /// The remaining search budget, in steps that each take about a third of a microsecond.
    private var costLeft: Int
    private let limit: Int
    /// The last digits of a run's first number. Its other numbers can't end in the same way.
    private let firstEnding: String

    /// The most candidates in one slice.
    private static let sliceSize = 1_000
    /// The search budget, in steps, that a job gets for each requested number.
    private static let costPerResult = 16
    private static let costPerScannedRecord = 3
    private static let costPerLookUp = 10
    /// Just after a start, an area code's blocks must be loaded from the store.
    private static let costPerArea = 500

    init(_ numbers: FreeNumbers, query: AvailableQuery, now: Timestamp, limit: Int) {
        freeNumbers = numbers
        records = numbers.records
        blocks = BlockView(numbers.records)
        policy = numbers.policy
        self.query = query
        self.now = now
        self.limit = limit
        let ending = query.isConsecutive && limit > 1 ? query.pattern.endsWith.map(\.description).joined() : ""
        firstEnding = ending.allSatisfy(\.isNumber) ? ending : ""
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
        let areas = await SearchScope(query.place, freeNumbers).areas()
        var cursor = query.cursor
        for area in areas.drop(while: { area in query.cursor.map { !area.contains($0) } ?? false }) where isOpen {
            let phases: [AvailableCursor.Phase] = area.isOnePass ? [.pool] : [.own, .town, .pool]
            for phase in phases[(cursor.flatMap { phases.firstIndex(of: $0.phase) } ?? 0)...] where isOpen {
                for range in await ranges(of: area, in: phase) where isOpen {
                    let bounds = area.block?.numbers ?? range
                    let resumed = cursor?.phase == phase ? cursor?.position : nil
                    let first = max(range.lowerBound, bounds.lowerBound, resumed ?? range.lowerBound)
                    let last = min(range.upperBound, bounds.upperBound)
                    if first <= last { await search(first...last, of: area, in: phase) }
                }
            }
            cursor = nil
            if !area.isOnePass { costLeft -= Self.costPerArea }
        }
    }

    private mutating func ranges(of area: SearchScope.Area, in phase: AvailableCursor.Phase) async
        -> [ClosedRange<TelephoneNumber>]
    {
        guard let start = TelephoneNumber(digits: area.digits), let plan = policy.plan(of: start) else { return [] }
        switch phase {
        case .own:
            return query.ocn == nil
                ? [] : await blocks.held(startingWith: area.digits, within: area.block, by: query.ocn)
        case .town: return area.town
        case .pool:
            // Where lengths vary, the shorter numbers are the old ones, so only the longest are offered.
            let length =
                area.block?.numbers.lowerBound.digitCount ?? start.countryCode.count
                + (plan.lengths(like: start).max() ?? plan.usualLength)
            guard plan.hasOpenPool, let pool = ClosedRange(startingWith: area.digits, length: length) else { return [] }
            let firsts = [pool.lowerBound] + area.town.map { $0.upperBound.advanced(by: 1) }
            let lasts = area.town.map { $0.lowerBound.advanced(by: -1) } + [pool.upperBound]
            return zip(firsts, lasts).compactMap { first, last in
                guard let first, let last, first <= last else { return nil }
                return first...last
            }
        }
    }

    // MARK: - Availability

    private mutating func search(
        _ range: ClosedRange<TelephoneNumber>,
        of area: SearchScope.Area,
        in phase: AvailableCursor.Phase
    ) async {
        var search = RangeSearch(
            range,
            pattern: firstEnding.isEmpty ? query.pattern : query.pattern.ending(in: ""),
            areaLength: area.digits.utf8.count
        )
        let (facts, policy) = (await blocks.facts(near: range.lowerBound), policy)
        let holders = phase == .own ? [query.ocn] : area.isOnePass ? [query.ocn, nil] : [nil]
        var allowedThrough: TelephoneNumber?
        while isOpen, let position = search.position {
            guard costLeft > 0, found.count < limit else {
                next = AvailableCursor(areaCode: area.code, phase: phase, position: position)
                return
            }
            // Each candidate may cost a lookup, which the budget must leave room for.
            let want = min(Self.sliceSize, max(64, (limit - found.count) * 2), max(1, costLeft / 4))
            let candidates = search.next(limit: want, steps: &costLeft) { number in
                if let allowedThrough, number <= allowedThrough { return nil }
                let (facts, blockEnd) = facts(number)
                guard holders.contains(facts.blockHolder), facts.availability == .open, !facts.isBlockChanging else {
                    return blockEnd
                }
                let (violation, last) = policy.verdict(on: number, facts: facts)
                // Another area code, of up to six digits, can start before `last`.
                let areaEnd = number.range(varying: max(0, number.digitCount - number.countryCode.count - 6)).upperBound
                switch violation?.rule {
                case nil where facts.areaCode?.status != .closed:
                    allowedThrough = min(last, blockEnd, areaEnd)
                    return nil
                case nil, .areaCodeInService: return min(last, areaEnd)
                // This rule exempts held blocks, and the next one may be the carrier's.
                case .serviceExchange where area.isOnePass: return min(last, blockEnd)
                default: return last
                }
            }
            await collect(candidates, in: area.code, phase)
        }
    }

    private mutating func collect(_ candidates: [TelephoneNumber], in area: UInt16, _ phase: AvailableCursor.Phase)
        async
    {
        for number in await free(among: candidates) where !isExcluded(number) {
            guard found.count < limit else {
                next = AvailableCursor(areaCode: area, phase: phase, position: number)
                return
            }
            if query.isConsecutive, !continuesRun(number) { found.removeAll(keepingCapacity: true) }
            if firstEnding.isEmpty || !found.isEmpty || number.digits.hasSuffix(firstEnding) { found.append(number) }
        }
    }

    private mutating func free(among candidates: [TelephoneNumber]) async -> [TelephoneNumber] {
        guard let first = candidates.first, let last = candidates.last else { return [] }
        // Scanning costs less per record than individual lookups do, but a scan reads more records.
        guard last.value - first.value < UInt64(candidates.count * Self.costPerLookUp / Self.costPerScannedRecord)
        else {
            costLeft -= candidates.count * Self.costPerLookUp
            let keys = candidates.map { RegisterKeys.key($0) }
            let found = await records.stored.reading { $0.registers(keys) }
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
        let scan = records.stored.scan(
            records: RegisterKeys.numberPrefix((first...last).commonDigits),
            after: first.advanced(by: -1).map { RegisterKeys.key($0) }
        )
        // The search's own budget has allowed for these.
        for await page in scan.inSteps(of: Int(min(500, last.value - first.value + 1))).whole {
            costLeft -= page.count * Self.costPerScannedRecord
            for entry in page {
                guard let number = RegisterKeys.number(entry.key), number.digitCount == last.digitCount else {
                    continue
                }
                guard number <= last else { return taken }
                if !NumberStanding(entry.accepted.version.content).isAvailable(at: now) { taken.insert(number) }
            }
        }
        return taken
    }
}
