import ArgumentParser
import RegistryContract

/// `e164 block reclaim`.
struct BlockReclaim: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reclaim",
        abstract: "Return a block to the open pool, regardless of how many numbers are in use.",
        discussion: """
            Numbers that are in use stay with their current carriers, and the command lists those numbers.

            Example:
              e164 block reclaim 212-736-1
            """
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await BlockCommand.move(block, \.blocks.reclaim, options)
    }
}
