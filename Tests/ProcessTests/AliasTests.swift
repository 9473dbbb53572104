import Foundation
import Testing

/// Released commands and options that were renamed must keep working under their old names.
@Suite(.enabled(if: TestCluster.binary != nil, "E164_BINARY is not set: run scripts/test"))
struct AliasTests {
    /// A command line with `@` in place of the renamed word, and that word's old and new spelling.
    typealias Rename = (String, String, String)

    static let commands: [Rename] = [
        ("number @", "look-up", "lookup"),
        ("number @", "take-over", "migrate"),
        ("report @", "utilisation", "utilization"),
        ("port order @", "move", "reschedule"),
    ]

    static let options: [Rename] = [
        ("number find @ BELLEVUE", "--rate-centre", "--rate-center"),
        ("port resubmit +12125550123 @ 2026-12-24", "--authorised", "--loa-date"),
        ("block update 1212736-1 @ +12127360000", "--routing-number", "--lrn"),
        ("block request --area-code 212 --for growth @", "--whole-code", "--co-code"),
        ("cluster add my-cluster d.example.net @ 60", "--patience", "--wait-timeout"),
        ("login @ jane@a.example", "--mail", "--email"),
        ("contact set +12125550123 @ jane@a.example", "--mail", "--email"),
        ("customer add Acme --contact Jane @ jane@a.example", "--mail", "--email"),
        ("ocn identity-provider set 9104 @ a.example", "--mail-domain", "--email-domain"),
        ("ocn identity-provider set 9104 @", "--without-mail-domains", "--without-email-domains"),
    ]

    private static func words(_ line: String, with name: String) -> [String] {
        line.split(separator: " ").map { $0 == "@" ? name : String($0) }
    }

    @Test("An old command name selects the renamed command", arguments: commands)
    func command(line: String, old: String, new: String) throws {
        let (status, help) = try ProgramHelp.run(Self.words(line, with: old) + ["--help"])
        let usage = "USAGE: e164 " + Self.words(line, with: new).joined(separator: " ")
        #expect(status == 0 && help.contains(usage), "\(help)")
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
