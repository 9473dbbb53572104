import Foundation
import Testing

/// Keeps retired words out of everything that people read. Names in code and released names are exempt.
struct LanguageTests {
    /// Each retired word as a regular expression, and what to write instead.
    static let retired: [(pattern: String, advice: String)] = [
        ("whoever", "name the role"), ("anew", "again"), ("mend(s|ed|ing)?", "fix"),
        ("look(s|ed|ing)? after", "manage"), ("(gives?|gave|given|giving) (it |them )?back", "release"),
        ("puts? (it |them )?off", "reschedule"), ("by leave", "with approval"), ("in the way", "not portable"),
        ("short messages?", "SMS"), ("mail address(es)?", "email address"),
        ("(?<!location )routing numbers?", "LRN"), ("(?<!central )office codes?|whole codes?", "CO code"),
        ("resting", "aging"), ("cooling|cools", "hold period"), ("take-overs?", "inventory migration"),
        ("time-outs?", "timeout"), ("log-ins?", "login"), ("look-ups?", "lookup"),
        ("rehearsals?|try-outs?", "dry run"), ("neighbours?", "peer"),
        (
            "centres?|licences?|colours?|behaviours?|cancell(ed|ing)|dialled|misspelt|labelled|grey|metres?|"
                + "(un)?(utili|authori|recogni|optimi|organi|normali|initiali|seriali|synchroni)s(e[sd]?|ing|ations?)",
            "use the American spelling"
        ),
    ]

    @Test("No retired word appears in docs, templates, help, messages or comments")
    func noRetiredWords() throws {
        // A word that is part of a flag, a path or a dotted name is a name.
        let words = Self.retired.map { "(\($0.pattern))" }.joined(separator: "|")
        let anyWord = try NSRegularExpression(
            pattern: #"(?<![\w./-])(?:\#(words))(?![\w-])"#,
            options: .caseInsensitive
        )
        let web = "Sources/Edge/RegistryWeb/Files"
        let files =
            Tree.sources.filter { !$0.hasSuffix("/LanguageTests.swift") } + Tree.pages + ["scripts/demo.txt"]
            + Tree.files(web, ending: ".mustache") + Tree.files(web, ending: ".txt")
        for file in files {
            for word in Self.matches(anyWord, in: try Self.prose(of: file)) {
                let advice = Self.retired.first {
                    word.range(of: "^(\($0.pattern))$", options: [.regularExpression, .caseInsensitive]) != nil
                }?.advice
                Issue.record("\(file) has '\(word)': \(advice ?? "")")
            }
        }
    }

    @Test("Template lines are short enough to review")
    func templateLines() throws {
        for file in Tree.files("Sources", ending: ".mustache") {
            let longest = try Tree.text(file).split(separator: "\n").map(\.count).max() ?? 0
            #expect(longest <= 300, "\(file)")
        }
    }

    /// A file's text without its code.
    private static func prose(of file: String) throws -> String {
        var text = try Tree.text(file)
        var code = #"`[^`\n]*`"#
        if file.hasSuffix(".swift") {
            // A literal without a space is a name. The literals of tests are their inputs, apart from the titles.
            let literal = #""(?:\\.|[^"\\\n])*""#
            let strings = file.hasPrefix("Tests/") ? #"(?<=@Test\(|@Suite\()"# + literal : #""""[\s\S]*?"""|"# + literal
            let parts = matches(try NSRegularExpression(pattern: #"//[^\n]*|"# + strings), in: text)
            text = parts.filter { $0.contains(" ") }.joined(separator: "\n")
            code += ##"|\\#?\([^)\n]*\)|"[\w-]+""##
        } else if file.hasSuffix(".mustache") {
            code = #"\{\{[^}]*\}\}|\b(class|id|for|name|value|href|action)="[^"]*""#
        } else {
            code = #"```[\s\S]*?```|"# + code
        }
        return text.replacingOccurrences(of: code, with: "_", options: .regularExpression)
    }

    private static func matches(_ pattern: NSRegularExpression, in text: String) -> [String] {
        let text = text as NSString
        return pattern.matches(in: text as String, range: NSRange(location: 0, length: text.length))
            .map { text.substring(with: $0.range) }
    }
}
