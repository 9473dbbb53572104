import ArgumentParser
import Commands
import Formats
import Node
import RegistryClient
import RegistryContract

/// `e164 cluster recover-access`.
struct ClusterRecoverAccess: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover-access",
        abstract: "Create a system administrator API key with the cluster's CA key, when nobody can log in.",
        discussion: """
            Run this command on the machine that has ca.key. The command signs a request with that key, which never \
            leaves the machine. A majority of the nodes must be running. Every node logs the recovery, and the new \
            API key appears in `e164 key list` and `e164 key history`.

            The command prints only the API key to standard output. The key is shown only once.

            Example:
              e164 cluster recover-access my-cluster --node https://a.example.net:8441 > recovered.key
            """
    )

    @Argument(help: "The directory that `e164 cluster create` created. The directory must contain the CA key.")
    var directory: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        let recovery: SignedRecovery
        do {
            recovery = try SignedRecovery(directory: directory)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        try await client.run { configuration in
            configuration.apiKey = nil
            configuration.authorityFile = configuration.authorityFile ?? directory + "/ca.pem"
        } _: { client in
            var key = try await client.v1.cluster.recoverAccess {
                $0.cluster = recovery.cluster
                $0.key = recovery.key
                $0.signedAt = recovery.time
                $0.signature = recovery.signature
            }
            key.token = recovery.token
            if !output.quiet {
                if output.format == .json { return StandardOutput.write(line: key.json.prettyText) }
                Terminal.say("Every node logs this recovery. System administrator API key \(key.id), shown only once:")
            }
            StandardOutput.write(line: recovery.token)
            key.sayIfPending()
        }
    }
}
