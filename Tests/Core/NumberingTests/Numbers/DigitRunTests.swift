import Numbering
import Testing

@Suite("Numbers that contain a run of digits")
struct DigitRunTests {
    @Test(
        "The next match is the same one that a brute-force search finds",
        arguments: [[0], [1, 2, 1], [5, 5], [0, 0, 0, 7], [2, 9, 9, 9], [1, 2, 1, 2, 5, 5, 5, 9, 9, 9, 8]] as [[UInt8]]
    )
    func next(digits: [UInt8]) throws {
        let text = digits.map(String.init).joined()
        let run = try #require(DigitRun(digits))
        let last = 12_125_560_000 as UInt64
        var expected: UInt64?
        for value in (12_125_550_000...last).reversed() {
            let number = try #require(TelephoneNumber(value: value))
            if number.digits.contains(text) { expected = value }
            let found = run.first(atOrAbove: number)
            if let expected {
                #expect(found?.value == expected)
            } else {
                #expect(found.map { $0.value > last } ?? true)
            }
        }
    }

    @Test("There is no match after the last one, or for a run longer than the number")
    func none() throws {
        let number = try #require(TelephoneNumber(digits: "12125550123"))
        let run = try #require(DigitRun([1, 2, 1, 2, 5, 5, 5, 0, 1, 2, 2]))
        #expect(run.first(atOrAbove: number) == nil)
        #expect(DigitRun(Array(repeating: 1, count: 12)) == nil)
    }
}
