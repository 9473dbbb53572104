import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port show`.
struct PortShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a port with its remarks, or a request to reverse one.",
        example: "e164 port show +12125550123"
    )

    @Argument(help: PortOptions.subjectHelp)
    var subject: String

    @OptionGroup var show: ShowOptions

    func run() async throws {
        var isReversal: Bool = false
        if PortOptions.isID(subject) {
            try await show.client.run { isReversal = await PortOptions.reversal(subject, $0) != nil }
        }
        guard !isReversal else {
            return try await show.run(\.portReversals.show, subject, printing: PortReversalCommand.show)
        }
        try await show.run(
            PortOptions.steps(for: subject).appending(path: \.show),
            subject,
            printing: { PortPrinter(output: $1).show($0) }
        )
    }
}
