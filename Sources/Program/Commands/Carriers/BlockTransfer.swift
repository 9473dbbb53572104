import ArgumentParser
import RegistryContract

/// `e164 block transfer`.
struct BlockTransfer: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer",
        abstract: "Transfer a block to another carrier.",
        discussion: """
            Numbers that are in use stay with their current carriers, and the command lists those numbers.

            Example:
              e164 block transfer 212-736-1 --ocn 073H
            """
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @Option(help: ArgumentHelp("The gaining carrier.", valueName: "ocn"))
    var ocn: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await BlockCommand.move(block, \.blocks.transfer, options) { $0[text: \.ocn] = ocn }
    }
}
