import Foundation
import TestTiers
import Testing

/// Compares pages of the manual with what the code says. With `E164_WRITE_DOCS=1`, rewrites them instead.
enum GeneratedDocs {
    static let root = RepositoryFile.root

    static func read(_ path: String) throws -> String {
        try String(contentsOf: root.appendingPathComponent(path), encoding: .utf8)
    }

    static func expect(_ path: String, is text: String) throws {
        guard ProcessInfo.processInfo.environment["E164_WRITE_DOCS"] == nil else {
            return try text.write(to: root.appendingPathComponent(path), atomically: true, encoding: .utf8)
        }
        let isCurrent = try read(path) == text
        #expect(isCurrent, "\(path) is out of date. Run this test with E164_WRITE_DOCS=1.")
    }

    /// For a page that has its own prose, and each table between `<!-- generated: NAME -->` and `<!-- end -->`.
    static func expect(_ path: String, has tables: [(name: String, table: String)]) throws {
        var page = try read(path)
        for (name, table) in tables {
            let start = try #require(page.range(of: "<!-- generated: \(name) -->\n"))
            let end = try #require(page.range(of: "<!-- end -->", range: start.upperBound..<page.endIndex))
            page.replaceSubrange(start.upperBound..<end.lowerBound, with: table)
        }
        try expect(path, is: page)
    }

    static func table(_ head: [String], _ rows: [[String]]) -> String {
        ([head, head.map { _ in "---" }] + rows).map { cells in
            "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |\n"
        }.joined()
    }
}
