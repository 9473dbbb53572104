import ArgumentParser
import Formats
import RegistryClient

/// `e164 key add`.
struct KeyAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Create an API key. The key is shown only once.",
        discussion: """
            The key goes to standard output and its details to standard error, so you can capture it: key=$(e164 key \
            add ...).

            Examples:
              e164 key add --name "billing" --ocn 9104
              e164 key add --name "exports" --scope listHoldings --scope showNumber --expires 2027-01-01T00:00:00Z
              e164 key add --name "on call" --role systemAdministrator
            """
    )

    @Option(help: "A name that describes what the key is for.")
    var name: String

    @Option(help: "The role: carrier, ocnManager, systemAdministrator or auditor.")
    var role = "carrier"

    @Option(help: ArgumentHelp("The carrier that the key acts for. Defaults to your own.", valueName: "ocn"))
    var ocn: String?

    @Option(
        name: .customLong("scope"),
        help: ArgumentHelp("Limit the key to this operation. Can be repeated.", valueName: "operation")
    )
    var scopes: [String] = []

    @Option(
        help: ArgumentHelp(
            "When the key expires, such as 2027-01-01T00:00:00Z. By default, it never expires.",
            valueName: "time"
        )
    )
    var expires: String?

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let made = try await client.createAPIKey(
                name: name,
                role: role,
                ocn: ocn,
                scopes: scopes.isEmpty ? nil : scopes,
                expiresAt: expires,
                id: request.id
            )
            guard let key = made.key else {
                Terminal.complain(
                    """
                    The key was created, but its token was returned to an earlier attempt and can't be shown \
                    again. Revoke it and create another.
                    """
                )
                StandardOutput.write(line: made.record["id"]?.text ?? "")
                throw ExitStatus.unknown.code
            }
            show(key, made.record)
        }
    }

    private func show(_ key: APIKey, _ record: JSONValue) {
        if output.format == .json, !output.quiet {
            let members = (record.members ?? []) + [JSONValue.Member("token", .string(key.token))]
            StandardOutput.write(line: JSONValue.object(members).prettyText)
            return
        }
        if !output.quiet {
            let id = record["id"]?.text ?? ""
            let whom = record["ocn"]?.text.map { " of \($0)" } ?? ""
            Terminal.say("API key \(id) (\(record["role"]?.text ?? "")\(whom)), shown only once:")
        }
        StandardOutput.write(line: key.token)
    }
}
