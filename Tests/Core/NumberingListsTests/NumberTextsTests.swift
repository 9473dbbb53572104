import Numbering
import NumberingLists
import Testing

/// Lists of numbers as people write them.
struct NumberTextsTests {
    /// The last ten digits of each number.
    private static func read(_ text: String, limit: Int = 20_000) throws -> [String] {
        try NumberTexts.read(text, limit: limit).map { String($0.filter(\.isNumber).suffix(10)) }
    }

    private static func problem(_ text: String, limit: Int = 20_000) -> String {
        #expect(throws: NumberTexts.Problem.self) { try NumberTexts.read(text, limit: limit) }?.description ?? ""
    }

    private static let hundred = (2_385_550_100...2_385_550_199).map { String($0) }

    @Test("A British range can end with the six digits after its area code")
    func localEnd() throws {
        #expect(try NumberTexts.read("01632 960050 to 960051", limit: 9) == ["01632960050", "01632960051"])
    }

    @Test(arguments: [
        "2385550100-0199", "2385550100-199", "2385550100-99", "2385550100-2385550199", "238-555-0100-0199",
        "238-555-0100 to 238-555-0199", "(238) 555-0100 - (238) 555-0199", "238-555-0100-238-555-0199",
        "+12385550100..+12385550199", "+1 238 555 0100 \u{2013} 0199", "238.555.0100 THRU 555.0199",
        "1-238-555-0100 through 238-555-0199", "2385550100~0199", "238-555-01XX", "+1238555 01xx", "23855501**",
        "2385550100 to +1 (238) 555-0199", "2385550100,to,2385550199", "2385550100\t-\t0199",
        "From,To,Site\n2385550100,2385550199,Main office", "Start TN;End TN\n238-555-0100;0199",
        "Range Start\tRange End\tQty\n2385550100\t2385550199\t100", "First number,Count\n2385550100,100",
        "From,Example Dental\nPhone,238-555-0999\n\nNumber range,Site\n238-555-01XX,Floor 2",
        "Number,Quantity\n2385550100-0199,100", "From,To\n2385550100.0,2385550199.0\n,\n",
    ])
    func rangeOfAHundred(_ text: String) throws {
        #expect(try Self.read(text) == Self.hundred)
    }

    @Test(arguments: [
        "238-555-0100", "1-238-555-0100", "+1-238-555-0100", "2385550100x", "1-800-FLOWERS",
        "1-800-555-TAXX", "+49 30 12345678-90", "+44-20-7946-0958", "011-44-20-7946-0958", "12385550100.0",
        "2.38555E+09", "+86-138-0013-8000", "+1-1-238-555-0100", "2385550195-05",
    ])
    func singleNumberIsLeftAsWritten(_ text: String) throws {
        #expect(try NumberTexts.read(text, limit: 10) == [text])
    }

    @Test func rangesOutsideNorthAmerica() throws {
        for text in ["+44 20 7946 0008 to 0009", "+442079460008-+442079460009"] {
            #expect(try NumberTexts.read(text, limit: 10) == ["+442079460008", "+442079460009"])
        }
    }

    @Test("Three wildcards are a thousands-block, not letters on a keypad")
    func block() throws {
        #expect(try Self.read("238-555-1XXX").count == 1_000)
    }

    @Test func plainLists() throws {
        let both = ["2385550100", "2385550105"]
        for text in [
            "2385550100, 2385550105", "2385550100,Phone\n2385550105,Fax", "Port these\n2385550100\r2385550105",
        ] {
            #expect(try Self.read(text) == both)
        }
    }

    @Test("What may or may not be a range is never guessed")
    func unclear() {
        for text in [
            "Lower,Upper\n2385550100,2385550109", "2385550100\t2385550109",
            "2385550100,2385550109\n2385550120,2385550129",
        ] {
            #expect(Self.problem(text).contains("numbers in several columns"))
        }
        #expect(Self.problem("Number,To\n2385550100,2385550109").contains("line 2: to may describe a range"))
        #expect(Self.problem("Number,Count\n2385550100,10").contains("line 2: count may describe a range"))
        #expect(Self.problem("TN,Phone\n2385550100,2385550900").contains("could refer to the same field"))
    }

    @Test func invalidRanges() {
        #expect(
            Self.problem("From,To\n2385550195,05").contains("line 2: number must not be a range that ends before")
        )
        #expect(Self.problem("2385550100 to 2395550199").contains("more than 100000 numbers"))
        #expect(Self.problem("From,To,Count\n2385550100,0109,9").contains("which has 10 numbers"))
        #expect(Self.problem("From,Count\n2385550100,\(Int.max)").contains("more than 100000 numbers"))
        for text in ["238-555-01XX", "Number\n238-555-01XX"] {
            #expect(Self.problem(text, limit: 99) == "it has more than 99 numbers")
        }
    }
}
