import ArgumentParser
import RegistryContract

/// `e164 ocn deactivate`.
struct OCNDeactivate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "deactivate",
        abstract: "Deactivate an OCN. The carrier keeps its numbers but can't receive new ones.",
        discussion: """
            The OCN's status is "closing" until every node confirms that it has no allocation in progress for the OCN. \
            The status then changes to "inactive". Numbers can still be ported out of an inactive OCN.

            Example:
              e164 ocn deactivate 9104
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Deactivate \(ocn)? It will not be able to receive new numbers."
        try await OCNCommand.change(ocn, Model { $0.status = .inactive }, options, asking: question)
    }
}
