import ArgumentParser
import RegistryContract

/// `e164 number intermediate`.
struct NumberIntermediate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "intermediate",
        abstract: "Mark a number as intermediate, meaning that it is provided to another carrier or a reseller.",
        discussion: """
            The holder remains responsible for the number. To end the intermediate status, use `e164 number resume`.

            Example:
              e164 number intermediate +12125550123 --to 073H
            """
    )

    @Option(
        help: ArgumentHelp(
            "The carrier that the number was provided to. The OCN is stored in the number's alt_spid field.",
            valueName: "ocn"
        )
    )
    var to: String?

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.intermediate) { $0[text: \.altSPID] = to }
    }
}
