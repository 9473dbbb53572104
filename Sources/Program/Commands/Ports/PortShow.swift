import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port show`.
struct PortShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a port or an order, with its remarks.",
        example: "e164 port show +12125550123"
    )

    @Argument(help: PortOrOrderOptions.subjectHelp)
    var subject: String

    @OptionGroup var show: ShowOptions

    func run() async throws {
        guard PortOrOrderOptions.isOrder(subject) else {
            return try await show.run(\.ports.show, subject, printing: PortOptions.show)
        }
        try await show.run(\.portOrders.show, subject, printing: { PortOrderPrinter(output: $1).show($0) })
    }
}
