import ArgumentParser
import RegistryContract

/// `e164 number administrative`.
struct NumberAdministrative: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "administrative",
        abstract: "Set aside an available number for administrative use, such as testing.",
        discussion: """
            To release the number, use `e164 number release`.

            Example:
              e164 number administrative +12125550123 --ocn 9104
            """
    )

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.administrative) { $0[text: \.ocn] = ocn }
    }
}
