import Foundation
import Testing

/// Conventions that a program can check.
struct TextTests {
    /// Text that must not appear in handwritten Swift, and what to use instead. It is split so that this file passes.
    static let banned: [(text: String, advice: String)] = [
        ("TO" + "DO", "file an issue, or do it"),
        ("FIX" + "ME", "file an issue, or do it"),
        ("try" + "!", "throw, or explain with a precondition"),
        ("fatal" + "Error(", "use preconditionFailure with the broken invariant"),
        ("@testable " + "import", "release builds have no testability: make the thing public or package"),
        ("Thread." + "sleep", "await the event"),
    ]

    @Test("No banned words in the sources", arguments: banned.map(\.text))
    func noBannedWords(word: String) throws {
        let advice = try #require(TextTests.banned.first { $0.text == word }).advice
        for file in Tree.sources {
            #expect(try !Tree.text(file).has(word), "\(file) has '\(word)': \(advice)")
        }
    }

    @Test("Files stay within the size limit")
    func filesAreSmall() throws {
        for file in Tree.sources {
            let lines = try Tree.text(file).split(separator: "\n", omittingEmptySubsequences: false).count
            #expect(lines <= 500, "\(file) has \(lines) lines")
        }
    }

    @Test("Markdown links resolve, also to headings")
    func linksResolve() throws {
        var anchors: [URL: Set<String>] = [:]
        for file in Tree.pages + Tree.files("Tests/Manual", ending: ".md") + ["packaging/README.md"] {
            let page = Tree.root.appendingPathComponent(file)
            for link in try Tree.text(file).matches(of: /\]\(([^)#]*)(?:#([^)]*))?\)/) {
                guard !link.1.contains("://"), !link.1.hasPrefix("mailto:") else { continue }
                let target =
                    link.1.isEmpty ? page : page.deletingLastPathComponent().appending(path: link.1).standardized
                #expect(FileManager.default.fileExists(atPath: target.path), "\(file) links to \(link.1)")
                guard let anchor = link.2, let text = try? String(contentsOf: target, encoding: .utf8) else { continue }
                if anchors[target] == nil { anchors[target] = Self.anchors(in: text) }
                let isThere = anchors[target]?.contains(String(anchor)) == true
                #expect(isThere, "\(file) links to \(link.1)#\(anchor)")
            }
        }
    }

    /// The headings as GitHub names them in links.
    private static func anchors(in text: String) -> Set<String> {
        Set(
            text.split(separator: "\n").filter { $0.hasPrefix("#") }.map { heading in
                let title = heading.drop { $0 == "#" || $0 == " " }.lowercased().replacing(" ", with: "-")
                return title.filter { $0.isLetter || $0.isNumber || "-_".contains($0) }
            }
        )
    }

    @Test("No path from a developer's machine appears in the tree")
    func noMachinePaths() throws {
        let files =
            Tree.sources + Tree.files("docs", ending: ".md") + Tree.files("scripts", ending: "") + ["README.md"]
        for file in files {
            #expect(try !Tree.text(file).has("/wo" + "rk/"), "\(file)")
        }
    }
}
