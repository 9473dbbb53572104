import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// The examples in the help, as a terminal shows them.
@Suite(.system)
struct HelpExampleTests {
    @Test("Every example can be pasted from an 80-column terminal")
    func everyCommand() throws {
        let commands = try ProgramHelp.load().commands.filter { !Self.examples(in: $0.discussion).isEmpty }
        try #require(commands.count > 60)
        for command in commands {
            let lines: [String] = try check(command, typing: "help \(command.path)", columns: 80)
            #expect(lines.filter { $0.hasSuffix("\\") && $0.count > 80 } == [])
        }
    }

    @Test("Examples with quotes, pipes and redirections can be pasted at other widths", arguments: [30, 60, 200])
    func otherWidths(columns: Int) throws {
        let commands = try ProgramHelp.load().commands
        for path in ["ocn update", "changes follow", "cluster join", "demo"] {
            let command = try #require(commands.first { $0.path == path })
            _ = try check(command, typing: "\(path) --help", columns: columns)
        }
    }

    /// Checks that a shell reads the printed examples as they were written, and returns the lines of the help.
    private func check(_ command: ProgramHelp.Command, typing words: String, columns: Int) throws -> [String] {
        let (status, help) = try ProgramHelp.run(words.components(separatedBy: " "), with: ["COLUMNS": "\(columns)"])
        #expect(status == 0)
        #expect(Self.examples(in: help) == Self.examples(in: command.discussion))
        let lines: [String] = help.components(separatedBy: "\n")
        for line in lines where line.hasSuffix("\\") {
            let quotes: Int = line.filter { $0 == "\"" }.count
            #expect(quotes.isMultiple(of: 2), "This line ends inside quotes: \(line)")
        }
        for example in Self.examples(in: command.discussion) {
            #expect(!example.dropFirst(2).contains("  "), "A shell would run the remark in: \(example)")
        }
        return lines
    }

    private static func examples(in text: String) -> [String] {
        text.replacing(/\s\\\n\s+/, with: " ").components(separatedBy: "\n").filter { $0.hasPrefix("  e164 ") }
    }
}
