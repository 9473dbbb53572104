/// Writes the numbers that a search found with the letters that were searched for, as in `212-20-PIZZA`.
package struct NumberSpelling: Sendable {
    package let pattern: NumberPattern
    /// For each position of the pattern's parts, the capital letter that was typed, or `nil` for a digit or wildcard.
    private let startsWith: [UInt8?]
    private let endsWith: [UInt8?]
    private let contains: [UInt8?]

    /// Takes the same text as `NumberPattern`.
    package init(startsWith: String = "", endsWith: String = "", contains: String = "") throws(FieldError) {
        pattern = try NumberPattern(startsWith: startsWith, endsWith: endsWith, contains: contains)
        self.startsWith = Self.letters(startsWith, pattern.startsWith)
        self.endsWith = Self.letters(endsWith, pattern.endsWith)
        self.contains = Self.letters(contains, pattern.contains)
    }

    private static func letters(_ text: String, _ places: [DigitPlace]) -> [UInt8?] {
        let typed = text.unicodeScalars.compactMap { scalar -> UInt8? in
            guard case .plain(let byte) = NumberCharacter(scalar), !NumberPattern.separators.contains(byte) else {
                return nil
            }
            return FieldText.isSmall(byte) ? byte - 0x20 : byte
        }
        // A letter that was read as a wildcard or as a look-alike of a digit does not stand for its key.
        return zip(typed, places).map { byte, place in
            FieldText.isLetter(byte) && Keypad.digit(for: byte).map { DigitPlace($0) } == place ? byte : nil
        }
    }

    /// Returns the positions, among the seven digits after the area code, whose digits the search asked for.
    package func matchedPositions(in number: TelephoneNumber) -> Set<Int> {
        let matched = parts(in: number).flatMap { part in
            part.places.enumerated().filter { $1 != .any && $1 != .fromTwo }.map { part.start + $0.offset }
        }
        return Set(matched)
    }

    /// Returns the number with the letters in place of their digits, or `nil` if the search had no letters.
    package func text(of number: TelephoneNumber) -> String? {
        var local = Array(number.digits.utf8.suffix(NumberPattern.digitCount))
        for part in parts(in: number) {
            for case (let offset, let letter?) in part.letters.enumerated() { local[part.start + offset] = letter }
        }
        guard local.contains(where: FieldText.isLetter) else { return nil }
        var text = Array(number.digits.utf8.dropFirst().prefix(3))
        for (index, byte) in local.enumerated() {
            if index == 0 || FieldText.isLetter(byte) != FieldText.isLetter(local[index - 1]) {
                text.append(UInt8(ascii: "-"))
            }
            text.append(byte)
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Locates the parts of the pattern in a number that matches it, if its area code has a fixed length.
    private func parts(in number: TelephoneNumber) -> [(start: Int, places: [DigitPlace], letters: [UInt8?])] {
        let digits = number.digits.utf8.suffix(NumberPattern.digitCount).map { $0 - 0x30 }
        guard number.areaCode != nil, let match = pattern.firstMatch(in: digits) else { return [] }
        return [
            (0, pattern.startsWith, startsWith), (digits.count - pattern.endsWith.count, pattern.endsWith, endsWith),
            (match.lowerBound, pattern.contains, contains),
        ]
    }
}
