import ArgumentParser
import Commands
import Server

extension LogFormat: ExpressibleByArgument {}

/// `e164 node`: runs a node until it receives a stop signal.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Run a cluster node.",
        discussion: """
            The node runs in the foreground and logs to standard error. SIGINT and SIGTERM shut the node down \
            gracefully. No acknowledged writes are lost, even if the node is stopped with kill -9.

            With --check, the command validates a configuration and the files that it refers to, without starting the \
            node. The exit status is 0 if the configuration and its files are valid, and 1 otherwise.

            With --downgrade, the command rewrites a stopped node's store so that the previous release can open it. \
            Starting this release again undoes that.

            Examples:
              e164 node --config node-1/node.yaml
              e164 node --check node-1/node.yaml
              e164 node --downgrade node-1/node.yaml
            """
    )

    @Option(help: ArgumentHelp("The node's configuration file.", valueName: "file"))
    var config: String?

    @Option(help: ArgumentHelp("Validate this configuration file without starting the node.", valueName: "file"))
    var check: String?

    @Option(help: ArgumentHelp("Prepare the store of this configuration for the previous release.", valueName: "file"))
    var downgrade: String?

    @Option(help: "The log format: text or json. [default: from the configuration]")
    var logFormat: LogFormat?

    /// The file with the demo's one-click logins. Only `e164 demo` passes it.
    @Option(help: .private)
    var demoPersonas: String?

    func validate() throws {
        guard [config, check, downgrade].count(where: { $0 != nil }) == 1 else {
            throw ValidationError(
                "Specify --config to run a node, --check to validate its configuration, or --downgrade to convert its store."
            )
        }
    }

    func run() async throws {
        if let check {
            do {
                try NodeService.check(configuration: check)
                return Terminal.say("\(check) is valid.")
            } catch {
                throw ExitStatus.refused.error("\(error)")
            }
        }
        if let downgrade { return try Self.downgrade(downgrade) }
        guard let config else { return }
        do {
            try await NodeService.run(configuration: config, logFormat: logFormat, personas: demoPersonas)
        } catch is LoggedError {
            throw ExitCode(69)
        } catch {
            // Print startup errors directly, so that the usage text isn't appended.
            throw ExitStatus.unavailable.error("\(error)")
        }
    }

    private static func downgrade(_ configuration: String) throws {
        var nextReport: ContinuousClock.Instant = .now + .seconds(5)
        do {
            try NodeService.downgrade(configuration: configuration) { rows in
                guard nextReport <= .now else { return }
                nextReport = .now + .seconds(5)
                Terminal.say("\(rows) index rows written so far.")
            }
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        Terminal.say("The store is ready for the previous release. Install that before you start the node.")
    }
}
