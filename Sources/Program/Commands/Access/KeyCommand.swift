import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 key`.
struct KeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key",
        abstract: "Manage API keys, which programs use to act for a carrier.",
        subcommands: [
            KeyList.self, KeyAdd.self, KeyUpdate.self, KeyRevoke.self,
            KeyHistory.self,
        ]
    )

    static let columns = ["id", "name", "role", "ocn", "owner", "lastUsedAt", "expiresAt", "revokedAt"]
}

/// `e164 key list`.
struct KeyList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List API keys.",
        example: "e164 key list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.apiKeys.list, id: "id", columns: KeyCommand.columns + ["stopped"]) }
}
