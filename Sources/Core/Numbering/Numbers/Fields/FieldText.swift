/// Validation and sanitizing for untrusted text.
enum FieldText {
    /// Returns the requirement that human-readable text fails, or `nil` if the text is valid.
    ///
    /// This method checks the length and rejects characters that hide or reorder other characters. Lengths are counted
    /// in Unicode scalars, so that combining marks cannot pack a long text into a few characters.
    static func problem(in text: String, length: ClosedRange<Int>, allowsLines: Bool = false) -> String? {
        // Check the byte count first: a scalar has at most four bytes, and hostile input can be long.
        guard text.utf8.count <= length.upperBound * 4, length.contains(text.unicodeScalars.count) else {
            return length.lowerBound == 0
                ? "must have at most \(length.upperBound) characters"
                : "must have \(length.lowerBound) to \(length.upperBound) characters"
        }
        for scalar in text.unicodeScalars where isInvisible(scalar) {
            if allowsLines, scalar == "\n" || scalar == "\t" {
                continue
            }
            return "must not contain control or text direction characters"
        }
        return nil
    }

    /// Whether every byte is printable ASCII, including the space.
    static func isPrintableASCII(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x20...0x7E).contains($0) }
    }

    static func isDigits(_ text: String, count: Int) -> Bool {
        text.utf8.count == count && text.utf8.allSatisfy(isDigit)
    }

    /// Whether the text consists of exactly `count` digits and uppercase letters.
    static func isCode(_ text: String, count: Int) -> Bool {
        text.utf8.count == count && text.utf8.allSatisfy { isDigit($0) || isCapital($0) }
    }

    /// Normalizes an alphanumeric code as typed or exported, and converts it to uppercase.
    static func code(_ text: String) -> String {
        WrittenCode.plain(text).uppercased()
    }

    /// Replaces typographic spaces with plain ones. Typographic spaces look like plain spaces, but a search for a plain
    /// space would not match them.
    static func withPlainSpaces(_ text: String) -> String {
        guard text.utf8.contains(where: { $0 > 0x7E }) else {
            return text
        }
        var plain = ""
        for scalar in text.unicodeScalars {
            plain.unicodeScalars.append(scalar.properties.generalCategory == .spaceSeparator ? " " : scalar)
        }
        return plain
    }

    static func isDigit(_ byte: UInt8) -> Bool {
        (0x30...0x39).contains(byte)
    }

    static func isCapital(_ byte: UInt8) -> Bool {
        (0x41...0x5A).contains(byte)
    }

    static func isSmall(_ byte: UInt8) -> Bool {
        (0x61...0x7A).contains(byte)
    }

    static func isLetter(_ byte: UInt8) -> Bool {
        isSmall(byte) || isCapital(byte)
    }

    /// Truncates untrusted display-only text and removes invisible characters from it.
    static func printable(_ text: String, atMost count: Int) -> String {
        var shown = ""
        for scalar in text.unicodeScalars.lazy.filter({ !isInvisible($0) }).prefix(count) {
            shown.unicodeScalars.append(scalar)
        }
        return shown
    }

    /// Returns the first 40 characters of a text, with invisible characters escaped, as in `\u{202e}`.
    static func excerpt(_ text: String) -> String {
        var excerpt = ""
        var count = 0
        for scalar in text.unicodeScalars {
            guard count < 40 else {
                return excerpt + "..."
            }
            if isInvisible(scalar) {
                excerpt += "\\u{" + String(scalar.value, radix: 16) + "}"
            } else {
                excerpt.unicodeScalars.append(scalar)
            }
            count += 1
        }
        return excerpt
    }

    /// Returns a character in quotes, or in U+0000 notation if it is not visible on its own.
    static func shown(_ scalar: Unicode.Scalar) -> String {
        let isMark = [.nonspacingMark, .enclosingMark].contains(scalar.properties.generalCategory)
        let isBlank = scalar.properties.isWhitespace && scalar != " "
        return isInvisible(scalar) || isMark || isBlank ? codePoint(scalar) : "\"\(scalar)\""
    }

    /// Returns a character in U+0000 notation, for characters that may be invisible or disrupt a terminal.
    static func codePoint(_ scalar: Unicode.Scalar) -> String {
        let hexadecimal = String(scalar.value, radix: 16, uppercase: true)
        return "U+" + String(repeating: "0", count: max(0, 4 - hexadecimal.utf8.count)) + hexadecimal
    }

    /// Whether a scalar is a control, direction, joiner, line separator, private-use or unassigned character.
    ///
    /// The zero-width joiner (U+200D) is allowed because emoji need it and it does not affect text direction.
    private static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
        guard !(0x20...0x7E).contains(scalar.value), scalar.value != 0x200D else {
            return false
        }
        return switch scalar.properties.generalCategory {
        case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator, .paragraphSeparator: true
        default: false
        }
    }
}
