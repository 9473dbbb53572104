import ArgumentParser
import Numbering
import RegistryContract

/// `e164 area close`.
struct AreaClose: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "close",
        abstract: "Close an area code to new allocations.",
        discussion: """
            The area code's status is "closing" until every node confirms that it has no allocation in progress there. \
            The status then changes to "closed".

            Example:
              e164 area close 212
            """
    )

    @Argument(help: "The area code, such as 212, or 44-20 with a country code.")
    var areaCode: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Close area code \(areaCode)? Its numbers can no longer be allocated."
        try await AreaCommand.change(areaCode, Model { $0.status = .closed }, options, asking: question)
    }
}
