import Numbering
import TestTiers
import Testing

@Suite("The plan of +1 against the released rules")
struct NorthAmericanPlanTests {
    private static let open = CodeFacts(areaCode: .init(status: .open, kind: .nongeographic))
    private static let others = [
        CodeFacts(areaCode: nil), CodeFacts(areaCode: .init(status: .closed, kind: .geographic)),
        CodeFacts(areaCode: .init(status: .open, kind: .geographic)),
        CodeFacts(areaCode: open.areaCode, blockHolder: OCN("9104")),
    ]

    private func outcome<Value: Equatable>(_ body: () throws -> Value) -> Result<Value, RuleViolation>? {
        do { return .success(try body()) } catch { return (error as? RuleViolation).map { .failure($0) } }
    }

    private func differences(in blocks: [BlockPrefix], _ facts: CodeFacts, fiction: Bool) -> [BlockPrefix] {
        let (plan, released) = (
            NumberingPolicy(allowsFictionalNumbers: fiction), ReleasedRules(allowsFictionalNumbers: fiction)
        )
        let found = blocks.filter { block in
            outcome { try plan.checkBlock(block, facts: facts) }
                != outcome { try released.checkBlock(block, facts: facts) }
        }
        return Array(found.prefix(5))
    }

    @Test("Every CO code gets the same numbers, or the same rule and message")
    func everyCode() {
        // A step that shares no factor with 1,000 still reaches every area code and every exchange.
        let codes = stride(from: 1_000_000 as UInt32, through: 1_999_999, by: Budget.isDeep ? 1 : 37)
        #expect(differences(in: codes.compactMap { BlockPrefix(code: $0) }, Self.open, fiction: true) == [])
    }

    @Test("So does each kind of CO code in every area code, whatever the records say", arguments: [false, true])
    func everyStanding(fiction: Bool) {
        let exchanges: [UInt32] = [99, 211, 555, 736, 911, 958]
        let codes = (1_000...1_999 as ClosedRange<UInt32>).flatMap { area in
            exchanges.compactMap { BlockPrefix(code: area * 1_000 + $0) }
        }
        let blocks = codes + codes.filter { $0.exchange == 555 }.flatMap { $0.parts.prefix(2) }
        for facts in Self.others + [Self.open] { #expect(differences(in: blocks, facts, fiction: fiction) == []) }
    }

    @Test("So do every line of 555, numbers of other lengths, and every area code")
    func linesAndAreas() {
        let (plan, released) = (
            NumberingPolicy(allowsFictionalNumbers: true), ReleasedRules(allowsFictionalNumbers: true)
        )
        let values: [UInt64] =
            Array(12_125_550_000...12_125_559_999) + Array(18_005_550_000...18_005_559_999) + [
                1, 1_212, 180_073_600_001,
            ]
        let numbers = values.compactMap(TelephoneNumber.init(value:)).filter { number in
            outcome { try plan.check(number, facts: Self.open) == () }
                != outcome { try released.check(number, facts: Self.open) == () }
        }
        let areas = (0...999).map(AreaCode.init(nanp:)).filter { area in
            outcome { try plan.checkAreaCode(area) == () } != outcome { try released.checkAreaCode(area) == () }
        }
        #expect(numbers.prefix(5) == [] && areas == [])
    }
}
