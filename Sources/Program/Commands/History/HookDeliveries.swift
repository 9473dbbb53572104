import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 hook deliveries`.
struct HookDeliveries: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "deliveries",
        abstract: "List a webhook's recent deliveries and their results, newest first.",
        discussion: """
            A node keeps its latest 10,000 finished deliveries for a week. Test events and resent events appear \
            only on the node that sent them.

            Example:
              e164 hook deliveries ab12cdef --limit 20
            """
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let wanted: Int? = list.count(for: output)
            try await RecordPrinter("id", columns: HookCommand.deliveryColumns, output)
                .list(client.v1.hooks.deliveries.pages(id, limit: wanted), wanted: wanted, oldLimit: 100)
        }
    }
}

/// `e164 hook test`.
struct HookTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Send a test event and show the result.",
        discussion: """
            The exit status is 1 if the delivery fails.

            Example:
              e164 hook test ab12cdef
            """
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            try HookCommand.show(try await client.v1.hooks.test(id, id: request.id), output)
        }
    }
}

/// `e164 hook resend`.
struct HookResend: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resend",
        abstract: "Resend an event with its original ID and show the result.",
        discussion: """
            The exit status is 1 if the delivery fails.

            Example:
              e164 hook resend ab12cdef 0f3c5a8e7b2d41960f3c5a8e7b2d4196
            """
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @Argument(help: "The delivery's ID, from `e164 hook deliveries`.")
    var delivery: String

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            try HookCommand.show(try await client.v1.hooks.resend((id, delivery), id: request.id), output)
        }
    }
}
