import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port show`.
struct PortShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a number's port status.",
        example: "e164 port show +12125550123"
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.ports.show, number, printing: PortOptions.show) }
}
