import ArgumentParser
import Formats
import RegistryClient

/// Options shared by commands that act on one port.
struct PortOptions: ParsableArguments {
    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var options: ChangeOptions

    /// Performs the step and prints the port.
    func run(_ step: PortStep, _ details: [(String, JSONValue?)] = []) async throws {
        let members = details.compactMap { name, value in value.map { JSONValue.Member(name, $0) } }
        try await options.client.run(change: options.rehearsal.apply) { client in
            let status = try await client.port(
                number,
                step,
                members,
                version: options.ifVersion,
                id: options.request.id
            )
            PortOptions.show(status, options.output)
        }
    }

    /// Prints the port and its number, or the full response in JSON format.
    static func show(_ status: JSONValue, _ output: OutputOptions) {
        let printer = RecordPrinter("number", columns: PortCommand.columns, output)
        guard output.format != .json else { return printer.show(status) }
        // Include the local times, so the reader can see which time zone a deadline is in.
        let local = (status.members ?? []).filter { $0.name.hasSuffix("Local") }
        printer.show(.object((row(status["number"] ?? status).members ?? []) + local))
    }

    /// Flattens a number and its port into one record.
    static func row(_ number: JSONValue) -> JSONValue {
        let port = number["port"]?.members ?? []
        return .object([.init("number", number["number"] ?? .null), .init("ocn", number["ocn"] ?? .null)] + port)
    }
}
