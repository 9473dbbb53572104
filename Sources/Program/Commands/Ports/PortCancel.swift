import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port cancel`.
struct PortCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel a port request, or stop a port as the subscriber.",
        example: "e164 port cancel +12125550123"
    )

    @OptionGroup var port: PortOptions

    func run() async throws {
        try await port.run(\.cancel)
    }
}
