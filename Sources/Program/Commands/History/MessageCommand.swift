import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 message`.
struct MessageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "message",
        abstract: "Check the delivery of email, SMS and voice messages.",
        subcommands: [MessageStatus.self, MessageList.self, MessageTest.self]
    )
}

/// `e164 message list`.
struct MessageList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List recent messages and their delivery status, newest first.",
        discussion: """
            A node keeps its latest 10,000 finished messages for a week. The list omits their recipient addresses \
            and contents.

            Example:
              e164 message list --limit 20
            """
    )

    private static let columns = ["id", "event", "channel", "node", "state", "attempts", "time", "problem"]

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let wanted: Int? = list.count(for: output)
            try await RecordPrinter("id", columns: Self.columns, output)
                .list(client.v1.messages.list.pages(limit: wanted), wanted: wanted, oldLimit: 1_000)
        }
    }
}
