import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 logout`.
struct LogoutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logout",
        abstract: "End the session and remove the saved credentials.",
        discussion: """
            If you logged in with an API key, the key is removed from this machine but remains valid. To revoke an API \
            key, use `e164 key revoke`.

            Examples:
              e164 logout
              e164 logout --everywhere
              e164 logout --forget
            """
    )

    @Flag(help: "End all your sessions, on every machine.")
    var everywhere = false

    @Flag(help: "Also remove the saved cluster settings, even if the nodes are unreachable.")
    var forget = false

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        defer {
            if forget, Profile.remove() { Terminal.say("Removed the saved cluster settings in \(Profile.path).") }
        }
        try await client.run { client in
            if let token = client.configuration.apiKey?.token, token.hasPrefix("e164s_") {
                try await end(client)
            } else if everywhere {
                throw UsageProblem("--everywhere can't be used with an API key, which has no sessions.")
            }
            guard var profile = try Profile.load(), profile.apiKey == client.configuration.apiKey?.token else { return }
            profile.apiKey = nil
            try profile.save()
            Terminal.say("Logged out.")
        }
    }

    private func end(_ client: RegistryClient) async throws {
        do {
            let end = everywhere ? client.v1.sessions.logOutEverywhere : client.v1.sessions.logOut
            _ = try await end()
        } catch {
            // The session had already expired, so the user is logged out either way.
            guard error.problem?.status == 401, !everywhere else { throw error }
        }
    }
}

/// `e164 whoami`.
struct WhoAmICommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "whoami",
        abstract: "Show the current account and its role.",
        example: "e164 whoami --format json"
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let who = try await client.v1.sessions.whoAmI()
            RecordPrinter("actor", columns: ["actor", "role", "ocn"], output).show(who)
        }
    }
}
