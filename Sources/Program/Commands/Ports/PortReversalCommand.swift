import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 port reversal`.
struct PortReversalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reversal",
        abstract: "List requests to reverse a port.",
        discussion:
            "To make a request, use `e164 port reverse`. To answer one, pass its ID to `e164 port approve` or `reject`.",
        subcommands: [
            PortReversalList.self
        ]
    )

    /// Prints a reversal. A table omits the numbers that are returned, of which there can be thousands.
    static func show(_ reversal: Model<API.PortReversal>, _ output: OutputOptions) throws {
        var shown = reversal
        if output.format == .table { shown[json: \.numbers] = nil }
        RecordPrinter("id", columns: [], output).show(shown)
        if reversal.reversal.state == .failed { throw ExitStatus.refused.code }
    }
}

/// `e164 port reversal list`.
struct PortReversalList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List your carrier's port reversals, newest first.",
        example: "e164 port reversal list"
    )

    @Option(help: ArgumentHelp("The carrier. Defaults to your own, or to all carriers.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        let columns = ["id", "state", "number", "order", "count", "gaining", "losing", "requestedBy", "respondBy"]
        try await list.run(\.portReversals.list, id: "id", columns: columns) { $0[text: \.ocn] = ocn }
    }
}
