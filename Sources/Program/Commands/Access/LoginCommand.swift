import ArgumentParser
import Foundation
import RegistryClient
import RegistryContract

/// `e164 login`.
struct LoginCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "login",
        abstract: "Log in, and save the node addresses and credentials for later commands.",
        discussion: """
            With --browser, you log in with a passkey or password in your browser. The command opens the login page \
            and prints its URL. With --email or --number, the command prompts for your password and starts a session, \
            which by default expires after 1 hour of inactivity or 12 hours in total. Without --browser, --email or \
            --number, the command prompts for an API key and verifies the key. If standard input is not a terminal, \
            the command reads the password or API key from standard input instead of prompting.

            Settings are saved in ~/.config/e164/profile.yaml, which only you can read. Command-line options and \
            environment variables override the saved settings. To keep a second login, set XDG_CONFIG_HOME to \
            another directory.

            Examples:
              e164 login --node https://a.example.net:8441 --browser
              e164 login --node https://a.example.net:8441 --ca ca.pem --email jane@carrier-a.example
              e164 login --node https://a.example.net:8441 --number +12125550123 --password-file password.txt
              e164 login --node https://a.example.net:8441 --node https://b.example.net:8441 < key.txt
            """
    )

    @Flag(help: "Log in with the browser.")
    var browser = false

    @Option(help: ArgumentHelp("The email address of the account to log in to.", valueName: "email"))
    var email: String?

    @Option(help: ArgumentHelp("Log in as the subscriber of this number.", valueName: "number"))
    var number: String?

    @Option(
        help: ArgumentHelp(
            "Read the password from the first line of this file. Use - for standard input.",
            valueName: "file"
        )
    )
    var passwordFile: String?

    @OptionGroup(title: "Cluster") var client: ClientOptions

    private var isNamed: Bool { email != nil || number != nil }

    func validate() throws {
        guard !browser || email == nil && number == nil else {
            throw ValidationError(
                "--browser can't be used with --email or --number. You identify yourself in the browser."
            )
        }
        guard email == nil || number == nil else { throw ValidationError("Specify --email or --number, not both.") }
        guard passwordFile == nil || isNamed else {
            throw ValidationError("--password-file requires --email or --number.")
        }
        guard isNamed || !client.nodes.isEmpty else {
            throw ValidationError("Specify the cluster's nodes with --node.")
        }
    }

    func run() async throws {
        if browser {
            try await logInByBrowser()
        } else if isNamed {
            try await logInByPassword()
        } else {
            try await useKey()
        }
    }

    private func logInByBrowser() async throws {
        try await client.run { client in
            do {
                let opened = try await BrowserLogIn(client: client).run { address in
                    Terminal.say("Log in and approve access at\n  \(address)")
                    BrowserLogIn.open(address)
                }
                try LoginCommand.remember(opened, client.configuration)
            } catch let error as BrowserLogIn.NoAnswer {
                throw ExitStatus.refused.error("\(error)")
            }
        }
    }

    private func logInByPassword() async throws {
        try await client.run { client in
            let password = try SecretInput.read("Password", file: passwordFile)
            try LoginCommand.remember(try await logIn(password, client), client.configuration)
        }
    }

    private static func remember(_ opened: Model<API.OpenedSession>, _ configuration: ClientConfiguration) throws {
        try save(opened.token, configuration)
        Terminal.say("Logged in as \(opened.identity.actor) (\(opened.identity[text: \.role] ?? "?")).")
        Terminal.say("The session expires by \(Problem.plainTime("\(opened.session.fields.expiresAt)")).")
    }

    /// Tries the password as given, then trimmed. Surrounding whitespace usually comes from an editor, but may be part
    /// of the password.
    private func logIn(_ password: String, _ client: RegistryClient) async throws -> Model<API.OpenedSession> {
        do {
            return try await client.v1.sessions.logIn {
                $0[text: \.mail] = email
                $0.number = number
                $0.password = password
            }
        } catch {
            let trimmed = SecretInput.trimmed(password)
            guard error.problem?.code == "wrong-credentials", trimmed != password else { throw error }
            return try await logIn(trimmed, client)
        }
    }

    private func useKey() async throws {
        var options = client
        do {
            options.apiKey = try client.apiKey ?? SecretInput.read("API key")
        } catch {
            throw ExitStatus.usage.error("\(error)")
        }
        try await options.run { client in
            let role = try await client.v1.sessions.whoAmI().identity[text: \.role]
            guard let key = client.configuration.apiKey else { return }
            try LoginCommand.save(key.token, client.configuration)
            Terminal.say("Logged in with \(key) (\(role ?? "?")). The profile is \(Profile.path).")
        }
    }

    private static func save(_ token: String, _ configuration: ClientConfiguration) throws {
        let file = configuration.authorityFile.map { URL(fileURLWithPath: $0).standardizedFileURL.path }
        try Profile(nodes: configuration.nodes, apiKey: token, ca: file).save()
    }
}
