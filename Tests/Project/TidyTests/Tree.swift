import Foundation
import TestTiers

/// The project's files, as the tidy tests see them.
enum Tree {
    static let root = RepositoryFile.root

    /// The sorted paths under a folder that have the given suffix, relative to the root.
    static func files(_ folder: String, ending: String) -> [String] {
        let base = root.appendingPathComponent(folder)
        guard let walk = FileManager.default.enumerator(atPath: base.path) else { return [] }
        return walk.compactMap { $0 as? String }
            .filter { $0.hasSuffix(ending) && !$0.contains(".build") }
            .filter { !base.appendingPathComponent($0).hasDirectoryPath }
            .map { folder == "." ? $0 : "\(folder)/\($0)" }
            .sorted()
    }

    static func text(_ path: String) throws -> String {
        try String(contentsOf: root.appendingPathComponent(path), encoding: .utf8)
    }

    /// Hand-written Swift.
    static var sources: [String] {
        (files("Sources", ending: ".swift") + files("Tests", ending: ".swift"))
            .filter { !$0.hasSuffix(".pb.swift") }
    }

    /// The pages for readers: those at the root, in `docs`, and beside the code.
    static var pages: [String] {
        ["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"]
            + files("docs", ending: ".md") + files("Sources", ending: ".md")
    }

    /// The folders of our modules: those inside a tier, such as `Sources/Core/Paxos`, and `Sources/Registry`, which is
    /// a module itself.
    static let modules: [String: String] = {
        let tiers: Set<String> = ["Core", "Adapters", "Edge", "Program"]
        var modules: [String: String] = [:]
        for path in files("Sources", ending: "") {
            let parts = path.split(separator: "/").map(String.init)
            let depth = tiers.contains(parts[1]) ? 3 : 2
            if parts.count > depth { modules[parts[depth - 1]] = parts.prefix(depth).joined(separator: "/") }
        }
        return modules
    }()

    /// The Swift files of one of our modules.
    static func module(_ name: String) -> [String] {
        modules[name].map { files($0, ending: ".swift") } ?? []
    }

    /// The modules that a file imports.
    static func imports(_ path: String) throws -> Set<String> {
        var modules: Set<String> = []
        for line in try text(path).split(separator: "\n") {
            var words = line.split(separator: " ")
            if let first = words.first,
                ["public", "internal", "private", "fileprivate", "package", "@preconcurrency"].contains(first)
            {
                words.removeFirst()
            }
            guard words.count >= 2, words[0] == "import" else { continue }
            let module = words.count > 2 ? words[2] : words[1]
            modules.insert(String(module.split(separator: ".")[0]))
        }
        return modules
    }
}
