/// Compares typed text with the names of carriers and customers.
enum PickerText {
    /// The most suggestions that a picker offers at a time.
    static let suggestions = 20

    /// The identifier that ends a chosen suggestion, such as `073H` in `Telnyx LLC (073H)`.
    static func identifier(in text: String) -> String? {
        guard text.last == ")", let open = text.lastIndex(of: "(") else { return nil }
        return String(text[text.index(after: open)...].dropLast())
    }

    /// The runs of letters and digits, in uppercase.
    static func words(_ text: String) -> [Substring] {
        text.uppercased().split { !$0.isLetter && !$0.isNumber }
    }

    /// The records whose whole name is the text or, if there are none, whose name starts with the text's words.
    static func matches<Record>(of text: String, in records: [Record], name: (Record) -> String) -> [Record] {
        let wanted = words(text)
        guard !wanted.isEmpty else { return [] }
        let whole = records.filter { isSame(name($0), text) }
        return whole.isEmpty ? records.filter { words(name($0)).starts(with: wanted) } : whole
    }

    /// Whether two names have the same letters and digits, and have any.
    static func isSame(_ one: String, _ other: String) -> Bool {
        let letters: String = words(one).joined()
        return !letters.isEmpty && letters == words(other).joined()
    }
}
