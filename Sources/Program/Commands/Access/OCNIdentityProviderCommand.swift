import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 ocn identity-provider`.
struct OCNIdentityProviderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "identity-provider",
        abstract: "Manage single sign-on (OpenID Connect) for a carrier's users.",
        discussion: """
            At the provider, register a web application with the authorization code flow, which may require PKCE. It \
            needs a redirect URI for each node, and for each load balancer that a node names in api.publicURL. The \
            provider must send the claims email and email_verified, in the ID token or from UserInfo.

            Entra ID: Use a client secret and the tenant's own issuer, which ends in /v2.0. Add the optional claims \
            email and xms_edov to the ID token. Accounts are linked by object ID, so a new client ID keeps them. A \
            wrong redirect URI is reported only after a user signs in.

            Google: The user must belong to a Google Workspace domain that is one of the carrier's email domains.

            Keycloak and Okta: Both mark the addresses of directory users as unverified. If only administrators can \
            set those addresses, use --accept-unverified-email. The nodes must be able to reach Okta's UserInfo \
            endpoint.

            authentik: Since 2025.10, its default email scope mapping marks every address as unverified. Use your own \
            mapping to send email_verified.

            Glewlwyd: Add email_verified to the OpenID Connect plugin as a mandatory additional claim of type boolean.

            LemonLDAP::NG: Add email_verified to the relying party's exported attributes, with the type boolean.
            """,
        subcommands: [
            OCNIdentityProviderUpdate.self,
            OCNIdentityProviderShow.self, OCNIdentityProviderTest.self,
            OCNIdentityProviderRemove.self, OCNIdentityProviderHistory.self,
        ]
    )

    static func printer(_ output: OutputOptions) -> RecordPrinter {
        RecordPrinter("ocn", columns: ["ocn", "issuer", "mailDomains", "required"], output)
    }
}

/// `e164 ocn identity-provider update`.
struct OCNIdentityProviderUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Configure a carrier's identity provider. Omitted settings stay unchanged.",
        discussion: """
            A system administrator sets the carrier's email domains, and an OCN manager sets everything else. The \
            client secret is read from a prompt or a file. The output shows the redirect URIs that you must register \
            with the identity provider.

            Examples:
              e164 ocn identity-provider update 9104 --email-domain carrier-a.example
              e164 ocn identity-provider update 9104 --issuer https://sso.carrier-a.example --client-id registry --secret -
              e164 ocn identity-provider update 9104 --required
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @Option(help: ArgumentHelp("The identity provider's issuer URL, exactly as published.", valueName: "url"))
    var issuer: String?

    @Option(help: ArgumentHelp("The client ID that the identity provider assigned to the registry.", valueName: "id"))
    var clientID: String?

    @Option(
        help: ArgumentHelp(
            "Read the client secret from the first line of this file. Use - for standard input.",
            valueName: "file"
        ),
        completion: .file()
    )
    var secret: String?

    @Flag(help: "Connect to the identity provider without a client secret.")
    var withoutSecret = false

    @Option(
        name: .customLong("email-domain"),
        help: ArgumentHelp(
            """
            One of the carrier's email domains. Can be repeated. The domains that you specify replace the carrier's \
            existing email domains.
            """,
            valueName: "domain"
        )
    )
    var emailDomains: [String] = []

    @Flag(help: "Remove all email domains.")
    var withoutEmailDomains = false

    @Flag(
        inversion: .prefixedNo,
        help: "Whether users in the carrier's email domains must log in through the identity provider."
    )
    var required: Bool?

    @Flag(
        inversion: .prefixedNo,
        help: """
            Whether a first login can use an email address that the identity provider does not mark as verified. Use \
            this only if users can't register or change their own address there.
            """
    )
    var acceptUnverifiedEmail: Bool?

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard secret == nil || !withoutSecret, emailDomains.isEmpty || !withoutEmailDomains else {
            throw ValidationError(
                """
                --secret can't be used with --without-secret, and --email-domain can't be used with \
                --without-email-domains.
                """
            )
        }
        guard
            issuer != nil || clientID != nil || secret != nil || withoutSecret || !emailDomains.isEmpty
                || withoutEmailDomains || required != nil || acceptUnverifiedEmail != nil
        else { throw ValidationError("Specify at least one option to set.") }
    }

    func run() async throws {
        let clientSecret = withoutSecret ? "" : try secret.map { try SecretInput.read("Client secret", file: $0) }
        try await options.run { client in
            let record = try await options.send(client.v1.identityProviders.update, ocn) {
                $0.issuer = issuer
                $0.clientID = clientID
                $0[text: \.clientSecret] = clientSecret
                $0.mailDomains = emailDomains.isEmpty && !withoutEmailDomains ? nil : emailDomains
                $0.isRequired = required
                $0.acceptsUnverifiedEmail = acceptUnverifiedEmail
            }
            OCNIdentityProviderCommand.printer(options.output).show(record)
        }
    }
}

/// `e164 ocn identity-provider show`.
struct OCNIdentityProviderShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a carrier's identity provider and the redirect URIs that it needs.",
        example: "e164 ocn identity-provider show 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.identityProviders.show, ocn, id: "ocn") }
}

/// `e164 ocn identity-provider test`.
struct OCNIdentityProviderTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Test the connection to a carrier's identity provider.",
        discussion: """
            The test checks the provider's discovery document and keys, the client ID and secret, and the first \
            redirect URI. It can't check the claims of a user. The exit status is 1 if the test fails.

            Example:
              e164 ocn identity-provider test 9104
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            if let problem = try await client.v1.identityProviders.test(ocn).problem {
                throw ExitStatus.refused.error(problem)
            }
            StandardOutput.write(line: "The provider is reachable and recognizes the registry.")
        }
    }
}

/// `e164 ocn identity-provider remove`.
struct OCNIdentityProviderRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: """
            Remove a carrier's identity provider and end all single sign-on sessions that used it. The carrier keeps \
            its email domains.
            """,
        example: "e164 ocn identity-provider remove 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Remove the identity provider? Its users will need their passwords to log in."
        try await options.run { client in
            let record = try await options.send(client.v1.identityProviders.remove, ocn, asking: question)
            OCNIdentityProviderCommand.printer(options.output).show(record)
        }
    }
}

/// `e164 ocn identity-provider history`.
struct OCNIdentityProviderHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show the history of a carrier's identity provider and email domains.",
        example: "e164 ocn identity-provider history 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.identityProviders.history, ocn) }
}
