import ArgumentParser
import Formats
import RegistryContract

/// `e164 changes`.
struct ChangesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "changes",
        abstract: "Read the change feed.",
        subcommands: [ChangesList.self, ChangesFollow.self],
        defaultSubcommand: ChangesList.self
    )

    static let columns = ["time", "kind", "key", "version", "operation", "node", "actor"]
}

extension Model<API.ChangePage> {
    /// The changes, each with its cluster, because a script doesn't see the page.
    var lines: [JSONValue] {
        self.items.map { item in self.cluster.map { item.json.setting("cluster", .string($0)) } ?? item.json }
    }

    func noteRestart() {
        if self.restored {
            Terminal.say(
                "The cluster was restored from a backup, so changes that you have seen may be lost. Discard your copy: "
                    + "every record will be sent again."
            )
        } else if self.restarted {
            Terminal.say("The change feed restarted from the beginning, so every record will be sent again.")
        }
    }
}
