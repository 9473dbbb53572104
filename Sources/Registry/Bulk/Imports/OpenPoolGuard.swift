import Numbering
import Replication
import Wire

/// Keeps an import out of the open pool in the area codes where the row's carrier has blocks, because a number outside
/// them is most likely mistyped.
struct OpenPoolGuard {
    private let records: Records
    /// The carriers with blocks in each area code that was asked about.
    private var holders: [AreaCode: Set<OCN>] = [:]

    init(_ records: Records) { self.records = records }

    static func refusal(of number: TelephoneNumber) -> Refusal {
        let rule: String =
            "is outside your blocks in its area code; correct it, or first allocate it from the open pool"
        return .field(
            FieldError(field: NumberField.number.name, value: "\(number)", rule: rule, remedy: .allocateFirst)
        )
    }

    /// Whether a carrier's import may not take an available number.
    mutating func bars(_ number: TelephoneNumber, facts: CodeFacts, for ocn: OCN) async -> Bool {
        // Where a country records no area codes, the first digit stands for one, as in reports.
        guard facts.blockHolder == nil,
            let area = records.tables.areaCode(of: number)?.areaCode ?? number.possibleAreaCodes.last
        else { return false }
        if let known = holders[area] { return known.contains(ocn) }
        let capacities: [OCN: Int] = await BlockHolders(records, in: [number.value...number.value]).capacities(in: area)
        let found: Set<OCN> = Set(capacities.filter { $0.value > 0 }.keys)
        holders[area] = found
        return found.contains(ocn)
    }

    /// Returns the records of the blocks that would bar new numbers. Another node may just have granted one of them.
    mutating func doubts(about rows: [NumberImportRow], of caller: Caller, _ numbers: Numbers) async -> Set<RegisterKey>
    {
        var facts: [BlockPrefix: CodeFacts] = [:]
        var doubts: Set<RegisterKey> = []
        var free: (block: BlockPrefix?, ocn: OCN?) = (nil, nil)
        for index in rows.indices {
            let (number, carrier): (TelephoneNumber, OCN?) = (rows[index].number, rows[index].ocn ?? caller.ocn)
            let block: BlockPrefix? = BlockPrefix.thousandsBlock(of: number)
            guard let ocn = carrier, block == nil || (block, ocn) != free else { continue }
            guard await bars(number, facts: numbers.facts(about: number, knowing: &facts), for: ocn) else {
                free = (block, ocn)
                continue
            }
            guard records.stored.local(RegisterKeys.key(number)) == nil else { continue }
            doubts.formUnion(records.tables.blockKeys(of: number))
        }
        return doubts
    }
}
