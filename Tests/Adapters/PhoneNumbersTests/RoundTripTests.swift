import Numbering
import PhoneNumbers
import Replication
import Testing

@Suite("Formatting and parsing round trips")
struct RoundTripTests {
    /// Every format in which the registry outputs a number, plus the ways people retype those formats.
    private func forms(of number: TelephoneNumber) -> [String] {
        let international = PhoneNumberFormatter.international(number)
        let national = PhoneNumberFormatter.national(number, home: 1)
        let spaced = [international, national].flatMap { text in
            [".", " ", "\u{A0}", "\u{2022}", "\u{2011}"].map { mark in
                text.replacing("-", with: mark).replacing(" ", with: mark)
            }
        }
        let address = "tel:" + international.replacing(" ", with: "-")
        return [
            number.description, international, national, address, address + ";isub=1",
            "\u{202A}\(international)\u{202C}",
        ]
            + spaced
    }

    /// Numbers outside +1 start with a prefix from libphonenumber's examples, followed by random digits.
    @Test("Every format parses back to the same number", arguments: 0..<40 as Range<UInt64>)
    func everyForm(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let reader = NumberReader(plans: [], home: .northAmerica)
        for _ in 0..<15 {
            let number = try #require(TelephoneNumber(digits: digits(&random)))
            // A number that is impossible in every plan can't be registered either.
            guard (try? reader.number(number.description)) != nil else { continue }
            for text in forms(of: number) {
                let read = Result { () throws(PhoneNumberError) in try reader.number(text) }
                #expect(read == .success(number), "\(text), replay with seed \(seed)")
            }
        }
    }

    private func digits(_ random: inout SplitMix64) -> String {
        func some(_ count: Int) -> String {
            (0..<count).map { _ in "\(Int.random(in: 0...9, using: &random))" }.joined()
        }
        guard Bool.random(using: &random) else {
            return "1\(Int.random(in: 2...9, using: &random))" + some(2) + "\(Int.random(in: 2...9, using: &random))"
                + some(6)
        }
        let countries = [
            "20", "30", "31", "33", "34", "39", "41", "44", "45", "46", "47", "49", "52", "54", "55", "61", "64", "65",
            "7", "81", "82", "86", "90", "91", "212", "234", "298", "353", "354", "358", "501", "507", "592", "597",
            "679",
            "800", "852", "886", "962", "972",
        ]
        // A 0 after the country code would be a trunk prefix, which is dialed only within the country.
        return (countries.randomElement(using: &random) ?? "44") + "\(Int.random(in: 1...9, using: &random))"
            + some(Int.random(in: 5...9, using: &random))
    }
}
