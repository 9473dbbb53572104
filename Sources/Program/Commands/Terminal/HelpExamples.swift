/// Wraps the examples in a command's help so that they can be pasted. The parser wraps them like prose, and a shell
/// would run each part as a command of its own.
enum HelpExamples {
    /// Returns `help` with the examples of `unwrapped`, which is the same help for a terminal of unlimited width.
    static func rewrap(_ help: String, from unwrapped: String, columns: Int) -> String {
        guard let broken = examples(in: help), let whole = examples(in: unwrapped) else { return help }
        let commands = whole.replacing("\\\n", with: "").split(separator: "\n").map { wrap($0, columns: columns) }
        return String(help[..<broken.startIndex]) + commands.joined(separator: "\n") + String(help[broken.endIndex...])
    }

    private static func examples(in help: String) -> Substring? {
        help.firstMatch(of: /\nExamples?:\n(.+(?:\n.+)*)/)?.1
    }

    /// A part that is wider than the terminal stays whole, because the terminal's own wrapping isn't copied.
    private static func wrap(_ command: Substring, columns: Int) -> String {
        let continuation: String = " \\"
        let parts: [String] = parts(of: command)
        var lines: [String] = []
        for (index, part) in parts.enumerated() {
            let room: Int = index == parts.count - 1 ? columns : columns - continuation.count
            if let line = lines.last, line.count + 1 + part.count <= room {
                lines[lines.count - 1] += " " + part
            } else {
                lines.append((lines.isEmpty ? "  " : "    ") + part)
            }
        }
        return lines.joined(separator: continuation + "\n")
    }

    /// Splits a command where a line can end: outside quotes and comments, and not between an option, a pipe or a
    /// redirection and the word that it takes.
    private static func parts(of command: Substring) -> [String] {
        var parts: [String] = []
        var isOpen: Bool = false
        for match in command.matches(of: /[#].*|(?:"(?:\\.|[^"])*"|'[^']*'|\\.|\S)+/) {
            let word = String(match.output)
            let opens: Bool = ["-", "|", "<", ">"].contains { word.hasPrefix($0) }
            if isOpen, !opens { parts[parts.count - 1] += " " + word } else { parts.append(word) }
            isOpen = opens
        }
        return parts
    }
}
