import ArgumentParser
import RegistryContract

/// `e164 block update`.
struct BlockUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Set a block's location routing number (LRN).",
        discussion: """
            The block's holder sets its LRN, and a former holder the LRN that its own numbers there have kept. \
            A block without an LRN uses its carrier's default LRN (see `e164 \
            ocn update`). The block's LRN does not apply to numbers that another carrier holds.

            Example:
              e164 block update 212-736-1 --lrn +12127360000
            """
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @Option(
        help: ArgumentHelp("The LRN of the serving switch. Pass an empty value to clear the LRN.", valueName: "number")
    )
    var lrn: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let printer = RecordPrinter("block", columns: BlockCommand.columns, options.output)
        try await options.change(\.blocks.update, block, polling: \.blocks.show, printer) {
            $0[text: \.lrn] = lrn
        }
    }
}
