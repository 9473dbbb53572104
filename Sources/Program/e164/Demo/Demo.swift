import ArgumentParser

/// `e164 demo`.
struct Demo: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Run a three-node registry on this machine, with real area codes and carriers.",
        usage: """
            e164 demo [<options>]
            e164 demo logins [--data <dir>]
            e164 demo start-node <node> [--data <dir>]
            """,
        discussion: """
            Creates a cluster in the data directory if needed, and starts its nodes. The demo then loads a few dozen \
            carriers, the area codes of the North American Numbering Plan and some sample work, and starts a route \
            server. Its console logs you in with one click and leads you through a port. Ctrl-C stops the demo and \
            keeps its data for the next run. If a node dies, restart it with `e164 demo start-node`.

            Anyone who can reach the demo's ports can log in, so never publish them.

            Examples:
              e164 demo
              e164 demo --country GB --data /tmp/british
              e164 demo --nodes 5 --data /tmp/five --base-port 9000
              e164 demo logins
              e164 demo start-node 2

            Options:
            \(runOptions)
            """,
        subcommands: [DemoRun.self, DemoLogins.self, DemoStartNode.self],
        defaultSubcommand: DemoRun.self
    )

    /// The options section of the help for `e164 demo run`. ArgumentParser omits a default subcommand's options from
    /// its parent's help.
    private static var runOptions: String {
        let lines = DemoRun.helpMessage(columns: 80).split(separator: "\n", omittingEmptySubsequences: false)
        return lines.drop { $0 != "OPTIONS:" }.dropFirst().prefix { !$0.contains("--help") }.joined(separator: "\n")
    }
}
