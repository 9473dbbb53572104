import Numbering
import Replication
import Testing

struct NumberSearchTests {
    @Test("Letters map to their keypad digits")
    func keypad() {
        let letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
        let digits = "22233344455566677778889999".utf8.map { $0 - 0x30 }
        #expect(letters.utf8.compactMap(Keypad.digit) == digits)
        #expect(letters.lowercased().utf8.compactMap(Keypad.digit) == digits)
        #expect(" -é".utf8.compactMap(Keypad.digit).isEmpty)
    }

    @Test(
        "A pattern can contain digits, words, and wildcards",
        arguments: [
            ("flowers", "3569377"), ("(GO) 1-2.3", "46123"), ("", ""), ("421XXXX", "421XXXX"), ("nxx-xxxx", "NXXXXXX"),
            ("NNX", "NNX"), ("55?-1**4", "55X1XX4"), ("555-####", "555XXXX"), ("TAXI", "8294"), ("EXXON", "39966"),
            ("PIZZA XX", "74992XX"), ("4OO", "400"), ("GOOD", "4663"), ("OO", "66"), ("555\u{2009}\u{200B}01", "55501"),
        ]
    )
    func places(text: String, places: String) throws {
        let pattern = try NumberPattern(startsWith: text, endsWith: text, contains: text)
        for part in [pattern.startsWith, pattern.endsWith, pattern.contains] {
            #expect(part.map(\.description).joined() == places)
        }
        #expect(try NumberPattern(contains: places).contains == pattern.contains, "what is written is read again")
    }

    @Test(
        "The error names a character that is invalid in a pattern",
        arguments: [("a%b", "\"%\""), ("é", "\"é\""), ("1\u{202E}2", "U+202E")]
    )
    func foreignCharacter(text: String, name: String) {
        #expect(thrown { () throws(FieldError) in try NumberPattern(contains: text) }?.rule.contains(name) == true)
    }

    @Test(
        "A pattern is at most seven digits or letters",
        arguments: [
            "12345678", "a%b", "é", "📞", "1\u{202E}2", String(repeating: "1", count: 10_000),
            String(repeating: "-", count: 40),
        ]
    )
    func badPattern(text: String) {
        #expect(thrown { () throws(FieldError) in try NumberPattern(contains: text) }?.field == "contains")
        #expect(thrown { () throws(FieldError) in try NumberPattern(startsWith: text) }?.field == "startsWith")
        #expect(thrown { () throws(FieldError) in try NumberPattern(endsWith: text) }?.field == "endsWith")
    }

    /// The reference implementation checks every number in a CO code, one by one.
    @Test("The search returns the same results as a brute-force scan", arguments: 0..<40 as Range<UInt64>)
    func slowTwin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let code: BlockPrefix = "1212234"
        let pattern = try NumberPattern(
            startsWith: randomDigits("234XN", upTo: 4, &random),
            endsWith: randomDigits("0123XN", upTo: 3, &random),
            contains: randomDigits("01234XN", upTo: 4, &random)
        )
        let closed = Set((0..<3).map { _ in UInt8.random(in: 0...9, using: &random) })
        let odds = Int.random(in: 1...20, using: &random)
        let numbers = (0..<10_000).compactMap { code.numbers.lowerBound.advanced(by: $0) }
        let taken = numbers.filter { _ in Int.random(in: 0..<odds, using: &random) == 0 }
        let takenSet = Set(taken)
        let expected = numbers.filter { number in
            let digits = [UInt8](number.digits.utf8.dropFirst(4)).map { $0 - 0x30 }
            return fits(pattern.startsWith, digits[...])
                && fits(pattern.endsWith, digits.suffix(pattern.endsWith.count))
                && (pattern.contains.isEmpty || digits.indices.contains { fits(pattern.contains, digits[$0...]) })
                && !takenSet.contains(number) && !closed.contains(number.nanp?.thousandsDigit ?? 0)
        }
        var search = NumberSearch(block: code, pattern: pattern)
        var found: [TelephoneNumber] = []
        var seen = 0
        // Use small pages and few steps. Each page is a new search from the previous page's cursor.
        while let position = search.position {
            search = NumberSearch(block: code, pattern: pattern, from: position)
            found += search.next(
                limit: 7,
                maximumSteps: 5,
                verdict: { closed.contains($0.thousandsDigit ?? 0) ? .skipBlock : .search($0.numbers) },
                firstTaken: { number in
                    seen += taken[seen...].prefix { $0 < number }.count
                    return seen < taken.count ? taken[seen] : nil
                }
            )
        }
        #expect(found == expected, "replay with seed \(seed)")
    }

    @Test(
        "A contains pattern reports the range of its first match",
        arguments: [("PIZZA", 2..<7), ("4NX", 0..<3), ("4XX2", 3..<7), ("", 0..<0), ("11", nil)]
    )
    func firstMatch(text: String, range: Range<Int>?) throws {
        #expect(try NumberPattern(contains: text).firstMatch(in: [4, 4, 7, 4, 9, 9, 2]) == range)
    }

    @Test("An area code search starts at the first CO code and stops at the end of the area code")
    func areaCode() {
        var search = NumberSearch(areaCode: 212)
        #expect(
            search.next(limit: 2, maximumSteps: 10, verdict: everything, firstTaken: nothing) == [
                "+12122000000", "+12122000001",
            ]
        )
        search = NumberSearch(areaCode: 212, from: "+12129999998")
        #expect(
            search.next(limit: 5, maximumSteps: 10, verdict: everything, firstTaken: nothing) == [
                "+12129999998", "+12129999999",
            ]
        )
        #expect(search.position == nil)
        #expect(search.next(limit: 5, maximumSteps: 10, verdict: everything, firstTaken: nothing).isEmpty)
    }

    @Test("The search reaches the last numbers of the numbering plan")
    func lastNumbers() throws {
        var search = NumberSearch(areaCode: 999, pattern: try NumberPattern(startsWith: "9999999"))
        #expect(search.next(limit: 5, maximumSteps: 10, verdict: everything, firstTaken: nothing) == ["+19999999999"])
        #expect(search.position == nil)
    }

    @Test("A whole word is found at once in eight million numbers")
    func sparse() throws {
        var search = NumberSearch(areaCode: 800, pattern: try NumberPattern(contains: "FLOWERS"))
        #expect(search.next(limit: 5, maximumSteps: 2, verdict: everything, firstTaken: nothing) == ["+18003569377"])
        #expect(search.position == nil)
    }

    @Test("Contradictory criteria find nothing")
    func contradiction() throws {
        let pattern = try NumberPattern(startsWith: "2345", endsWith: "9999")
        var search = NumberSearch(areaCode: 212, pattern: pattern)
        #expect(search.next(limit: 5, maximumSteps: 10, verdict: everything, firstTaken: nothing).isEmpty)
        #expect(search.position == nil)
    }

    @Test("The policy allows the fictional 555 numbers and skips entire CO codes")
    func policy() {
        let facts = CodeFacts(areaCode: Fixture.open)
        var asked: [BlockPrefix] = []
        var search = NumberSearch(areaCode: 212, from: "+12125540000")
        let found = search.next(
            limit: 200,
            maximumSteps: 300,
            verdict: { block in
                asked.append(block)
                guard block.exchange == 555 else {
                    return .skipCode
                }
                guard let permitted = try? Fixture.demo.checkBlock(block, facts: facts) else {
                    return .skipBlock
                }
                return .search(permitted)
            },
            firstTaken: { $0 <= "+12125550100" ? "+12125550100" : nil }
        )
        #expect(found.count == 99)
        #expect(found.first == "+12125550101")
        #expect(found.last == "+12125550199")
        #expect(asked.starts(with: ["1212554-0", "1212555-0", "1212555-1"]))
        #expect(asked == asked.sorted())
    }

    @Test("A permitted range that starts after its block does not skip the check of the next block")
    func rangeBehindBlock() {
        var search = NumberSearch(block: "1212234")
        let found = search.next(
            limit: 2,
            maximumSteps: 10,
            verdict: { $0.thousandsDigit == 0 ? .search("+12122345000"..."+12122345999") : .search($0.numbers) },
            firstTaken: nothing
        )
        #expect(found == ["+12122341000", "+12122341001"])
    }

    private func fits(_ places: [DigitPlace], _ digits: ArraySlice<UInt8>) -> Bool {
        digits.count >= places.count && zip(places, digits).allSatisfy { $0.admits($1) }
    }

    private let everything: (BlockPrefix) -> NumberSearch.Verdict = { .search($0.numbers) }
    private let nothing: (TelephoneNumber) -> TelephoneNumber? = { _ in nil }

    private func randomDigits(_ alphabet: String, upTo count: Int, _ random: inout SplitMix64) -> String {
        var text = ""
        // Most patterns are short, or nothing would ever match.
        for _ in 0..<count where Int.random(in: 0..<3, using: &random) == 0 {
            text.append(alphabet.randomElement(using: &random) ?? "2")
        }
        return text
    }
}
