/// A search pattern for the seven digits after the area code (NXX-XXXX).
///
/// Letters map to their keypad digits, so `contains: "PIZZA"` finds 74992. `?`, `*`, `#` and X match any digit, and N
/// matches 2 to 9, so `startsWith: "555-XXXX"` is equivalent to `"555"`.
package struct NumberPattern: Hashable, Sendable {
    /// The digits that the number must start with after its area code. An empty prefix matches any number.
    package let startsWith: [DigitPlace]
    /// The digits that the number must end with. An empty suffix matches any number.
    package let endsWith: [DigitPlace]
    /// A sequence of digits that must appear anywhere after the area code. An empty sequence matches any number.
    package let contains: [DigitPlace]

    /// The pattern that matches any number.
    package static let any = NumberPattern()

    static let digitCount = 7
    /// The characters that can separate the digits and letters of a pattern.
    static let separators = " -.()".utf8
    private static let longestText = 32

    private init() {
        startsWith = []
        endsWith = []
        contains = []
    }

    /// - Throws: `FieldError` if a part is longer than 7 digits or contains a character that is not on the keypad.
    package init(startsWith: String = "", endsWith: String = "", contains: String = "") throws(FieldError) {
        self.startsWith = try Self.places("startsWith", startsWith)
        self.endsWith = try Self.places("endsWith", endsWith)
        self.contains = try Self.places("contains", contains)
    }

    private static func places(_ name: String, _ text: String) throws(FieldError) -> [DigitPlace] {
        let tooLong = FieldError(field: name, value: text, rule: "must be at most 7 digits or letters")
        guard text.utf8.count <= 4 * longestText, text.unicodeScalars.count <= longestText else {
            throw tooLong
        }
        var places: [DigitPlace] = []
        var word: [UInt8] = []
        for scalar in text.unicodeScalars {
            switch NumberCharacter(scalar) {
            case .nothing:
                continue
            case .plain(let byte) where FieldText.isDigit(byte) || FieldText.isLetter(byte):
                word.append(byte)
                continue
            case .plain(let byte) where "?*#".utf8.contains(byte):
                places += Self.places(of: word) + [.any]
            case .plain(let byte) where separators.contains(byte):
                places += Self.places(of: word)
            case .plain, .foreign:
                throw FieldError(
                    field: name,
                    value: text,
                    rule:
                        "must be digits, letters or the wildcards X, ? and *; \(FieldText.shown(scalar)) is not allowed"
                )
            }
            word = []
        }
        places += Self.places(of: word)
        guard places.count <= digitCount else {
            throw tooLong
        }
        return places
    }

    /// Converts a run of letters and digits. X and N are wildcards unless the run has another letter, as in `TAXI`.
    private static func places(of word: [UInt8]) -> [DigitPlace] {
        let letters = word.filter(FieldText.isLetter)
        guard letters.contains(where: { !"XxNn".utf8.contains($0) }) else {
            return word.map(place)
        }
        // Read `4OO` as 400, but `GOOD` as 4663.
        let isNumber = letters.count < word.count && letters.allSatisfy { LookAlike.digit(for: $0) != nil }
        let digits = isNumber ? word.map { LookAlike.digit(for: $0) ?? $0 } : word
        return digits.compactMap(Keypad.digit).map { DigitPlace($0) }
    }

    private static func place(_ byte: UInt8) -> DigitPlace {
        switch byte {
        case UInt8(ascii: "X"), UInt8(ascii: "x"): .any
        case UInt8(ascii: "N"), UInt8(ascii: "n"): .fromTwo
        default: DigitPlace(byte - 0x30)
        }
    }

    /// Returns one template for each position at which `contains` can match, in numbers of `length` digits. The
    /// pattern applies to the digits from index `start` on.
    func templates(length: Int, from start: Int) -> [DigitTemplate] {
        guard start + max(startsWith.count, endsWith.count, contains.count) <= length,
            let fixed = DigitTemplate(places: Array(repeating: .any, count: length))
                .setting(startsWith, at: start)?
                .setting(endsWith, at: length - endsWith.count)
        else { return [] }
        return (start...(contains.isEmpty ? start : length - contains.count)).compactMap {
            fixed.setting(contains, at: $0)
        }
    }

    /// Returns the first range of `digits` (each 0...9) that matches `contains`, or `nil` if there is none.
    package func firstMatch(in digits: [UInt8]) -> Range<Int>? {
        let starts = 0..<max(0, digits.count - contains.count + 1)
        let start = starts.first { start in zip(contains, digits[start...]).allSatisfy { $0.admits($1) } }
        return start.map { $0..<($0 + contains.count) }
    }
}

extension NumberPattern {
    /// The same pattern with other last digits, or this one if they don't fit.
    package func ending(in digits: String) -> NumberPattern {
        (try? NumberPattern(
            startsWith: startsWith.map(\.description).joined(),
            endsWith: digits,
            contains: contains.map(\.description).joined()
        )) ?? self
    }
}
