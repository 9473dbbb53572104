/// Converts text to printable ASCII for legacy networks.
enum PlainText {
    /// Returns the closest printable ASCII text, such as `JOSE` for `JOSÉ` or `O'BRIEN` for `O’BRIEN`. Characters with
    /// no ASCII equivalent are dropped.
    static func nearest(to text: some Sequence<Unicode.Scalar>) -> String {
        var plain = ""
        for scalar in text {
            plain += likeness(of: scalar)
        }
        return plain
    }

    /// Replaces typographic punctuation and spaces with their ASCII equivalents, such as `O'BRIEN` for `O’BRIEN`.
    static func withPlainMarks(_ text: String) -> String {
        guard !FieldText.isPrintableASCII(text) else { return text }
        var plain = ""
        for scalar in text.unicodeScalars {
            let isMark = !scalar.properties.isAlphabetic && scalar.properties.generalCategory != .control
            let mark = isMark ? likeness(of: scalar) : ""
            if mark.isEmpty { plain.unicodeScalars.append(scalar) } else { plain += mark }
        }
        return plain
    }

    private static func likeness(of scalar: Unicode.Scalar) -> String {
        if (" "..."~").contains(scalar) {
            return String(scalar)
        }
        switch scalar.properties.generalCategory {
        case .spaceSeparator, .lineSeparator, .paragraphSeparator: return " "
        case .control: return scalar.properties.isWhitespace ? " " : ""
        case .dashPunctuation: return "-"
        case .initialPunctuation, .finalPunctuation, .openPunctuation: return quote(scalar)
        case .uppercaseLetter, .lowercaseLetter: return letter(scalar)
        default: return scalar == "\u{B4}" || scalar == "\u{2BC}" || scalar == "\u{2032}" ? "'" : ""
        }
    }

    private static func quote(_ scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "\u{2018}"..."\u{201B}", "\u{2039}", "\u{203A}": "'"
        case "\u{201C}"..."\u{201F}", "\u{AB}", "\u{BB}": "\""
        default: ""
        }
    }

    /// Finds the base letter from a Unicode name such as `LATIN CAPITAL LETTER E WITH ACUTE`.
    private static func letter(_ scalar: Unicode.Scalar) -> String {
        let words = (scalar.properties.name ?? "").split(separator: " ")
        guard words.count >= 4, words[0] == "LATIN", words[2] == "LETTER" || words[2] == "LIGATURE" else {
            return ""
        }
        let letters =
            switch words[3] {
            case "SHARP": "SS"
            case "ETH": "D"
            case "THORN": "TH"
            case "DOTLESS": "I"
            case let name where name.utf8.count <= 2: String(name)
            default: ""
            }
        return words[1] == "SMALL" ? letters.lowercased() : letters
    }
}
