import Testing

/// What docs/start/GUIDE.md owes to whoever looks for a command. `ManualTests` types what it says.
@Suite(.enabled(if: TestCluster.binary != nil, "E164_BINARY names no program: run scripts/test"))
struct GuideTests {
    @Test("The guide speaks of every command that there is")
    func complete() throws {
        let typed = try ManualTests.Page(file: "docs/start/GUIDE.md").commands().commands.map(\.text).joined(
            separator: "\n"
        )
        let help = try ProgramHelp.load()
        // They run for ever, or make what the demo has made; their own help has examples.
        let others: Set<String> = ["demo run", "node", "simulate", "changes follow"]
        for command in help.leaves where !others.contains(command.path) && !Self.isOthers(command.path) {
            #expect(typed.contains("e164 \(command.path)"), "docs/start/GUIDE.md does not show e164 \(command.path)")
        }
    }

    /// Whether another page has a command: PORTING, OPERATIONS, PERFORMANCE, FILES, API, SWITCHES, ACCOUNTS.
    private static func isOthers(_ path: String) -> Bool {
        [
            "port ", "cluster ", "bench ", "area import", "ocn import", "doctor", "message ", "hook ",
            "ocn certificate ", "ocn identity-provider ", "account forget-identity",
            "account remove-passkeys",
        ].contains { path.hasPrefix($0) }
    }
}
