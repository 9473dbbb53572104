import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port cancel`.
struct PortCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel a port request, or stop a port as the number's owner or carrier.",
        example: "e164 port cancel +12125550123"
    )

    @OptionGroup var port: PortOrOrderOptions

    func run() async throws {
        guard let order = try port.order() else { return try await port.single().run(\.cancel) }
        try await order.run(\.cancel) { $0 = $1 }
    }
}
