import Foundation
import Testing

/// Everything that comments, messages, and pages cite must exist: numbered rules, pages, headings, and files.
struct CitationTests {
    /// The pages that explain numbered rules. On these pages, a table row or list item starts with the rule's number.
    static let explaining = ["internals/PROTOCOL", "concepts/RULES", "reference/PORT-RULES", "internals/TESTING"]
        .map { "docs/\($0).md" }

    /// Means 211, 311, and so on. It is not a rule.
    static let notations: Set<String> = ["N11"]

    @Test("Every numbered rule that the code or a page cites is explained in exactly one place")
    func rulesAreExplained() throws {
        var explained: [String] = []
        for page in CitationTests.explaining {
            for line in try Tree.text(page).split(separator: "\n") {
                if let match = line.prefixMatch(of: /[|*] ([A-Z][0-9]{1,2})(?: \||:)/) {
                    explained.append(String(match.1))
                } else if page == "docs/internals/PROTOCOL.md", let match = line.prefixMatch(of: /\| ([0-9]{1,2}) \|/) {
                    explained.append("rule \(match.1)")
                }
            }
        }
        let twice = Dictionary(grouping: explained) { $0 }.filter { $1.count > 1 }.keys.sorted()
        #expect(explained.count > 80 && twice.isEmpty, "explained twice: \(twice)")
        let known = Set(explained).union(CitationTests.notations)
        for file in Tree.sources + Tree.pages {
            let unknown = try CitationTests.rules(in: file).subtracting(known).sorted()
            #expect(unknown.isEmpty, "\(file) names \(unknown), which no page explains")
        }
    }

    @Test("Every cited page, heading, and decision exists")
    func pagesExist() throws {
        let others = ["scripts", "Benchmarks", "proto"].flatMap { Tree.files($0, ending: "") }
        let decisions = Tree.files("docs/internals/decisions", ending: ".md")
        for file in Tree.sources + Tree.pages + others {
            guard let text = try? Tree.text(file), text.has(".md") || text.has("ecision") else { continue }
            for match in try CitationTests.matches(of: #"([\w/.+-]+\.md)\b(?:`?, "([^"]+)")?"#, in: text) {
                guard let page = CitationTests.page(match[1], from: file) else {
                    Issue.record("\(file) names \(match[1]), which is not there")
                    continue
                }
                let headings = try Tree.text(page).split(separator: "\n").filter { $0.hasPrefix("#") }
                let isThere = match[2].isEmpty || headings.contains { $0.hasSuffix("# " + match[2]) }
                #expect(isThere, "\(file) names \"\(match[2])\" in \(page), which has no such heading")
            }
            for match in try CitationTests.matches(of: #"\b[Dd]ecision ([0-9]+)"#, in: text) {
                let start = "docs/internals/decisions/" + String(10_000 + (Int(match[1]) ?? 0)).dropFirst() + "-"
                let isThere = decisions.contains { $0.hasPrefix(start) }
                #expect(isThere, "\(file) names decision \(match[1])")
            }
        }
    }

    @Test("Every Swift file that a page names exists")
    func filesExist() throws {
        let files = Tree.files("Sources", ending: ".swift") + Tree.files("Tests", ending: ".swift")
        let names = Set(files.map { ($0 as NSString).lastPathComponent } + ["Package.swift"])
        for page in Tree.pages {
            for match in try CitationTests.matches(of: #"([\w+.]+\.swift)`"#, in: Tree.text(page)) {
                let isThere = names.contains(match[1])
                #expect(isThere, "\(page) names \(match[1])")
            }
        }
    }

    // MARK: - Reading

    /// All matches of a pattern in a text, with their groups. Comments are matched as if they had no line breaks.
    ///
    /// Uses Foundation, because Swift's own `Regex` takes half a minute for all files.
    private static func matches(of pattern: String, in text: String) throws -> [[String]] {
        let joined = text.replacingOccurrences(of: "\n *//+ ", with: " ", options: .regularExpression) as NSString
        let found = try NSRegularExpression(pattern: pattern)
            .matches(in: joined as String, range: NSRange(location: 0, length: joined.length))
        return found.map { match in
            (0..<match.numberOfRanges).map { index in
                let range = match.range(at: index)
                return range.location == NSNotFound ? "" : joined.substring(with: range)
            }
        }
    }

    /// The rules that a file cites, such as "N3" and "rule 12". In tests, only comments and titles count, because test
    /// input can look like anything.
    private static func rules(in file: String) throws -> Set<String> {
        var text = try Tree.text(file)
        if file.hasPrefix("Tests/") {
            let lines = text.split(separator: "\n").filter { $0.contains("// ") || $0.contains("@Test(\"") }
            text = lines.joined(separator: "\n")
        }
        let names = try matches(of: #"(?<![\w%\\{-])([A-Z][0-9]{1,2})(?![\w%}-]|:[0-9])"#, in: text).map { $0[1] }
        let numbers = try matches(of: #"\b[Rr]ules? ([0-9]+(?:(?:, | and | to )[0-9]+)*)"#, in: text)
            .flatMap { $0[1].split { !$0.isNumber } }
        return Set(names).union(numbers.map { "rule \($0)" })
    }

    /// Resolves a page that a file refers to: relative to the root, next to the file, or in the docs.
    private static func page(_ name: String, from file: String) -> String? {
        let folder = (file as NSString).deletingLastPathComponent
        let docs = Tree.files("docs", ending: "/" + name)
        return ([name, "\(folder)/\(name)"] + docs).first { path in
            FileManager.default.fileExists(atPath: Tree.root.appendingPathComponent(path).path)
        }
    }
}
