import ArgumentParser
import RegistryClient
import RegistryContract

/// Options shared by the `history` commands.
struct TableHistoryOptions: ParsableArguments {
    @OptionGroup var options: HistoryOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    /// Prints the history of the record `key`.
    func run<Path>(
        _ endpoint: KeyPath<API, Endpoint<Path, API.HistoryQuery, API.History>>,
        _ key: Path,
        defaults: [String: String] = [:]
    ) async throws {
        try await client.run { client in
            let history = try await client.v1[dynamicMember: endpoint].versions(of: key, options.request)
            try HistoryPrinter(options: options, output: output, defaults: defaults).show(history)
        }
    }
}

/// `e164 block history`.
struct BlockHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show a block's history, including who held it and when.",
        example: "e164 block history 212-736-1 --verify"
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.blocks.history, block) }
}

/// `e164 area history`.
struct AreaHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show an area code's history.",
        example: "e164 area history 212"
    )

    @Argument(help: "The area code, such as 212. For an area code outside +1, include the country code, as in 44-20.")
    var areaCode: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.areaCodes.history, areaCode) }
}

/// `e164 ocn history`.
struct OCNHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show an OCN's history.",
        example: "e164 ocn history 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.carriers.history, ocn) }
}

/// `e164 key history`.
struct KeyHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show an API key's history. The history never includes secrets.",
        example: "e164 key history ab12cdef"
    )

    @Argument(help: "The API key's ID.")
    var id: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.apiKeys.history, id) }
}

/// `e164 account history`.
struct AccountHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: """
            Show an account's history: status, invitations, password changes and failed logins. The history never \
            includes secrets.
            """,
        example: "e164 account history jane@carrier.example"
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.accounts.history, mail) }
}
