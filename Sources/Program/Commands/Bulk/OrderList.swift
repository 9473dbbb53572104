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

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        let columns =
            ["id", "kind", "state", "isDryRun", "total", "done", "rejected", "actor", "createdAt"]
            + (list.output.format == .table ? ["ocn", "name"] : [])
        try await list.run(\.orders.list, id: "id", columns: columns)
    }
}
