import ArgumentParser
import RegistryContract

/// `e164 number reclaim`.
struct NumberReclaim: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reclaim",
        abstract: "Undo the release of a number that is still aging.",
        discussion: """
            Only the carrier that last held the number can reclaim it. The number gets its state, LRN, SIP addresses, \
            customer, fields and locks back. Its PIN, subscriber login, contacts, certificate and erased data don't \
            return. For many numbers, use `e164 order place reclaim`.

            Example:
              e164 number reclaim +12125550123
            """
    )

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.reclaim) { $0[text: \.ocn] = ocn }
    }
}
