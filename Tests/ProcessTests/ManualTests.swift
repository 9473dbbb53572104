import Foundation
import Testing

/// Types what the README and the pages below docs/ tell their readers to type.
@Suite(.serialized, .enabled(if: TestCluster.binary != nil, "E164_BINARY names no program: run scripts/test"))
struct ManualTests {
    struct Page: CustomTestStringConvertible, Sendable {
        let file: String
        /// Whether the page is for somebody who has started the demo; else its commands make all that they need.
        var hasDemo = false

        var testDescription: String { file }

        func commands() throws -> PageCommands {
            PageCommands(try String(contentsOfFile: RepositoryFile.path(file), encoding: .utf8))
        }
    }

    static let pages = [
        Page(file: "README.md"),
        Page(file: "docs/start/GUIDE.md", hasDemo: true),
        Page(file: "docs/operating/OPERATIONS.md"),
        Page(file: "docs/reference/CONFIGURATION.md"),
        Page(file: "docs/guides/API.md", hasDemo: true),
        Page(file: "docs/concepts/ACCOUNTS.md", hasDemo: true),
        Page(file: "docs/guides/ERASURE.md", hasDemo: true),
        Page(file: "docs/start/CONSOLE.md"),
        Page(file: "docs/guides/SWITCHES.md", hasDemo: true),
        Page(file: "docs/operating/PERFORMANCE.md"),
    ]

    /// How commands begin that are not typed here, and why.
    static let untyped = [
        "scripts/demo": "runs until Ctrl-C; pages that need the demo have one of the tests' own",
        "scripts/test": "runs these tests",
        "scripts/build": "has built the program that is tested",
        "scripts/install-dependencies": "changes the machine",
        "apt install": "changes the machine",
        "e164-install-node": "is for a machine with the package, which scripts/test-package tries",
        "systemctl": "is for a machine with the package",
        "scp": "needs other machines",
        "e164 login --ca cluster/ca.pem": "needs other machines",
        "umask": "would be for all that follows",
        "e164 cluster certificate renew cluster b.pem": "needs other machines",
        "export PATH": "the program is on the path already",
        "Benchmarks/": "takes hours",
        "pdns": "is tried by scripts/test-switches",
        "kamailio": "is tried by scripts/test-switches",
        "dig": "is tried by scripts/test-switches",
        "usermod": "changes the machine",
    ]

    @Test("Every command of a page does what the page says", .timeLimit(.minutes(10)), arguments: pages)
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
        let shell = try TestShell(in: directory, basePort: demo?.basePort ?? TestCluster.freePorts(9, beside: 1_000))
        defer { shell.end() }
        for command in commands {
            let (status, output) = try shell.run(command.text)
            try #require(
                status == command.status,
                "\(page.file):\(command.line): ended with \(status), not \(command.status)\n$ \(command.text)\n\(output)"
            )
            let lines = output.split(separator: "\n").map(String.init)
            for (line, fragment) in command.expected {
                try #require(
                    lines.contains { PageCommands.matches($0, shell.local(fragment)) },
                    "\(page.file):\(line): nothing like \"\(fragment)\"\n$ \(command.text)\n\(output)"
                )
            }
        }
    }

    @Test("Commands stand where they are tested", arguments: pages)
    func strays(page: Page) throws {
        for (line, text) in try page.commands().strays {
            Issue.record("\(page.file):\(line): put this into a block of sh or console: \(text)")
        }
    }

    @Test("Commands that the text speaks of exist, with these options", arguments: pages)
    func mentions(page: Page) throws {
        let leaves = try ProgramHelp.load().leaves
        for mention in try page.commands().mentions where !mention.hasPrefix("help") {
            let words = mention.split(separator: " ").map(String.init)
            let options = words.filter { $0.hasPrefix("--") }
            // A command with its arguments, or the name of a group.
            let isThere = leaves.contains { leaf in
                let path = leaf.path.split(separator: " ").map(String.init)
                return words.starts(with: path) && leaf.options.isSuperset(of: options) || path.starts(with: words)
            }
            #expect(isThere, "\(page.file): there is no `e164 \(mention)`")
        }
    }

    @Test("What is said not to be typed stands on some page")
    func untypedCommandsExist() throws {
        let typed = try Self.pages.flatMap { try $0.commands().commands.map(\.text) }
        for (start, reason) in Self.untyped {
            #expect(typed.contains { $0.hasPrefix(start) }, "no page has \(start), which \(reason)")
        }
    }
}
