import Foundation

/// Compares the output that a page shows with the real output.
///
/// Lines must match in order and word for word. Padding and blank lines are ignored, and values that differ between
/// runs only need the same shape. When the page shows one ID or secret and the program prints another, the page's later
/// commands get the real one, as if the reader had copied it.
struct PageOutput {
    /// Keys and session tokens, UUIDs, one-time codes and PINs, record IDs, hashes, and GUSIs.
    private static let identifier = [
        #"e164s?_[0-9a-z]+_[0-9a-z]+"#, #"(?<=e164_)root[0-9a-z]{8}"#,
        #"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"#,
        #"\b[0-9A-Z]{4}(-[0-9A-Z]{4})+(-[0-9A-Z])?\b"#, #"\broot[0-9a-z]{8}\b"#, #"\b[0-9a-hjkmnp-tv-z]{16}\b"#,
        #"\b([0-9a-f]{12}|[0-9a-f]{17,64})\b"#, #"\b[0-9A-Z]{26}\b"#,
    ].joined(separator: "|")

    private static let shapes: [(name: String, pattern: String)] = [
        ("<id>", identifier),
        ("<time>", #"\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?Z"#),
        ("<time>", #"\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d GMT"#),
        ("<time>", #"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC"#),
        ("<date>", #"\b\d{4}-\d\d-\d\d\b"#),
        ("<speed>", #"(?<=^Took ).+, [\d,.]+(?= rows/s)"#),
    ]

    /// The real values of the IDs and secrets on the page.
    private var values: [String: String] = [:]

    /// Returns a command with real values in place of the page's.
    func substituting(_ command: String) -> String {
        values.reduce(command) { text, value in
            text.replacingOccurrences(
                of: #"\b\#(NSRegularExpression.escapedPattern(for: value.key))\b"#,
                with: NSRegularExpression.escapedTemplate(for: value.value),
                options: .regularExpression
            )
        }
    }

    /// Returns how the output differs from the page, or `nil` if it matches.
    mutating func difference(of output: String, from command: PageCommand) throws -> String? {
        // Only a slow import prints its progress.
        let actual = Self.lines(output).filter { $0.prefixMatch(of: #/[0-9]+ % /#) == nil }
        if let placeholder = command.placeholder { values[placeholder] = actual.last }
        for fragment in command.fragments where !actual.contains(where: { Self.matches($0, fragment) }) {
            return "no line contains \"\(fragment)\""
        }
        guard let shown = command.output else { return nil }
        var rest = actual[...]
        for line in Self.lines(shown.joined(separator: "\n")) {
            let expected = Self.shape(of: line, command.variations)
            if command.isExcerpt { rest = rest.drop { Self.shape(of: $0, command.variations) != expected } }
            guard let real = rest.popFirst(), Self.shape(of: real, command.variations) == expected else {
                return "the page shows \"\(line)\", which is missing or out of order"
            }
            for (old, new) in zip(try Self.identifiers(in: line), try Self.identifiers(in: real)) { values[old] = new }
        }
        return command.isExcerpt ? nil : rest.first.map { "the page does not show \"\($0)\"" }
    }

    private static func shape(of line: String, _ variations: [String]) -> String {
        (variations.map { (name: "<varies>", pattern: $0) } + shapes).reduce(line) { text, shape in
            text.replacingOccurrences(of: shape.pattern, with: shape.name, options: .regularExpression)
        }
    }

    private static func identifiers(in line: String) throws -> [String] {
        try NSRegularExpression(pattern: identifier)
            .matches(in: line, range: NSRange(location: 0, length: line.utf16.count))
            .map { NSString(string: line).substring(with: $0.range) }
    }

    /// Whether a line contains the pieces between the dots, in order.
    private static func matches(_ line: String, _ fragment: String) -> Bool {
        var rest = line[...]
        for piece in fragment.components(separatedBy: "...").flatMap(lines) {
            guard let found = rest.range(of: piece) else { return false }
            rest = rest[found.upperBound...]
        }
        return true
    }

    /// The lines that are not blank, with single spaces between their words.
    private static func lines(_ text: String) -> [String] {
        text.split(whereSeparator: \.isNewline).map { $0.split(separator: " ").joined(separator: " ") }
            .filter { !$0.isEmpty }
    }
}
