import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 order list`.
struct OrderList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the orders and imports of the last 30 days, newest first.",
        discussion: """
            Example:
              e164 order list --limit 10
            """
    )

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let columns =
                ["id", "kind", "state", "isDryRun", "total", "done", "rejected", "actor", "createdAt"]
                + (output.format == .table ? ["ocn"] : [])
            try await RecordPrinter("id", columns: columns, output).list(client.v1.orders.list.pages(limit: list.count))
        }
    }
}
