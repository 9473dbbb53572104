import ArgumentParser
import Commands

/// `e164 demo start-node`.
struct DemoStartNode: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start-node",
        abstract: "Restart a demo node.",
        discussion: """
            Starts the node in the background, waits until it is ready, and writes its process ID to demo.json. The \
            node catches up from its peers automatically, and logs its progress to node-N/node.log in the data \
            directory.

            Example:
              e164 demo start-node 2 --data e164-demo
            """
    )

    @Argument(help: "The node's number.")
    var node: Int

    @Option(help: ArgumentHelp("The demo's data directory.", valueName: "dir"))
    var data = DemoFile.defaultDirectory

    func run() async throws {
        do {
            let demo = DemoCluster(directory: data)
            guard demo.exists else { throw DemoError("there is no demo in \(data): start one with scripts/demo") }
            let pid = try await demo.startNode(node)
            print("node \(node) is running again, process \(pid)")
        } catch let error as DemoError {
            throw ExitStatus.refused.error(error.description)
        }
    }
}
