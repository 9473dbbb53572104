import ArgumentParser
import Formats
import Foundation
import RegistryClient
import Synchronization

/// Options shared by commands that connect to a cluster.
package struct ClientOptions: ParsableArguments, Sendable {
    @Option(
        name: .customLong("node"),
        help: ArgumentHelp(
            """
            A node's URL. Repeat this option to add fallback nodes. If you specify --node, the credentials saved by \
            `e164 login` are not used. [default: the nodes of --demo, then E164_NODES (comma-separated), \
            then the profile's or demo's nodes, \
            then \(ClientOptions.defaultNode)]
            """,
            valueName: "url"
        )
    )
    package var nodes: [String] = []

    @Option(
        help: ArgumentHelp(
            """
            The API key. Other users of this machine can see command-line options, so it is safer to set the \
            E164_API_KEY environment variable. [default: E164_API_KEY, then the API key saved with the profile or demo \
            in use]
            """,
            valueName: "key"
        )
    )
    package var apiKey: String?

    @Option(
        help: ArgumentHelp(
            """
            Connect to the demo cluster in this directory, using its system administrator API key. [default: \
            ./e164-demo if it exists]
            """,
            valueName: "directory"
        )
    )
    package var demo: String?

    @Option(
        name: .customLong("as"),
        help: ArgumentHelp("Act as this carrier. This option works only with a demo cluster.", valueName: "ocn")
    )
    package var carrier: String?

    @Option(help: ArgumentHelp("Additional CA certificates to trust, such as the cluster's ca.pem.", valueName: "file"))
    var ca: String?

    @Option(
        help: ArgumentHelp(
            "How many seconds to keep retrying a request before giving up. [default: 15, or 35 to check a secret]",
            valueName: "seconds"
        )
    )
    var timeout: Double?

    static let defaultNode = "http://127.0.0.1:8441"

    package init() {}

    package func validate() throws {
        guard timeout.map({ $0 > 0 && $0 <= 86_400 }) != false else {
            throw ValidationError("--timeout must be more than 0 seconds")
        }
    }

    /// Builds the client configuration. A saved API key is sent only to the nodes that it was saved with.
    private func configuration(_ source: Source, _ environment: [String: String]) throws -> ClientConfiguration {
        var configuration = ClientConfiguration(nodes: try source.nodes.map(ClientOptions.address))
        // The environment's API key is meant for the environment's nodes, not for a demo that an option names.
        let isForOtherNodes =
            source.key != nil && (demo ?? carrier) != nil && environment["E164_NODES"]?.isEmpty == false
        if let key = apiKey ?? (isForOtherNodes ? nil : environment["E164_API_KEY"]) ?? source.key {
            guard let key = APIKey(SecretInput.trimmed(key)) else {
                throw UsageProblem("The API key contains invalid characters.")
            }
            configuration.apiKey = key
        }
        if let country = environment["E164_COUNTRY"], !country.isEmpty {
            guard country.wholeMatch(of: /[A-Za-z]{2}|\+?[0-9]{1,3}/) != nil else {
                throw UsageProblem("E164_COUNTRY must be a country, such as GB or 44.")
            }
            configuration.country = country
        }
        configuration.authorityFile = ca ?? source.authorityFile
        if let file = configuration.authorityFile, !FileManager.default.isReadableFile(atPath: file) {
            throw UsageProblem("\(file) can't be read")
        }
        if let timeout { configuration.timeout = .milliseconds(Int(timeout * 1_000)) }
        return configuration
    }

    /// The node addresses and API key from one source: the command-line options, the environment, the profile or a
    /// demo.
    private struct Source {
        var nodes: [String]
        var key: String?
        var authorityFile: String?
        /// A warning printed before the command runs, when it may use a different cluster than the user expects.
        var notice: String?
        /// Advice printed when no node responds.
        var advice: String?
    }

    private func source(_ environment: [String: String]) throws -> Source {
        if !nodes.isEmpty {
            guard carrier != nil else { return Source(nodes: nodes) }
            guard let own = try? source(demo: demo ?? DemoFile.defaultDirectory, isNamed: true),
                nodes.allSatisfy(own.nodes.contains)
            else {
                return Source(nodes: nodes, notice: "Ignoring --as, because no demo has these nodes and this carrier.")
            }
            return Source(nodes: nodes, key: own.key)
        }
        if let demo { return try source(demo: demo, isNamed: true) }
        if carrier == nil, let list = environment["E164_NODES"], !list.isEmpty {
            return Source(nodes: list.split(separator: ",").map { String($0.filter { $0 != " " }) })
        }
        if carrier == nil, let profile = try Profile.load() {
            var source = Source(nodes: profile.nodes, key: profile.apiKey, authorityFile: profile.ca)
            if let demo = try? DemoFile.load(from: DemoFile.defaultDirectory),
                Set(demo.nodes.map(\.api)).isDisjoint(with: profile.nodes)
            {
                source.notice =
                    """
                    Using \(profile.nodes.first ?? "no node"), where you logged in. To use the demo in \
                    this directory, add --demo \(DemoFile.defaultDirectory).
                    """
            }
            return source
        }
        return try source(demo: DemoFile.defaultDirectory, isNamed: carrier != nil)
    }

    private func source(demo directory: String, isNamed: Bool) throws -> Source {
        guard let file = try DemoFile.load(from: directory) else {
            guard isNamed else {
                var source = Source(nodes: [ClientOptions.defaultNode])
                source.advice = """
                    No cluster is configured. Log in to yours: e164 login --node https://a.example.net:8441
                    Or start a local demo: e164 demo
                    """
                return source
            }
            let advice = carrier == nil ? "" : " Outside a demo, leave out --as and use the carrier's API key."
            throw UsageProblem("No demo is running in \(directory): demo.json is missing." + advice)
        }
        let nodes = file.nodes.map(\.api)
        guard let carrier else { return Source(nodes: nodes, key: file.apiKeys.systemAdministrator) }
        guard let key = file.carriers.first(where: { $0.ocn == carrier.uppercased() })?.apiKey else {
            let known = file.carriers.map(\.ocn).joined(separator: ", ")
            throw UsageProblem("The demo has no API key for \(carrier). The demo has API keys for \(known).")
        }
        return Source(nodes: nodes, key: key)
    }

    /// Validates a node URL, defaulting to HTTPS and removing trailing slashes.
    private static func address(_ text: String) throws -> String {
        var address = text.contains("://") ? text : "https://" + text
        while address.hasSuffix("/") { address.removeLast() }
        guard let components = URLComponents(string: address), components.host?.isEmpty == false,
            ["http", "https"].contains(components.scheme ?? ""), components.path.isEmpty
        else { throw UsageProblem("'\(text)' is not a valid node URL. Use the form https://a.example.net:8441.") }
        return address
    }

    // MARK: - Running

    /// Runs `body` with a client whose configuration `change` can adjust. On failure, prints the error and exits with
    /// the matching status.
    package func run(
        change: (inout ClientConfiguration) -> Void = { _ in },
        _ body: (RegistryClient) async throws -> Void
    ) async throws {
        var configuration: ClientConfiguration
        let source: Source
        do {
            let environment = ProcessInfo.processInfo.environment
            source = try self.source(environment)
            configuration = try self.configuration(source, environment)
        } catch {
            throw ExitStatus.usage.error("\(error)")
        }
        if configuration.country == nil { configuration.onNationalNumber = ClusterPlans.nameHomeCountry }
        change(&configuration)
        let client: RegistryClient
        do {
            client = try RegistryClient(configuration)
        } catch {
            throw ExitStatus.usage.error("\(error)")
        }
        if let notice = source.notice { Terminal.say(notice) }
        let result: Result<Void, any Error>
        do {
            result = .success(try await body(client))
        } catch {
            result = .failure(error)
        }
        await client.shutdown()
        guard case .failure(let error) = result else {
            if configuration.isDryRun { Terminal.say("Dry run: nothing was written.") }
            return
        }
        // Code that throws an exit status has already printed its message.
        if error is ExitCode { throw error }
        if case .refused(let problem)? = error as? ClientError, problem.code == "unauthorised" {
            // The server's error message is about HTTP headers, which doesn't help a command-line user.
            Terminal.complain(configuration.apiKey == nil ? "You are not logged in." : "\(problem)")
            Terminal.say("Log in: e164 login --node \(configuration.nodes[0])")
        } else if case .refused(let problem)? = error as? ClientError, problem.code == "approval-needed",
            let id = problem.members["proposal"]?.string
        {
            Terminal.say("\(problem)")
            Terminal.say("The other companies approve it with: e164 proposal approve \(id)")
            Terminal.say("Follow it with: e164 proposal list")
        } else if case .unknownOutcome(_, let cause)? = error as? ClientError,
            !RequestOptions.isOffered.load(ordering: .relaxed)
        {
            Terminal.complain("The outcome is unknown (\(cause)). Check whether it worked before you try again.")
        } else {
            Terminal.complain("\(error)")
        }
        if case .unavailable? = error as? ClientError, let advice = source.advice { Terminal.say(advice) }
        throw ExitStatus(error).code
    }
}
