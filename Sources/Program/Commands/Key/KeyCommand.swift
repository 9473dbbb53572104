import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 key`.
struct KeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key",
        abstract: "Manage API keys, which programs use to act for a carrier.",
        subcommands: [KeyList.self, KeyAdd.self, KeyUpdate.self, KeyRevoke.self, KeyHistory.self]
    )

    static let columns = ["id", "name", "role", "ocn", "owner", "lastUsedAt", "expiresAt", "revokedAt"]
}

/// `e164 key list`.
struct KeyList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List API keys.",
        discussion: """
            Example:
              e164 key list
            """
    )

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let pages = client.v1.apiKeys.list.pages(limit: list.count)
            try await RecordPrinter("id", columns: KeyCommand.columns, output).list(pages)
        }
    }
}
