import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Runs the commands in the README and the docs, and checks their output. `PageCommands` describes the notation.
@Suite(.serialized, .system)
struct ManualTests {
    struct Page: CustomTestStringConvertible, Sendable {
        let file: String
        /// Whether the page assumes a running demo. Otherwise its commands create what they need.
        var hasDemo: Bool { !file.contains(/docs\/(internals|operating)/) && !ManualTests.withoutDemo.contains(name) }
        /// Whether the page shows only parts of lines, with `...` for any text, instead of real output.
        var hasWildcards: Bool { ["README", "ERASURE", "PERFORMANCE"].contains(name) }
        private var name: String { URL(fileURLWithPath: file).deletingPathExtension().lastPathComponent }

        var testDescription: String { file }

        func commands() throws -> PageCommands {
            PageCommands(try String(contentsOfFile: RepositoryFile.path(file), encoding: .utf8))
        }
    }

    static let pages: [Page] = ["docs", "Tests/Manual"].reduce([Page(file: "README.md")]) { pages, folder in
        let files = FileManager.default.subpaths(atPath: RepositoryFile.path(folder)) ?? []
        // COMMANDS.md is the program's help, whose examples `CommandLineTests` checks.
        return pages
            + files.filter { $0.hasSuffix(".md") && !$0.hasSuffix("COMMANDS.md") }.sorted().map {
                Page(file: folder + "/" + $0)
            }
    }

    private static let withoutDemo: Set<String> = [
        "BUILDING", "CLUSTER", "COUNTRIES", "DOCKER", "LOCAL-CLUSTER", "NODE-FILE", "PLAN-FILES", "README",
    ]

    /// The prefixes of the commands that are not run here, with the reasons.
    static let untyped = [
        "scripts/demo": "runs until Ctrl-C; pages that need the demo have one of the tests' own",
        "scripts/test": "runs these tests",
        "E164_TEST_": "runs these tests",
        "scripts/build": "has built the program that is tested",
        "scripts/install-dependencies": "changes the machine",
        "apt install": "changes the machine",
        "e164-install-node": "needs the package, which scripts/test-package tests",
        "systemctl": "needs the package",
        "scp": "needs other machines",
        "e164 login --ca cluster/ca.pem": "needs other machines",
        "umask": "would affect all later commands",
        "e164 cluster certificate renew cluster b.pem": "needs other machines",
        "export PATH": "adds what is already on the path",
        "Benchmarks/": "takes hours",
        "pdns": "is tested by scripts/test-switches",
        "kamailio": "is tested by scripts/test-switches",
        "dig": "is tested by scripts/test-switches",
        "cp /usr/share/doc/e164": "needs the package",
        "usermod": "changes the machine",
    ]

    /// Set `E164_TEST_PAGE` to part of a page's path to run only that page's commands.
    static let chosenPages = pages.filter { page in
        ProcessInfo.processInfo.environment["E164_TEST_PAGE"].map { page.file.contains($0) } ?? true
    }

    @Test("Every command of a page does what the page says", .timeLimit(.minutes(30)), arguments: chosenPages)
    func commands(page: Page) async throws {
        let commands = try page.commands().commands.filter { command in
            !Self.untyped.keys.contains { command.text.hasPrefix($0) }
        }
        guard !commands.isEmpty else { return }
        let demo = page.hasDemo ? try TestDemo() : nil
        defer { demo?.stopAndRemove() }
        try await demo?.waitUntilReady()
        let directory =
            demo?.directory ?? FileManager.default.temporaryDirectory.path + "/e164-page-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        // The demo still needs its own.
        defer { if demo == nil { try? FileManager.default.removeItem(atPath: directory) } }
        let shell = try TestShell(in: directory, basePort: demo?.basePort ?? TestPorts.reserve())
        defer { shell.end() }
        var comparison = PageOutput()
        for var command in commands {
            if page.hasWildcards {
                (command.fragments, command.output) = (command.fragments + (command.output ?? []), nil)
            }
            // Ports come first, because a real ID or process ID can look like one.
            let text = comparison.substituting(shell.local(command.text))
            let deadline = ContinuousClock.now + .seconds(command.isRetried ? 60 : 0)
            while true {
                let (status, output) = try shell.run(text)
                let difference =
                    status == command.status
                    ? try comparison.difference(of: output, from: command)
                    : "exited with \(status), not \(command.status)"
                guard let difference else { break }
                guard ContinuousClock.now < deadline else {
                    Issue.record("\(page.file):\(command.line): \(difference)\n$ \(command.text)\n\(output)")
                    return
                }
                print("\(page.file):\(command.line): waiting, because \(difference)")
                try await Task.sleep(for: .milliseconds(200))
            }
        }
    }

    @Test(
        "Output matches only if nothing but its IDs, times and padding differs",
        arguments: [
            ("id sefyz3gfpcy0v4k8\nstate      active\n\nat 2027-01-02T03:04:05.678Z\nversion 1", true),
            ("id sefyz3gfpcy0v4k8\nstate removed\nat 2027-01-02T03:04:05.678Z\nversion 1", false),
            ("id sefyz3gfpcy0v4k8\nstate active\nat 2027-01-02T03:04:05.678Z\nversion 2", false),
            ("id sefyz3gfpcy0v4k8\nstate active\nat never\nversion 1", false),
            ("state active\nid sefyz3gfpcy0v4k8\nat 2027-01-02T03:04:05.678Z\nversion 1", false),
            ("id sefyz3gfpcy0v4k8\nstate active\nat 2027-01-02T03:04:05.678Z", false),
            ("id sefyz3gfpcy0v4k8\nstate active\nat 2027-01-02T03:04:05.678Z\nversion 1\nocn 9104", false),
        ]
    )
    func comparison(output: String, isMatch: Bool) throws {
        let shown = ["id       p3zvh8xz4dart0a2", "state    active", "at       2026-12-26T02:04:18.427Z", "version  1"]
        var comparison = PageOutput()
        let difference = try comparison.difference(of: output, from: PageCommand(line: 1, text: "", output: shown))
        #expect((difference == nil) == isMatch)
        if isMatch { #expect(comparison.substituting("show p3zvh8xz4dart0a2") == "show sefyz3gfpcy0v4k8") }
    }

    @Test("Every command is in a tested block, and every instruction selects a command", arguments: pages)
    func strays(page: Page) throws {
        for (line, text) in try page.commands().strays {
            Issue.record("\(page.file):\(line): this line is not tested: \(text)")
        }
    }

    @Test("The commands and options that the prose names exist", arguments: pages)
    func mentions(page: Page) throws {
        let leaves = try ProgramHelp.load().leaves
        for mention in try page.commands().mentions where !mention.hasPrefix("help") {
            let words = mention.split(separator: " ").map(String.init)
            let options = words.filter { $0.hasPrefix("--") }
            // A command with its arguments, or the name of a group.
            let exists = leaves.contains { leaf in
                let path = leaf.path.split(separator: " ").map(String.init)
                return words.starts(with: path) && leaf.options.isSuperset(of: options) || path.starts(with: words)
            }
            #expect(exists, "\(page.file): there is no `e164 \(mention)`")
        }
    }

    @Test("Every command that is exempt from running is on some page")
    func untypedCommandsExist() throws {
        let typed = try Self.pages.flatMap { try $0.commands().commands.map(\.text) }
        for (start, reason) in Self.untyped {
            #expect(typed.contains { $0.hasPrefix(start) }, "no page has \(start), which \(reason)")
        }
    }
}
