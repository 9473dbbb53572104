import ProcessTestSupport
import TestTiers
import Testing

/// Checks that Tests/Manual/EVERY-COMMAND.md covers the commands. `ManualTests` runs its examples.
@Suite(.system)
struct EveryCommandTests {
    @Test("Every command is run on some page")
    func complete() throws {
        let commands = try ManualTests.Page(file: "Tests/Manual/EVERY-COMMAND.md").commands().commands
        let typed = commands.filter { !$0.isHidden }.map(\.text).joined(separator: "\n")
        let help = try ProgramHelp.load()
        // These run indefinitely or create what the demo already has. Their help has examples.
        let others: Set<String> = ["demo run", "demo logins", "node", "route-server", "simulate", "changes follow"]
        for command in help.leaves where !others.contains(command.path) && !Self.isOthers(command.path) {
            #expect(typed.contains("e164 \(command.path)"), "no page runs e164 \(command.path)")
        }
    }

    /// Whether another page covers a command.
    private static func isOthers(_ path: String) -> Bool {
        [
            "port ", "cluster ", "bench ", "area import", "ocn import", "doctor", "message ", "hook ",
            "ocn certificate ", "ocn identity-provider ", "account remove-identity",
            "account remove-passkeys", "erase ", "policy ", "merger ", "company ", "proposal ",
        ].contains { path.hasPrefix($0) }
    }
}
