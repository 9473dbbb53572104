import ArgumentParser
import Commands

/// `e164 demo logins`.
struct DemoLogins: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logins",
        abstract: "Show the demo's API keys, passwords and commands to try.",
        discussion: """
            Also shows each node's address and process ID. Programs should read demo.json in the data directory instead.

            Example:
              e164 demo logins --data e164-demo
            """
    )

    @Option(help: ArgumentHelp("The demo's data directory.", valueName: "dir"))
    var data = DemoFile.defaultDirectory

    func run() throws {
        do {
            print(try DemoCluster(directory: data).logins())
        } catch let error as DemoError {
            throw ExitStatus.refused.error(error.description)
        }
    }
}
