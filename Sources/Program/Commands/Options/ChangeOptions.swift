import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// Options shared by commands that change one record.
struct ChangeOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Make the change only if the record is still at this version.", valueName: "version"))
    var ifVersion: Int?

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var request: RequestOptions
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions
}

extension ChangeOptions {
    /// Runs `body` with a client, which only makes dry runs if the user asked for one.
    func run(_ body: (RegistryClient) async throws -> Void) async throws {
        try await client.run(change: dryRun.apply, body)
    }

    /// Sends a change, and prints all fields of the changed record, or only the member `id` with `--quiet`.
    func run<Path, Input, Output>(
        _ endpoint: KeyPath<API, Endpoint<Path, Input, Output>>,
        _ path: Path,
        id: String,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        try await run { client in
            let record = try await send(client.v1[dynamicMember: endpoint], path, asking: question, fill)
            RecordPrinter(id, columns: [], output).show(record)
        }
    }

    /// Sends a change after the user has reviewed its losses. `Confirmation.review` explains `question`.
    func send<Path, Input, Output>(
        _ call: EndpointCall<Path, Input, Output>,
        _ path: Path,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws -> Model<Output> {
        try await confirmation.review(
            call,
            path,
            asking: question,
            version: ifVersion,
            id: request.id,
            isDryRun: dryRun.isOn,
            fill
        )
        return try await call(path, version: ifVersion, id: request.id, fill)
    }

    /// Changes the record `key` (such as `9104`), waits for any two-phase deactivation to finish, and prints the
    /// record. The pending nodes are reported on standard error.
    func change<Input, Output>(
        _ endpoint: KeyPath<API, Endpoint<String, Input, Output>>,
        _ key: String,
        polling show: KeyPath<API, Endpoint<String, API.NoQuery, Output>>,
        _ printer: RecordPrinter,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void
    ) async throws {
        try await run { client in
            let changed = try await send(client.v1[dynamicMember: endpoint], key, asking: question, fill)
            let record = try await client.v1[dynamicMember: show].settled(changed, key) { nodes in
                guard !output.quiet else { return }
                let list = nodes.map(String.init).joined(separator: ", ")
                Terminal.say("Waiting for node\(nodes.count == 1 ? "" : "s") \(list) to confirm.")
            }
            if Model<API.Deactivation>(unchecked: record.json).waitingFor != nil, !output.quiet, !dryRun.isOn {
                Terminal.say("The change is still in progress. The nodes will finish it automatically.")
            }
            printer.show(record)
        }
    }
}
