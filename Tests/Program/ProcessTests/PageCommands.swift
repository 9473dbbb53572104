import Foundation

/// A command on a page, and the result that the page promises.
struct PageCommand {
    let line: Int
    var text: String
    var status = 0
    /// Whether the command is in an HTML comment, where readers don't see it.
    var isHidden = false
    /// The output that the page shows; `nil` outside `console` blocks.
    var output: [String]?
    /// Whether `output` leaves lines out.
    var isExcerpt = false
    /// Parts of lines that the output must contain, with `...` for any text.
    var fragments: [String] = []
    /// Regular expressions for text that varies between runs in this command's output only.
    var variations: [String] = []
    /// Whether to repeat the command until it passes, because it reads something that takes a moment to replicate.
    var isRetried = false
    /// A value on the page that later commands replace with this command's output.
    var placeholder: String?
}

/// The commands of a Markdown page.
///
/// An `sh` block has one command per line, with continuation lines indented or in a here-document that ends with
/// `END`. All of them must succeed. A `console` block shows a terminal, and `PageOutput` compares what it shows
/// with the real output:
///
///     $ command
///     > continuation line
///     the complete output
///
/// `console exit=N` means that the block's last command exits with status N, and `console excerpt` that the block
/// leaves out lines. What only the test needs goes in HTML comments, one instruction per line:
///
///     run: COMMAND
///     VALUE is the output of: COMMAND
///     "TEXT" prints: part of a line, with ... for any text
///     "TEXT" varies: REGULAR EXPRESSION
///     "TEXT" is retried
///
/// `"TEXT"` selects the closest earlier command that contains the text.
struct PageCommands {
    private(set) var commands: [PageCommand] = []
    /// Commands outside tested blocks, and instructions that select no command. Neither would be tested.
    private(set) var strays: [(line: Int, text: String)] = []
    /// The commands that the prose names in backticks, without `e164`, such as "number export".
    let mentions: [String]

    private enum Block {
        case script
        case terminal(status: Int, isExcerpt: Bool)
        case comment
        case other
    }

    init(_ markdown: String) {
        mentions = markdown.matches(of: /`e164\s+([^`]+)`/).map { String($0.1.replacing("\n", with: " ")) }
        var block: Block?
        for (index, line) in markdown.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            let (line, number) = (String(line), index + 1)
            switch block {
            case _ where line.hasPrefix("```"):
                if case .terminal(let status, _) = block, !commands.isEmpty {
                    commands[commands.count - 1].status = status
                }
                block = block == nil ? Self.block(line) : nil
            case nil where line.hasPrefix("<!--"), .comment:
                let text = line.replacing("<!--", with: "").replacing("-->", with: "")
                addInstruction(text.trimmingCharacters(in: .whitespaces), number: number)
                block = line.hasSuffix("-->") ? nil : .comment
            case .script: addScript(line, number: number)
            case .terminal(_, let isExcerpt): addTerminal(line, number: number, isExcerpt: isExcerpt)
            case .other, nil: addStray(line, number: number)
            }
        }
    }

    private static func block(_ line: String) -> Block {
        if line == "```sh" { return .script }
        guard line.hasPrefix("```console") else { return .other }
        return .terminal(
            status: line.firstMatch(of: /exit=([0-9]+)/).flatMap { Int($0.1) } ?? 0,
            isExcerpt: line.contains(" excerpt")
        )
    }

    private mutating func addScript(_ line: String, number: Int) {
        guard !line.isEmpty, !line.hasPrefix("#") else { return }
        let isInHereDocument = commands.last.map { $0.text.contains("<<'END'") && !$0.text.hasSuffix("\nEND") } ?? false
        if line.hasPrefix(" ") || isInHereDocument, !commands.isEmpty {
            commands[commands.count - 1].text += "\n" + line
        } else {
            commands.append(PageCommand(line: number, text: line))
        }
    }

    private mutating func addTerminal(_ line: String, number: Int, isExcerpt: Bool) {
        if line.hasPrefix("$ ") {
            commands.append(
                PageCommand(line: number, text: String(line.dropFirst(2)), output: [], isExcerpt: isExcerpt)
            )
        } else if line.hasPrefix("> "), !commands.isEmpty {
            commands[commands.count - 1].text += "\n" + line.dropFirst(2)
        } else if !commands.isEmpty {
            commands[commands.count - 1].output?.append(line)
        }
    }

    private mutating func addInstruction(_ text: String, number: Int) {
        if let match = text.wholeMatch(of: /(?:run|(\S+) is the output of): (.+)/) {
            commands.append(
                PageCommand(line: number, text: String(match.2), isHidden: true, placeholder: match.1.map(String.init))
            )
        } else if text.hasPrefix("\"") {
            guard let match = text.wholeMatch(of: /"(.+?)" (?:prints: (.+)|varies: (.+)|is retried)/),
                let index = commands.lastIndex(where: { $0.text.contains(match.1) })
            else { return strays.append((number, text)) }
            if let fragment = match.2 {
                commands[index].fragments.append(String(fragment))
            } else if let pattern = match.3 {
                commands[index].variations.append(String(pattern))
            } else {
                commands[index].isRetried = true
            }
        }
    }

    private mutating func addStray(_ line: String, number: Int) {
        let text = line.trimmingCharacters(in: .whitespaces)
        let isCommand = ["$ ", "e164 ", "curl ", "scripts/", "Benchmarks/"].contains { text.hasPrefix($0) }
        if isCommand { strays.append((number, text)) }
    }
}
