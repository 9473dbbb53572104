import ArgumentParser
import Commands
import Node

/// `e164 company`.
struct CompanyCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "company",
        abstract: "Manage the companies that share the cluster.",
        subcommands: ClientCommands.company + [CompanyKeyCommand.self]
    )
}

/// `e164 company key`.
struct CompanyKeyCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "key",
        abstract: "Create or extend company.key, which seals your company's private data.",
        discussion: """
            Creates the file if your directory has none, as in a cluster from 0.5.0, and copies its keys into the node \
            directories there. It only writes local files, and never removes a key. A key takes effect once all your \
            nodes have restarted with it.

            Examples:
              e164 company key cluster
              e164 company key cluster --new
            """
    )

    @Argument(help: "Your company's directory, from `e164 cluster create` or `e164 cluster join`.")
    var directory: String

    @Flag(help: "Add a key for new data, because somebody else may have the file. They can still read older data.")
    var new: Bool = false

    @Option(
        help: ArgumentHelp(
            "Give up a key that has no copy left, and its data, and add a new one. Can be repeated.",
            valueName: "name"
        )
    )
    var lost: [String] = []

    @OptionGroup var confirmation: Confirmation

    func run() throws {
        if !lost.isEmpty {
            try confirmation.ask("Give up the customers, notes and other private data that the lost keys sealed?")
        }
        let file = CompanyKeyFile(in: directory)
        do {
            let changed = try file.provide(addingKey: new, losing: lost)
            Terminal.say(changed.isEmpty ? "Nothing was changed." : "Wrote \(changed.joined(separator: ", ")).")
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        Terminal.say(file.reminder)
        Terminal.say(
            """
            Put it beside the node.yaml of each node that you run yourself, with the owner and mode of node.key, and \
            restart them one at a time. Then check `e164 company list`. What an earlier key has sealed stays under that key.
            """
        )
    }
}
