import ArgumentParser
import RegistryContract

/// `e164 number quarantine`.
struct NumberQuarantine: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quarantine",
        abstract: "Quarantine a number, for example after fraud. The number can be in any state.",
        discussion: """
            Only system administrators can quarantine a number. To end a quarantine, return the number to its holder \
            with `e164 number resume`, or release it with `e164 number release`.

            Example:
              e164 number quarantine +12125550123
            """
    )

    @OptionGroup var move: MoveOptions

    func run() async throws {
        let question = "Quarantine \(move.number)? Its holder will no longer be able to change it."
        try await move.run(\.quarantine, asking: question)
    }
}
