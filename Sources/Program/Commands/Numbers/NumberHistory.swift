import ArgumentParser
import RegistryContract

/// `e164 number history`.
struct NumberHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show a number's history: who changed what, when, and on which node.",
        discussion: """
            Examples:
              e164 number history +12125550123
              e164 number history +12125550123 --verify
              e164 number history +12125550123 --after 100 --limit 20
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.numbers.history, number) }
}
