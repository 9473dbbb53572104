import ArgumentParser
import Formats
import RegistryClient

/// Options shared by commands that change one number's lifecycle state.
struct MoveOptions: ParsableArguments {
    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var options: ChangeOptions

    /// Performs the transition and prints the number.
    func run(_ move: NumberMove, _ details: [(String, JSONValue?)] = []) async throws {
        let members = details.compactMap { name, value in value.map { JSONValue.Member(name, $0) } }
        try await options.client.run(change: options.rehearsal.apply) { client in
            let record = try await client.move(
                number,
                move,
                members,
                version: options.ifVersion,
                id: options.request.id
            )
            RecordPrinter("number", columns: NumberCommand.columns, options.output).show(record)
        }
    }
}
