import Foundation
import ProcessTestSupport
import TestTiers
import Testing

@Suite(.system)
struct ConfirmationTests {
    /// Last words of commands that only read.
    private static let reading: Set<String> = [
        "show", "list", "history", "status", "check", "test", "follow", "find", "route", "lookup", "export", "queue",
        "log",
    ]

    /// Commands that only read, add, restore, or answer a request, and tools that work on data of their own.
    private static let harmless = [
        "demo", "simulate", "bench", "node", "route-server", "doctor", "login", "logout", "whoami", "report",
        "number allocate", "number reserve", "number resume", "number administrative", "port dispute",
        "port resubmit", "contact update", "contact verify",
        "customer add", "country add", "field add",
        "customer ports", "block request", "block requests", "ocn activate", "ocn contacts",
        "ocn certificate add", "area open", "account add", "account enable", "account password", "key add", "hook add",
        "hook deliveries", "hook resend", "account invite", "merger stop", "port routing",
        "erase list-holds", "proposal reject", "port remark", "port correct",
    ]

    /// Groups of commands whose checks are described on pages of their own.
    private static let describedElsewhere = [
        "cluster", "number import", "number migrate", "block import", "ocn import", "area import", "company key",
    ]

    /// The commands in the manual's table of commands that ask first.
    private static func documented() throws -> Set<String> {
        let page = try String(contentsOfFile: RepositoryFile.path("docs/reference/CONFIRMATIONS.md"), encoding: .utf8)
        var commands: Set<String> = []
        for row in page.split(separator: "\n") where row.hasPrefix("| `") {
            let names = row.matches(of: /`([a-z][a-z -]*)`/).map { String($0.1) }
            commands.formUnion(names.dropFirst().map { names[0] + " " + $0 })
        }
        return commands
    }

    @Test("Every command is either harmless, or in the manual's list and has --yes and --dry-run")
    func classified() throws {
        let documented = try Self.documented()
        let leaves = try ProgramHelp.load().leaves
        #expect(documented.subtracting(leaves.map(\.path)).isEmpty)
        for command in leaves {
            let isExempt =
                Self.reading.contains(command.path.components(separatedBy: " ").last ?? "")
                || (Self.harmless + Self.describedElsewhere).contains { (command.path + " ").hasPrefix($0 + " ") }
            #expect(isExempt != documented.contains(command.path), "decide whether \(command.path) can lose something")
            guard documented.contains(command.path) else { continue }
            #expect(command.options.contains("--yes"), "\(command.path)")
            #expect(command.options.contains("--dry-run") || command.path == "order cancel", "\(command.path)")
        }
    }

    @Test("A terminal shows the losses and asks, and a script is not asked")
    func terminal() async throws {
        let demo = try TestDemo()
        defer { demo.stopAndRemove() }
        try await demo.waitUntilReady()
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer { shell.end() }
        /// Runs a command as a script does or, with an answer, on a terminal.
        func e164(_ words: String, answering answer: String? = nil) throws -> (status: Int, output: String) {
            let command = "e164 \(words) --as 9104"
            return try shell.run(answer.map { "echo \($0) | script -qec '\(command)' /dev/null" } ?? command)
        }
        let number = "+12127361000"
        for words in [
            "customer add Acme --reference A", "customer add Bolt --reference B",
            "number allocate \(number) --set cnam=ACME --set location_zip=10025 --set customer=A",
        ] {
            let result = try e164(words)
            try #require(result.status == 0, "\(result.output)")
        }

        let moves = [
            "number update \(number)", "order place update --range \(number) --count 1",
            "order place update --range \(number) --count 10001", "order place update --customer A",
        ]
        for move in moves {
            let declined = try e164(move + " --set customer=B", answering: "n")
            #expect(declined.status == 1 && declined.output.contains("Continue? [y/N]"), "\(declined.output)")
            #expect(declined.output.contains("ACME -> nothing") && declined.output.contains("10025 -> nothing"))
            #expect(declined.output.contains("Acme -> Bolt"), "\(declined.output)")
        }
        let shown = try e164("number update \(number) --set customer=B --dry-run")
        #expect(shown.status == 0 && shown.output.contains("ACME -> nothing"), "\(shown.output)")
        let release = try e164("number release \(number)", answering: "n")
        #expect(release.status == 1 && release.output.contains("assigned -> aging"), "\(release.output)")
        #expect(try e164("number release \(number)").status == 64)
        #expect(try e164("order place release --block 1212736-1 --ends-with 99 --yes").status == 64)
        #expect(try e164("order place release --customer Z --yes").output.contains("'Z': customer"))
        #expect(try e164("customer list --node http://127.0.0.1:\(demo.basePort)").output.contains("Bolt"))
        for words in ["number release 2127361000", "port transfer 2127361000 --to 073H"] {
            let asked = try e164(words, answering: "n")
            #expect(asked.status == 1 && asked.output.contains("read as North America (+1)"), "\(asked.output)")
        }
        #expect(try e164("number show \(number)").output.contains("ACME"))

        // An edit that loses nothing, --yes and a script are not asked.
        let unasked: [(String, String?)] = [("notes=a", "n"), ("notes=b --yes", "n"), ("notes=c", nil)]
        for (words, answer) in unasked {
            let result = try e164("number update \(number) --set \(words)", answering: answer)
            #expect(result.status == 0 && !result.output.contains("removes or replaces"), "\(result.output)")
        }
        #expect(try e164("number update \(number) --set customer=B", answering: "y").status == 0)
        #expect(try !e164("number show \(number)").output.contains("ACME"))

        #expect(try e164("number release \(number) --yes").status == 0)
        let erasure = try e164("erase number \(number)", answering: "n")
        #expect(erasure.status == 1 && erasure.output.contains("The result would be:"), "\(erasure.output)")
    }

    @Test("A port order names its numbers before it asks, and in a dry run")
    func portOrder() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        for words in ["ocn add 073H --company Gaining", "number allocate +12122100100 --ocn 9104"] {
            let result = try await cluster.run(words.components(separatedBy: " "), at: [1])
            try #require(result.status == 0, "\(result.text)")
        }
        let due = ISO8601DateFormatter().string(from: Date() + 14 * 86_400)
        let place = ["port", "in", "+12122100100", "+12122100101", "--ocn", "073H", "--due", due]
        let declined = try await cluster.runOnTerminal(place + ["--leave-out", "--lrn", "212-739-0000"], answer: "n")
        for line in [
            "numbers      +12122100100", "Not portable: 1", "+12122100101", "+12127390000", "Nothing was changed",
        ] {
            #expect(declined.contains(line), "\(declined)")
        }
        let unrouted = try await cluster.runOnTerminal(
            ["port", "in", "+12122100100", "--ocn", "073H"],
            answer: "y"
        )
        #expect(unrouted.contains("e164 ocn update 073H --lrn NUMBER"), "\(unrouted)")
        try #require(try await cluster.run(["ocn", "update", "073H", "--lrn", "+12127390000"], at: [1]).status == 0)
        let refused = try await cluster.runOnTerminal(place, answer: "y")
        #expect(refused.contains("pass --leave-out") && !refused.contains("[y/N]"), "\(refused)")
        let whole = try await cluster.runOnTerminal(place + ["--dry-run"], answer: "")
        #expect(whole.contains("Not portable: 1") && whole.contains("Dry run"), "\(whole)")
        let single = try await cluster.runOnTerminal(
            ["port", "in", "+12122100100", "--ocn", "073H"],
            answer: "n"
        )
        #expect(single.contains("Nothing was changed"), "\(single)")
    }

    @Test("A script's list of blocks, and its dry run, reject a row that would take routes away")
    func blockList() async throws {
        let demo = try TestDemo(["--nodes", "1"])
        defer { demo.stopAndRemove() }
        try await demo.waitUntilReady()
        let shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        defer { shell.end() }
        for (command, expected) in [
            ("e164 ocn add 555K --company Unrouted", "555K"),
            ("e164 number allocate +12127361000 --ocn 555K", "assigned"),
            ("printf 'NPA,NXX,X,OCN\\n212,736,1,073H\\n' | tee list.csv", "073H"),
            ("e164 block import list.csv --dry-run", "would be left without a route"),
            ("e164 block import list.csv", "would be left without a route"),
        ] {
            let output = try shell.run(command).output
            #expect(output.contains(expected), "\(command): \(output)")
        }
    }
}
