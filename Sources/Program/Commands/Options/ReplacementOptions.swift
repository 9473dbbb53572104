import ArgumentParser
import Formats
import Numbering
import RegistryClient
import RegistryContract

/// The `--replace` option of commands that add a record that may already exist.
struct ReplacementOptions: ParsableArguments {
    @Flag(help: "Overwrite existing records instead of leaving them unchanged.")
    var replace = false

    /// The expected version: 0 for a new record, or `nil` for any version.
    var version: Int? { replace ? nil : 0 }

    /// Adds a record. If it already exists and `--replace` is off, throws an error that describes the existing record.
    ///
    /// `name` identifies the record, such as "OCN 9104", and `edit` is the command that changes it. With `--replace`,
    /// the user first reviews what would be lost.
    func add<Input, Record>(
        _ name: String,
        edit: String,
        with create: EndpointCall<Void, Input, Record>,
        id: RequestID?,
        _ confirmation: Confirmation,
        fill: (inout Model<Input>) -> Void,
        show: () async throws -> Model<Record>
    ) async throws -> Model<Record> {
        if replace {
            let isDryRun = create.client.configuration.isDryRun
            try await confirmation.review(create, (), id: id, isDryRun: isDryRun, fill)
        }
        do throws(ClientError) {
            return try await create(version: version, id: id, fill)
        } catch {
            guard !replace, error.problem?.code == "version-mismatch", let present = try? await show() else {
                throw error
            }
            let facts = (present.json.members ?? []).dropFirst().map { ($0.name, RecordPrinter.text($0.value)) }
            let text = facts.filter { !$0.1.isEmpty }.map { "\($0.0) \($0.1)" }.joined(separator: ", ")
            throw ExistingRecord(
                description: "\(name) already exists: \(text). To change it, use \(edit) or --replace."
            )
        }
    }
}

/// The record was not added because it already exists.
struct ExistingRecord: Error, CustomStringConvertible {
    let description: String
}
