import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Released commands and options that were renamed must keep working under their old names.
@Suite(.system)
struct AliasTests {
    /// A command line with `@` in place of the renamed word, and that word's old and new spelling.
    typealias Rename = (String, String, String)

    static let commands: [Rename] = [
        ("number @", "look-up", "lookup"),
        ("number @", "take-over", "migrate"),
        ("report @", "utilisation", "utilization"),
        ("port order @", "move", "reschedule"),
        ("block @", "add", "grant"),
        ("block @", "edit", "transfer"),
        ("block @", "refuse", "requests reject"),
        ("account @", "edit", "update"),
        ("area @", "edit", "update"),
        ("customer @", "edit", "update"),
        ("hook @", "edit", "update"),
        ("key @", "edit", "update"),
        ("ocn @", "edit", "update"),
        ("contact @", "set", "update"),
        ("policy @", "set", "update"),
        ("ocn identity-provider @", "set", "update"),
        ("account @", "forget-identity", "remove-identity"),
        ("port @", "hand-over", "transfer"),
        ("port reversal @", "decline", "reject"),
        ("port reversal @", "withdraw", "cancel"),
    ]

    static let options: [Rename] = [
        ("number find @ BELLEVUE", "--rate-centre", "--rate-center"),
        ("port resubmit +12125550123 @ 2026-12-24", "--authorised", "--loa-date"),
        ("block update 1212736-1 @ +12127360000", "--routing-number", "--lrn"),
        ("block request --area-code 212 --for growth @", "--whole-code", "--co-code"),
        ("cluster add my-cluster d.example.net @ 60", "--patience", "--wait-timeout"),
        ("login @ jane@a.example", "--mail", "--email"),
        ("contact update +12125550123 @ jane@a.example", "--mail", "--email"),
        ("customer add Acme --contact Jane @ jane@a.example", "--mail", "--email"),
        ("ocn identity-provider update 9104 @ a.example", "--mail-domain", "--email-domain"),
        ("ocn identity-provider update 9104 @", "--without-mail-domains", "--without-email-domains"),
    ]

    private static func words(_ line: String, with name: String) -> [String] {
        line.split(separator: " ").flatMap { $0 == "@" ? name.components(separatedBy: " ") : [String($0)] }
    }

    @Test("An old command name selects the renamed command", arguments: commands)
    func command(line: String, old: String, new: String) throws {
        let (status, help) = try ProgramHelp.run(Self.words(line, with: old) + ["--help"])
        // Only the usage line has the name that was typed.
        func lines(_ text: String) -> [Substring] { text.split(separator: "\n").filter { !$0.hasPrefix("USAGE: ") } }
        let expected = try ProgramHelp.run(Self.words(line, with: new) + ["--help"]).output
        #expect(status == 0 && lines(help) == lines(expected), "\(help)")
    }

    @Test("Help shows one verb for each meaning, and no option that should be a subcommand")
    func verbs() throws {
        let retired: Set = [
            "edit", "set", "change", "modify", "refuse", "decline", "deny", "withdraw", "delete", "forget", "get",
            "view", "hand-over", "move",
        ]
        for command in try ProgramHelp.load().leaves {
            let words = command.path.components(separatedBy: " ")
            let starts = words.map { String($0.prefix { $0 != "-" }) }
            #expect(retired.isDisjoint(with: words + starts), "\(command.path)")
            #expect(command.aliases.isEmpty, "\(command.path): use Former for a former name")
            #expect(command.visibleOptions.isDisjoint(with: ["--list", "--show", "--withdraw"]), "\(command.path)")
        }
    }

    @Test("The released forms of `block request` do what its subcommands do")
    func blockRequests() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        func block(_ words: String) async throws -> String {
            let result = try await cluster.run(["block"] + words.components(separatedBy: " "), at: [1])
            try #require(result.status == 0, "\(words): \(result.text)")
            return result.text.trimmingCharacters(in: .newlines)
        }
        let first = try await block("request --area-code 212 --for list --ocn 9104 --quiet")
        let second = try await block("request --area-code 212 --for growth --ocn 9104 --quiet")
        #expect(try await block("request --withdraw \(first)").contains("withdrawn"))
        #expect(try await block("refuse \(second) --reason unused").contains("refused"))
        for (old, new) in [("--list", "list"), ("--show \(first)", "show \(first)")] {
            let expected = try await block("requests \(new)")
            #expect(expected.contains(first))
            #expect(try await block("request \(old)") == expected)
        }
    }

    @Test("Both names of an option parse, and help shows only the new one", arguments: options)
    func option(line: String, old: String, new: String) throws {
        // The node URL is checked after parsing and validation, and before any request is sent.
        for name in [old, new] {
            let (_, output) = try ProgramHelp.run(Self.words(line, with: name) + ["--node", "ftp://x"])
            #expect(output.contains("is not a valid node URL"), "\(name): \(output)")
        }
        let (_, help) = try ProgramHelp.run(Self.words(line, with: new) + ["--help"])
        #expect(help.contains(new) && !help.contains(old), "\(help)")
    }

    @Test("Both names of the CA flag satisfy --new-key", arguments: ["--authority", "--root-ca"])
    func certificateAuthority(flag: String) throws {
        let missing = FileManager.default.temporaryDirectory.path + "/e164-missing-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: missing) }
        let (status, output) = try ProgramHelp.run(["cluster", "certificate", "renew", missing, flag, "--new-key"])
        // A usage error would be 64. This fails later, on the missing directory.
        #expect(status == 1, "\(output)")
    }
}
