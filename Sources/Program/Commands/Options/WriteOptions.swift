import ArgumentParser
import RegistryClient

/// Options shared by commands that write without an expected version, offer a dry run and print the result.
struct WriteOptions: ParsableArguments {
    @OptionGroup var request: RequestOptions
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    /// Runs `body` with a client, which only makes dry runs if the user asked for one.
    func run(_ body: (RegistryClient) async throws -> Void) async throws {
        try await client.run(change: dryRun.apply, body)
    }
}
