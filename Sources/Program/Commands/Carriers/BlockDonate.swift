import ArgumentParser
import RegistryContract

/// `e164 block donate`.
struct BlockDonate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "donate",
        abstract: "Donate a carrier's block to the open pool.",
        discussion: """
            The donation fails if more than 10% of the block's numbers are in use. Numbers that are in use stay with \
            their current carriers, and the command lists those numbers.

            Example:
              e164 block donate 212-736-1
            """
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await BlockCommand.move(block, \.blocks.donate, options)
    }
}
