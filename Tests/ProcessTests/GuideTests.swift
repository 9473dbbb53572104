import Testing

/// Checks that docs/start/GUIDE.md covers the commands. `ManualTests` runs its examples.
@Suite(.enabled(if: TestCluster.binary != nil, "E164_BINARY names no program: run scripts/test"))
struct GuideTests {
    @Test("The guide shows every command")
    func complete() throws {
        let commands = try ManualTests.Page(file: "docs/start/GUIDE.md").commands().commands
        let typed = commands.filter { !$0.isHidden }.map(\.text).joined(separator: "\n")
        let help = try ProgramHelp.load()
        // These run indefinitely or create what the demo already has. Their help has examples.
        let others: Set<String> = ["demo run", "node", "route-server", "simulate", "changes follow"]
        for command in help.leaves where !others.contains(command.path) && !Self.isOthers(command.path) {
            #expect(typed.contains("e164 \(command.path)"), "docs/start/GUIDE.md does not show e164 \(command.path)")
        }
    }

    /// Whether another page covers a command.
    private static func isOthers(_ path: String) -> Bool {
        [
            "port ", "cluster ", "bench ", "area import", "ocn import", "doctor", "message ", "hook ",
            "ocn certificate ", "ocn identity-provider ", "account remove-identity",
            "account remove-passkeys", "erase ", "policy ", "merger ",
        ].contains { path.hasPrefix($0) }
    }
}
