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
        var position: TelephoneNumber? = code.numbers.lowerBound
        var found: [TelephoneNumber] = []
        // Use small pages and few steps. Each page is a new search from the previous page's cursor.
        while let start = position {
            var search = RangeSearch(start...code.numbers.upperBound, pattern: pattern, areaLength: 4)
            var steps = 5
            found += search.next(limit: 7, steps: &steps) { number in
                guard closed.contains(number.nanp?.thousandsDigit ?? 0) else {
                    return takenSet.contains(number) ? number : nil
                }
                return BlockPrefix.thousandsBlock(of: number)?.numbers.upperBound
            }
            position = search.position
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

    @Test("A search starts at the beginning of its range and stops at the end")
    func range() {
        var search = RangeSearch("+12122000000"..."+12129999999", pattern: .any, areaLength: 4)
        #expect(next(2, of: &search) == ["+12122000000", "+12122000001"])
        search = RangeSearch("+12129999998"..."+12129999999", pattern: .any, areaLength: 4)
        #expect(next(5, of: &search) == ["+12129999998", "+12129999999"])
        #expect(search.position == nil)
        #expect(next(5, of: &search).isEmpty)
    }

    @Test("The search reaches the last numbers of the numbering plan")
    func lastNumbers() throws {
        let pattern = try NumberPattern(startsWith: "9999999")
        var search = RangeSearch("+19992000000"..."+19999999999", pattern: pattern, areaLength: 4)
        #expect(next(5, of: &search) == ["+19999999999"])
        #expect(search.position == nil)
    }

    @Test("A whole word is found at once in eight million numbers")
    func sparse() throws {
        let pattern = try NumberPattern(contains: "FLOWERS")
        var search = RangeSearch("+18002000000"..."+18009999999", pattern: pattern, areaLength: 4)
        #expect(next(5, of: &search, steps: 2) == ["+18003569377"])
        #expect(search.position == nil)
    }

    @Test("Contradictory criteria find nothing")
    func contradiction() throws {
        let pattern = try NumberPattern(startsWith: "2345", endsWith: "9999")
        var search = RangeSearch("+12122000000"..."+12129999999", pattern: pattern, areaLength: 4)
        #expect(next(5, of: &search).isEmpty)
        #expect(search.position == nil)
    }

    @Test("The policy allows the fictional 555 numbers, and a barred range takes one step")
    func policy() throws {
        let permitted = try Fixture.demo.checkBlock("1212555-0", facts: CodeFacts(areaCode: Fixture.open))
        var search = RangeSearch("+12125540000"..."+12129999999", pattern: .any, areaLength: 4)
        var steps = 300
        let found = search.next(limit: 200, steps: &steps) { number in
            guard !permitted.contains(number) else { return nil }
            return number < permitted.lowerBound ? permitted.lowerBound.advanced(by: -1) : "+12129999999"
        }
        #expect(found.count == 100 && found.first == "+12125550100" && found.last == "+12125550199")
        #expect(steps == 198 && search.position == nil)
    }

    private func next(_ limit: Int, of search: inout RangeSearch, steps: Int = 10) -> [TelephoneNumber] {
        var steps = steps
        return search.next(limit: limit, steps: &steps) { _ in nil }
    }

    private func fits(_ places: [DigitPlace], _ digits: ArraySlice<UInt8>) -> Bool {
        digits.count >= places.count && zip(places, digits).allSatisfy { $0.admits($1) }
    }

    private func randomDigits(_ alphabet: String, upTo count: Int, _ random: inout SplitMix64) -> String {
        var text = ""
        // Most patterns are short, or nothing would ever match.
        for _ in 0..<count where Int.random(in: 0..<3, using: &random) == 0 {
            text.append(alphabet.randomElement(using: &random) ?? "2")
        }
        return text
    }
}
