import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port restore`.
struct PortRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a port that was canceled within the last day.",
        example: "e164 port restore +12125550123"
    )

    @OptionGroup var port: PortOptions

    func run() async throws {
        try await port.run(\.restore)
    }
}
