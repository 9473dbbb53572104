/// Validates caller names (CNAM) against what legacy switches can deliver.
enum CallerNameText {
    static let maximumLength = 15

    /// Returns the requirement that a caller name fails, along with a suggested replacement, or `nil` if the name is
    /// valid.
    static func problem(in text: String) -> String? {
        let clause: String
        if let scalar = text.unicodeScalars.first(where: { !(" "..."~").contains($0) }) {
            clause = "must contain only ASCII letters, digits and punctuation, not \(FieldText.shown(scalar))"
        } else if text.utf8.first == 0x20 {
            clause = "must not start with a space"
        } else if text.utf8.count > maximumLength {
            clause = "must have at most \(maximumLength) characters, not \(text.utf8.count)"
        } else {
            return nil
        }
        return clause + (suggestion(for: text).map { "; try \"\($0)\"" } ?? "")
    }

    /// Returns the requirement that a caller name fails if a switch or a shell would expand a part of it as a variable
    /// or a command. Other punctuation is common in names, and so is a lone `$`.
    static func problemForSwitches(in name: String) -> String? {
        let expands = zip(name.utf8, name.utf8.dropFirst()).contains {
            $0 == UInt8(ascii: "$") && "{[(".utf8.contains($1)
        }
        return expands ? "must not contain ${, $[ or $(, which switches can run as a command" : nil
    }

    /// Returns the closest valid caller name, or `nil` if no character of the text can be converted to ASCII.
    private static func suggestion(for text: String) -> String? {
        let words = PlainText.nearest(to: text.unicodeScalars.prefix(64)).split(separator: " ")
        var name = ""
        for word in words {
            let longer = name.isEmpty ? String(word) : name + " " + word
            // Keep the first word even if it is too long, because a truncated name is better than no name.
            guard longer.utf8.count <= maximumLength || name.isEmpty else {
                break
            }
            name = longer
        }
        name = String(name.prefix(maximumLength))
        return name.isEmpty ? nil : name
    }
}
