import ArgumentParser
import Formats
import RegistryClient

/// Options shared by commands that change one record.
struct ChangeOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Make the change only if this is the record's current version.", valueName: "version"))
    var ifVersion: Int?

    @OptionGroup var request: RequestOptions
    @OptionGroup var rehearsal: RehearsalOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions
}

extension ChangeOptions {
    /// Updates fields of the record `key` (such as `9104`) in the table at `path` (such as `/v1/ocns`), and prints it.
    func change(_ path: String, _ key: String, _ members: JSONValue, show printer: RecordPrinter) async throws {
        try await run(path, key, show: printer) { client in
            try await client.change(path, key, members, version: ifVersion, id: request.id)
        }
    }

    /// Makes a change, waits for any two-phase deactivation to finish, and prints the record.
    func run(
        _ path: String,
        _ key: String,
        show printer: RecordPrinter,
        _ change: (RegistryClient) async throws -> JSONValue
    ) async throws {
        try await client.run(change: rehearsal.apply) { client in
            let record = try await change(client)
            printer.show(await ClosingWait(client: client, output: output).settled(record, path, key))
        }
    }
}
