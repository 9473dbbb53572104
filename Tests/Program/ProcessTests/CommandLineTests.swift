import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Behavior that all commands share.
@Suite(.system)
struct CommandLineTests {
    @Test("Each command's help has a usage example that uses only its real options")
    func examples() throws {
        let help = try ProgramHelp.load()
        try #require(help.leaves.count > 60)
        for command in help.leaves {
            let lines = command.discussion.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
            let group = String(command.path.split(separator: " ").first ?? "")
            // A group's default command is typed without its name.
            let examples =
                lines.filter { $0.contains("e164 \(command.path)") }
                + (command.path == "demo run" ? lines.filter { $0.contains("e164 demo") } : [])
            #expect(!examples.isEmpty, "e164 help \(command.path) shows no example")
            for example in examples where example.hasPrefix("e164 \(group)") {
                let typed = example.split(separator: " ").filter { $0.hasPrefix("--") && $0.count > 2 }
                    .map { String($0.prefix { $0 != "=" }) }
                for option in typed {
                    #expect(
                        command.options.contains(option),
                        "the example \"\(example)\" of e164 \(command.path) has \(option), which there is not"
                    )
                }
            }
        }
    }

    @Test("The program reports its release and the commit that scripts/build built it from")
    func version() throws {
        let (status, text) = try ProgramHelp.run(["--version"])
        let isVersion = text.wholeMatch(of: /\d+\.\d+\.\d+(\+\d{12}\.[0-9a-f]{7,}(\.changed)?)?\n?/) != nil
        #expect(status == 0 && isVersion, "\(text)")
    }

    @Test("jemalloc serves the program's allocations, and returns memory in the background")
    func allocator() throws {
        let settings = ["MALLOC_CONF": "stats_print:true,stats_print_opts:gmdablxeh"]
        let text = try ProgramHelp.run(["--version"], with: settings).output
        // If the C library came first, jemalloc would have next to nothing.
        let allocated = try #require(text.firstMatch(of: /Allocated: (\d+)/).flatMap { Int($0.1) }, "\(text)")
        #expect(allocated > 500_000 && text.contains(/Background threads: [1-9]/), "\(text)")
    }

    @Test("--demo takes precedence over E164_NODES")
    func demoOverEnvironment() throws {
        let directory = FileManager.default.temporaryDirectory.path + "/e164-shell-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let shell = try TestShell(in: directory, basePort: TestPorts.reserve())
        defer { shell.end() }
        let (_, text) = try shell.run(shell.local("E164_NODES=http://127.0.0.1:8441 e164 cluster status --demo gone"))
        #expect(text.contains("No demo is running in gone"), "\(text)")
        let (_, asCarrier) = try shell.run(shell.local("e164 cluster status --demo gone --as 9104"))
        #expect(asCarrier.contains("use the carrier's API key"), "\(asCarrier)")
    }

    @Test("Three nodes seeded with the same sample records reach consensus", .timeLimit(.minutes(2)))
    func sampleCluster() throws {
        let words = ["bench", "scale", "--records", "5000", "--nodes", "3", "--seconds", "0.5", "--format", "json"]
        let (status, text) = try ProgramHelp.run(words)
        let hasAllocated = text.contains(/"allocations": ?[1-9]/)
        #expect(status == 0 && hasAllocated, "\(text)")
    }

    @Test("Commands that print records support table, JSON, and CSV; commands that change one support a dry run")
    func options() throws {
        // These print no records, create a secret, or run forever.
        let without = [
            "demo", "simulate", "node", "cluster create", "bench", "login", "logout", "account invite",
            "account password", "route-server",
            "number import", "number migrate", "block import", "area import", "ocn import", "contact update",
            "cluster certificate renew", "cluster add", "cluster replace", "cluster promote", "cluster remove",
            "cluster join", "cluster restore", "ocn identity-provider test", "company key",
        ]
        let changing = [
            "allocate", "update", "reserve", "release", "reclaim", "suspend", "resume", "lock", "unlock",
            "intermediate",
            "administrative", "quarantine", "place", "grant", "transfer", "donate", "activate", "deactivate",
            "open",
            "close", "disable", "enable", "revoke",
        ]
        for command in try ProgramHelp.load().leaves {
            if !without.contains(where: { command.path.hasPrefix($0) }) {
                #expect(command.options.contains("--format"), "e164 \(command.path) has no --format")
            }
            // This only sends a code. The contact changes when it is verified.
            if command.path == "contact update" { continue }
            if let verb = command.path.split(separator: " ").last, changing.contains(String(verb)) {
                #expect(command.options.contains("--dry-run"), "e164 \(command.path) has no --dry-run")
            }
        }
    }

    @Test(
        "Destructive commands ask for confirmation, and do nothing if they cannot ask",
        arguments: [
            ["number", "release", "+12127360001"], ["number", "quarantine", "+12127360001"],
            ["block", "reclaim", "1212736"],
            ["block", "transfer", "1212736", "--ocn", "9104"], ["block", "donate", "1212736"],
            ["area", "close", "212"],
            ["ocn", "deactivate", "9104"], ["account", "disable", "a@b.example"], ["key", "revoke", "ab12cdef"],
            ["contact", "remove", "+12127360001", "mail"], ["port", "pin", "+12127360001", "--clear"],
        ]
    )
    func confirmation(words: [String]) throws {
        // Nothing listens there, so a request would exit with status 69.
        let (status, output) = try ProgramHelp.run(words + ["--node", "http://127.0.0.1:1", "--timeout", "1"])
        #expect(status == 64, "\(output)")
        #expect(output.contains("--yes"))
    }

    @Test(
        "The exit status says what happened",
        arguments: [
            (["number", "show"], 64), (["number", "nonsense"], 64), (["number", "list", "--format", "xml"], 64),
            (["number", "show", "+12127360001", "--node", "http://127.0.0.1:1", "--timeout", "1"], 69),
            (["number", "show", "+12127360001", "--node", "ftp://x"], 64), (["--version"], 0), (["help", "number"], 0),
        ] as [([String], Int)]
    )
    func statuses(words: [String], status: Int) throws {
        let (actual, output) = try ProgramHelp.run(words)
        #expect(actual == status, "e164 \(words.joined(separator: " ")): \(output)")
    }

    @Test("A command keeps its exit status if its messages can't be written")
    func unwritableMessages() throws {
        let command = Process()
        command.executableURL = URL(fileURLWithPath: TestCluster.binary)
        command.arguments = ["number", "import", "/nonexistent"]
        command.standardError = try FileHandle(forWritingTo: URL(fileURLWithPath: "/dev/full"))
        try command.run()
        command.waitUntilExit()
        #expect(command.terminationReason == .exit && command.terminationStatus == 1)
    }

    @Test("There is a completion script for each shell, and bash can read its own", arguments: ["bash", "zsh", "fish"])
    func completion(shell: String) throws {
        let (status, script) = try ProgramHelp.run(["--generate-completion-script", shell])
        #expect(status == 0)
        #expect(script.contains("allocate"))
        guard shell == "bash" else { return }
        let file = FileManager.default.temporaryDirectory.path + "/e164-completion-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: file) }
        try Data(script.utf8).write(to: URL(fileURLWithPath: file))
        let check = Process()
        check.executableURL = URL(fileURLWithPath: "/bin/bash")
        check.arguments = ["-n", file]
        try check.run()
        check.waitUntilExit()
        #expect(check.terminationStatus == 0)
    }
}
