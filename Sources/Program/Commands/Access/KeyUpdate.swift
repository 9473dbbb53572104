import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 key update`.
struct KeyUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change an API key's name, scopes or expiration. The key's secret token does not change.",
        discussion: """
            Examples:
              e164 key update ab12cdef --name "billing, new server"
              e164 key update ab12cdef --scope listHoldings --scope showNumber --expires never
            """
    )

    @Argument(help: "The API key's ID, which follows e164_ in the key's token.")
    var id: String

    @Option(help: "A name that describes what the API key is for.")
    var name: String?

    @Option(
        name: .customLong("scope"),
        help: ArgumentHelp("Restrict the API key to this operation. Can be repeated.", valueName: "operation")
    )
    var scopes: [String] = []

    @Option(
        help: ArgumentHelp(
            "When the API key expires, such as 2027-01-01T00:00:00Z. Pass `never` to remove the expiration.",
            valueName: "time"
        )
    )
    var expires: String?

    @Flag(help: "Become the key's owner, so that it keeps working after its creator's account is disabled.")
    var adopt = false

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard name != nil || !scopes.isEmpty || expires != nil || adopt else {
            throw ValidationError("Specify at least one option to change.")
        }
    }

    func run() async throws {
        try await options.run(\.apiKeys.update, id, id: "id") {
            ($0.name, $0.adopt) = (name, adopt ? true : nil)
            if !scopes.isEmpty { $0.limits[json: \.scopes] = .array(scopes.map { .string($0) }) }
            $0.limits[json: \.expiresAt] = expires == "never" ? .null : .string(ifPresent: expires)
        }
    }
}
