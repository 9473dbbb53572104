import Numbering
import Testing

struct NumberSpellingTests {
    @Test(
        "Letters replace their digits, but wildcards and look-alikes do not",
        arguments: [
            ("", "", "pizza", "+12122074992", "212-20-PIZZA"), ("", "", "PIZZA", "+12127499200", "212-PIZZA-00"),
            ("GO", "cafe", "", "+12124602233", "212-GO-0-CAFE"), ("", "", "4-taxi", "+12122048294", "212-204-TAXI"),
            ("55X", "4OO", "", "+12125512400", nil), ("", "", "", "+12125512400", nil),
        ] as [(String, String, String, String, String?)]
    )
    func text(start: String, end: String, middle: String, number: String, expected: String?) throws {
        let spelling = try NumberSpelling(startsWith: start, endsWith: end, contains: middle)
        #expect(spelling.text(of: try #require(TelephoneNumber(e164: number))) == expected)
    }

    @Test("The digits that were asked for are marked in every part of the pattern")
    func positions() throws {
        let spelling = try NumberSpelling(startsWith: "5X", endsWith: "7", contains: "24")
        #expect(spelling.matchedPositions(in: try #require(TelephoneNumber(e164: "+12125512407"))) == [0, 3, 4, 6])
    }
}
