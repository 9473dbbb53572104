import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 key add`.
struct KeyAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Create an API key. The key is shown only once.",
        discussion: """
            The command prints only the API key to standard output, and its details to standard error, so a script can \
            capture the key: key=$(e164 key add ...).

            Examples:
              e164 key add --name "billing" --ocn 9104
              e164 key add --name "exports" --scope listHoldings --scope showNumber --expires 2027-01-01T00:00:00Z
              e164 key add --name "on call" --role systemAdministrator
            """
    )

    @Option(help: "A name that describes what the API key is for.")
    var name: String

    @Option(help: "The role: carrier, ocnManager, systemAdministrator or auditor.")
    var role = "carrier"

    @Option(
        help: ArgumentHelp("The carrier that the API key acts for. Defaults to your own carrier.", valueName: "ocn")
    )
    var ocn: String?

    @Option(
        name: .customLong("scope"),
        help: ArgumentHelp("Restrict the API key to this operation. Can be repeated.", valueName: "operation")
    )
    var scopes: [String] = []

    @Option(
        help: ArgumentHelp(
            "When the API key expires, such as 2027-01-01T00:00:00Z. By default, the API key never expires.",
            valueName: "time"
        )
    )
    var expires: String?

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let key = try await client.v1.apiKeys.create(id: request.id) {
                $0.name = name
                $0[text: \.role] = role
                $0[text: \.ocn] = ocn
                if !scopes.isEmpty { $0.limits[json: \.scopes] = .array(scopes.map { .string($0) }) }
                $0.limits[text: \.expiresAt] = expires
            }
            guard let token = key.token else {
                Terminal.complain(
                    """
                    The API key was created, but its token was sent in response to an earlier attempt at this request \
                    and can't be shown again. Revoke the API key and create a new one.
                    """
                )
                StandardOutput.write(line: key.id)
                throw ExitStatus.unknown.code
            }
            if !output.quiet {
                if output.format == .json { return StandardOutput.write(line: key.json.prettyText) }
                let whom = key[text: \.ocn].map { " of \($0)" } ?? ""
                Terminal.say("API key \(key.id) (\(key[text: \.role] ?? "")\(whom)), shown only once:")
            }
            StandardOutput.write(line: token)
            key.sayIfPending()
        }
    }
}
