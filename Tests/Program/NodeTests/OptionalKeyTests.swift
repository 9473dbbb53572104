import Foundation
import Node
import TestTiers
import Testing

/// Checks the Default column of the configuration reference against what a node accepts.
struct OptionalKeyTests {
    private let folder = ConfigurationTests.Folder()
    /// The Default column, by key.
    private let defaults: [String: String]
    /// A value for every key, as YAML.
    private let values: [String: String]

    init() throws {
        let file = RepositoryFile.root.appendingPathComponent("docs/reference/CONFIGURATION.md")
        let rows = try String(contentsOf: file, encoding: .utf8).matches(of: /(?m)^\| `([a-z][\w.]*)` \| ([^|]+) \|/)
        defaults = Dictionary(uniqueKeysWithValues: rows.map { (String($0.1), String($0.2)) })
        let path = try ClusterFiles.create(in: folder.path, ConfigurationTests.plan).configurations[0]
        let generated = try NodeConfiguration.load(path)
        var values: [String: String] = [:]
        for (key, kind) in NodeConfiguration.keys.values {
            values[key] = defaults[key].flatMap(Self.literal) ?? Self.placeholder(kind)
        }
        // The keys for which a placeholder is not valid.
        values["api.host"] = "localhost"
        values["members.peer"] = "'localhost:7441'"
        values["moved.peer"] = "'localhost:7442'"
        values["moved.api"] = "'https://localhost:8442'"
        values["firstKey"] = "'\(generated.firstKey ?? "")'"
        values["firstAccount"] = "'\(generated.firstAccount ?? "")'"
        self.values = values
    }

    /// Returns the value that a cell of the Default column names, or `nil` if the cell describes it in words.
    private static func literal(_ cell: String) -> String? {
        Int(cell) != nil ? cell : cell.wholeMatch(of: /`([^`]+)`/).map { String($0.1) }
    }

    private static func placeholder(_ kind: KnownKeys.Value) -> String {
        switch kind {
        case .text: "'9104'"
        case .number: "1"
        case .truth: "true"
        case .list: "[]"
        }
    }

    private func keys(_ cell: String) -> [String] { defaults.filter { $0.value == cell }.keys.sorted() }

    private var optionalKeys: [String] {
        defaults.filter { $0.value != "Generated" && $0.value != "Required" }.keys.sorted()
    }

    /// Writes the keys below `prefix` as a mapping. The section of the omitted key stays, even if it is then empty.
    private func yaml(_ keys: [String], omitting omitted: String?, below prefix: String = "") -> String {
        let below = keys.filter { $0.hasPrefix(prefix) }
        let names = Set(below.map { String($0.dropFirst(prefix.count).prefix { $0 != "." }) })
        let entries = names.sorted().filter { prefix + $0 != omitted }.map { name -> String in
            let value = values[prefix + name] ?? yaml(keys, omitting: omitted, below: prefix + name + ".")
            return ["members", "moved", "senders"].contains(name) ? "\(name): [\(value)]" : "\(name): \(value)"
        }
        return "{" + entries.joined(separator: ", ") + "}"
    }

    private func load(_ keys: [String], omitting omitted: String? = nil) throws -> NodeConfiguration {
        let path = folder.path + "/test.yaml"
        try yaml(keys, omitting: omitted).write(toFile: path, atomically: false, encoding: .utf8)
        return try NodeConfiguration.load(path)
    }

    @Test("Each optional key can be set with nothing but the keys that its section requires")
    func alone() throws {
        try #require(optionalKeys.count > 40)
        for key in optionalKeys {
            let required = keys("Required").filter { key.hasPrefix($0.replacing(/\w+$/, with: "")) }
            #expect(throws: Never.self, "\(key)") { try load(keys("Generated") + required + [key]) }
        }
    }

    @Test("Each optional key can be left out, and gets no other value than the documented one")
    func leftOut() throws {
        for key in optionalKeys {
            #expect(throws: Never.self, "\(key)") {
                let line = try load(Array(defaults.keys), omitting: key).report.first { $0.hasPrefix(key + ": ") }
                let documented = defaults[key].flatMap(Self.literal)
                #expect(line == nil || line == "\(key): \(documented ?? "")")
            }
        }
    }

    @Test("A required key that is left out is named")
    func required() throws {
        for key in keys("Required") {
            let error = #expect(throws: ConfigurationError.self) { try load(Array(defaults.keys), omitting: key) }
            // In a list, the message also numbers the entry.
            let name = key.replacing("moved.", with: "moved.1.").replacing("senders.", with: "senders.1.")
            #expect(error?.description.contains("'\(name)' is missing") == true, "\(key)")
        }
    }

    @Test("The experiment page can be turned on without the outbox")
    func experiment() throws {
        let path = folder.path + "/test.yaml"
        let text = String(yaml(keys("Generated"), omitting: nil).dropLast()) + ", development: {experiment: true}}"
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        let development = try #require(try NodeConfiguration.load(path).development)
        #expect(development.experiment == true && !development.outbox)
    }
}
