import ArgumentParser
import Formats
import RegistryClient

/// `e164 order show`.
struct OrderShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a large order's progress or results.",
        discussion: """
            Examples:
              e164 order show 7f0c2a31
              e164 order show 7f0c2a31 --results --format csv
              e164 order show 7f0c2a31 --follow
            """
    )

    @Argument(help: "The order's ID, which is its request ID.")
    var id: String

    @Flag(help: "Print the result for each number.")
    var results = false

    @Flag(help: "Show progress until the order finishes.")
    var follow = false

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            if follow { return try await OrderFollower(client: client, output: output).follow(id) }
            guard results else {
                let job = try await client.order(id)
                return RecordPrinter("id", columns: OrderFollower.columns, output).show(OrderFollower.summary(job))
            }
            let columns = ["number", "outcome", "code", "detail"]
            try await RecordPrinter("number", columns: columns, output).list { body in
                var cursor: String?
                repeat {
                    let job = try await client.order(id, cursor: cursor, limit: 1_000)
                    try body(RegistryPage(items: job["results"]?.elements ?? []))
                    cursor = job["next"]?.text
                } while cursor != nil
            }
        }
    }
}

/// `e164 order cancel`.
struct OrderCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel a large order. Numbers already allocated are kept, unless the order is all-or-nothing.",
        discussion: """
            Example:
              e164 order cancel 7f0c2a31
            """
    )

    @Argument(help: "The order's ID, which is its request ID.")
    var id: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let job = try await client.cancelOrder(id)
            RecordPrinter("id", columns: OrderFollower.columns, output).show(OrderFollower.summary(job))
        }
    }
}
