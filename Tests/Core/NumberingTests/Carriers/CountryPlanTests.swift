import Numbering
import Replication
import Testing

@Suite("Numbering plans")
struct CountryPlanTests {
    /// A small British plan, with some keys replaced.
    private static func plan(_ changes: KeyValuePairs<String, PlanValue> = [:]) throws(PlanError) -> NumberingPlan {
        let base: KeyValuePairs<String, PlanValue> = [
            "country": "GB", "code": "44", "trunkPrefix": "0", "timeZone": "Europe/London", "fictional": "20 7946 0",
            "numbers": [["prefix": "[1-3]", "digits": ["9", "10"]], ["prefix": "20", "digits": "10"]],
        ]
        let kept = base.filter { member in !changes.contains { $0.key == member.key } }
        return try NumberingPlan(.map((kept + Array(changes)).map { .init($0.key, $0.value) })) { $0 != "London" }
    }

    private static func policy(_ plan: NumberingPlan) -> NumberingPolicy {
        var policy = NumberingPolicy()
        policy.adopt(plan)
        policy.homeCountry = plan.country
        return policy
    }

    @Test(
        "The longest prefix decides a number's length, and fiction is withheld",
        arguments: [
            ("+442071234567", nil), ("+44123456789", nil), ("+44201234567", "N1"), ("+446071234567", "N1"),
            ("+442079460123", "N7"), ("+442079461000", nil),
        ] as [(String, String?)]
    )
    func rules(text: String, rule: String?) throws {
        let verdict = Self.policy(try Self.plan()).verdict(
            on: try #require(TelephoneNumber(e164: text)),
            facts: CodeFacts(areaCode: nil)
        )
        #expect(verdict.violation?.rule.rawValue == rule)
    }

    @Test("A verdict holds up to the number that it names, also with more than 64 prefixes")
    func manyPrefixes() throws {
        var random = SplitMix64(seed: 44)
        let prefixes = (0..<150).map { _ in
            "\(Int.random(in: 1_000...9_999, using: &random))".prefix(.random(in: 3...4, using: &random))
        }
        let policy = Self.policy(
            try Self.plan(["numbers": ["prefix": "X", "digits": "4"], "fictional": .list(prefixes.map { "\($0)" })])
        )
        var (next, refused) = (UInt64(440_000), [UInt64]())
        while next < 450_000 {
            let (violation, last) = policy.verdict(
                on: try #require(TelephoneNumber(value: next)),
                facts: CodeFacts(areaCode: nil)
            )
            if violation != nil { refused += next...last.value }
            next = last.value + 1
        }
        let known = Set(prefixes)
        #expect(
            refused
                == (440_000..<450_000).filter { value in
                    [3, 4].contains { known.contains("\(value)".dropFirst(2).prefix($0)) }
                }
        )
    }

    @Test(
        "An error names the place and the cause",
        arguments: [
            ("holydays", "01-01", "holydays", "did you mean holidays"),
            ("holidays", ["01-01", "02-30"], "holidays.1", "must be a holiday"),
            ("numbers", [["prefix": "2"]], "numbers.0.digits", "is required"),
            ("fictional", "2[9-1]", "fictional", "must be digits"),
            ("numbers", [["prefix": "07", "digits": "10"]], "numbers.0.prefix", "trunk prefix"),
            (
                "blockLists", [["columns": ["A", "B"], "prefix": "A", "holder": "C"]], "blockLists.0.columns",
                "must include C"
            ),
            ("code", "440", "code", "calling code"), ("timeZone", "London", "timeZone", "tz database"),
            (
                "blockLists", [["prefix": "A", "holder": "B", "status": "C"]], "blockLists.0.status",
                "needs the column's values"
            ),
        ] as [(String, PlanValue, String, String)]
    )
    func errors(key: String, value: PlanValue, path: String, cause: String) {
        let error = #expect(throws: PlanError.self) { try Self.plan([key: value]) }
        #expect(error?.path.joined(separator: ".") == path && error?.cause.rule.contains(cause) == true)
    }

    @Test(
        "Holidays follow Easter, and move off a weekend one after the other",
        arguments: [
            ("2027-03-25", "2027-03-30"), ("2038-04-22", "2038-04-27"), ("2049-04-15", "2049-04-20"),
            ("2026-12-24", "2026-12-29"),
            ("2027-12-24", "2027-12-29"), ("2022-12-23", "2022-12-28"), ("2027-05-28", "2027-06-01"),
            ("2026-11-25", "2026-11-26"),
        ]
    )
    func holidays(day: String, nextBusinessDay: String) throws {
        let plan = try Self.plan([
            "holidays": ["easter-2", "easter+1", "05 last mon", "12-25 next", "12-26 next"],
            "porting": ["cutoffHour": "0"],
        ])
        let end = BusinessCalendar(zone: .utc, plan: plan).end(
            ofBusinessDays: 1,
            after: try #require(Timestamp(day + "T09:00:00Z"))
        )
        #expect(end == Timestamp(nextBusinessDay + "T00:00:00Z")?.adding(days: 1))
    }

    @Test(
        "A home number is read as people, spreadsheets and switches write it",
        arguments: [
            "020 7946 0124", "(020) 7946-0124", "+44 (0)20 7946 0124", "0044 20 7946 0124", "2079460124.0",
            "442079460124",
        ]
    )
    func homeNumbers(text: String) throws {
        #expect(try Self.policy(Self.plan()).read(text)?.description == "+442079460124")
    }

    @Test("A national number is refused rather than guessed")
    func doubtfulNumbers() throws {
        #expect(throws: PhoneNumberError.notNational(country: "GB (+44)")) {
            try Self.policy(Self.plan()).read("020 7946 012")
        }
        let varying = Self.policy(try Self.plan(["numbers": ["prefix": "[2-9]", "digits": ["8", "9", "10"]]]))
        #expect(throws: PhoneNumberError.ambiguous(country: "GB (+44)")) { try varying.read("7946 0124") }
        #expect(throws: PhoneNumberError.notNational(country: "GB (+44)")) {
            try Self.policy(Self.plan()).read("12123456789")
        }
        #expect(throws: FieldError.self) {
            try NumberChanges([NumberField.routingNumber.name: "5523456789"], plan: nil)
        }
        let eleven = Self.policy(
            try Self.plan(["trunkPrefix": "8", "numbers": ["prefix": "X", "digits": ["10", "11"]]])
        )
        #expect(try eleven.read("+4482012345678")?.description == "+4482012345678")
        #expect(throws: PhoneNumberError.ambiguous(country: "GB (+44)")) { try eleven.read("15125550123") }
        let trunkless = try NumberingPlan([
            "country": "GB", "code": "44", "timeZone": "UTC", "numbers": ["prefix": "X", "digits": ["9", "10", "11"]],
        ])
        #expect(try Self.policy(trunkless).read("2079460124")?.description == "+442079460124")
        #expect(throws: PhoneNumberError.ambiguous(country: "GB (+44)")) {
            try Self.policy(trunkless).read("15125550123")
        }
        var lagging = NumberingPolicy()
        lagging.homeCountry = "MX"
        #expect(throws: PhoneNumberError.unavailable) { try lagging.read("55 1234 5678") }
    }

    @Test(
        "A block is a prefix or a range, and never a CO code by accident",
        arguments: [
            ("+44 (0)20 7946 0XXX", "442079460000-442079460999"),
            ("+52 999 948 3312 to 4983", "529999483312-529999484983"),
            ("+448001111 to +448001111", "448001111-448001111"), ("+354 412 xxxx", "3544120000-3544129999"),
            ("+1 212 555", "1212555"),
            ("+44 7400", nil), ("+44 20 79x6 0xxx", nil), ("+52 999 948 4983 to 3312", nil), ("+44xxxxxxxxxx", nil),
            ("12125550000-12125550999", nil), ("+", nil),
        ] as [(String, String?)]
    )
    func blocks(text: String, key: String?) {
        let block = BlockPrefix(written: text)
        #expect(block?.description == key)
        #expect(
            block.flatMap { BlockPrefix(written: $0.written) } == block
                && block.flatMap { BlockPrefix($0.description) } == block
        )
    }

    @Test(
        "The map of blocks agrees with a plain list, in whatever order versions arrive",
        arguments: 0..<10 as Range<UInt64>
    )
    func blockMap(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        func block() throws -> BlockPrefix {
            let first = 442_000_000_000 + Int.random(in: 0..<9_000_000, using: &random)
            let size = Int.random(in: 0..<1 << Int.random(in: 12...21, using: &random), using: &random)
            return try #require(BlockPrefix("\(first)-\(first + size)"))
        }
        let (held, freed) = (try (0..<30).map { _ in try block() }.sorted(), try (0..<10).map { _ in try block() })
        var map = BlockMap<BlockPrefix>()
        for (block, version) in ((held + freed).map { ($0, 1) } + freed.map { ($0, 2) }).shuffled(using: &random) {
            map.note(block, block, version: UInt64(version), occupies: version == 1)
        }
        for range in (held + freed).map(\.numbers) {
            #expect(map.values(in: range) == held.filter { $0.numbers.overlaps(range) })
            #expect(map[range.upperBound] == held.filter { $0.contains(range.upperBound) }.min { $0.size < $1.size })
        }
    }

    @Test("A carrier's default routing prefix stays in its country")
    func prefixAbroad() throws {
        let mexico = try #require(TelephoneNumber(routing: "+52 188"))
        let areas = try #require(CarrierRouting.areas(written: "+52")).map { CarrierRouting.Area($0, mexico) }
        let routing = CarrierRouting(standard: TelephoneNumber(routing: "+44 7612"), areas: areas)
        let numbers = ["+447700900123", "+525512345678", "+12125550123"].compactMap { TelephoneNumber(e164: $0) }
        #expect(numbers.map { routing.routingNumber(for: $0)?.description } == ["+447612", "+52188", nil])
    }

    @Test("A routing prefix gets its letter from the plan, and keeps its leading zero")
    func routingPrefixes() {
        let forms = ["DXXX", "0XXXXX"].compactMap(RoutingPrefixForm.init)
        let found = ["+49 451", "+33 010000", "+33 110000"].map {
            TelephoneNumber(routing: $0).flatMap { RoutingPrefix($0, forms: forms) }
        }
        #expect(found.map { $0.map { $0.text + " " + $0.context } } == ["D451 +49", "010000 +33", nil])
        #expect(TelephoneNumber(routing: "+49 D451") == nil)
    }
}

extension NumberingPolicy {
    fileprivate func read(_ text: String) throws -> TelephoneNumber? {
        try NumberReader(plans: plans, home: homePlan).number(text)
    }
}
