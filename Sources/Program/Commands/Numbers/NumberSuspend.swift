import ArgumentParser
import RegistryContract

/// `e164 number suspend`.
struct NumberSuspend: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "suspend",
        abstract: "Suspend a number's service. The holder keeps the number.",
        example: "e164 number suspend +12125550123"
    )

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.suspend)
    }
}
