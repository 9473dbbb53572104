import ArgumentParser
import RegistryClient

/// `e164 port order show`.
struct PortOrderShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a port order and any numbers that were removed from it.",
        discussion: """
            Use --format csv or json to list all of its numbers.

            Example:
              e164 port order show 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10
            """
    )

    @Argument(help: "The order's ID.")
    var id: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in PortOrderPrinter(output: output).show(try await client.portOrder(id)) }
    }
}

/// `e164 port order list`.
struct PortOrderList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List a carrier's port orders, earliest due date first.",
        discussion: """
            The list comes from one node and may be slightly out of date.

            Examples:
              e164 port order list --losing
              e164 port order list --ended
            """
    )

    @Flag(help: "List port-out orders instead of port-in orders.")
    var losing = false

    @Flag(help: "List finished orders, newest first.")
    var ended = false

    @Option(help: ArgumentHelp("Filter by carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let filters: [(name: String, value: String?)] = [
                ("side", losing ? "losing" : "gaining"), ("ended", ended ? "true" : nil), ("ocn", ocn),
            ]
            try await RecordPrinter("id", columns: PortOrderCommand.columns, output).list { body in
                try await client.pages("/v1/port-orders", filters, limit: list.count) { page in
                    var page = page
                    if output.format != .json { page.items = page.items.map(PortOrderPrinter.row) }
                    try body(page)
                }
            }
        }
    }
}
