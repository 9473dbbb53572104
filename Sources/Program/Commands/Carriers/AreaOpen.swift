import ArgumentParser
import Numbering
import RegistryContract

/// `e164 area open`.
struct AreaOpen: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "open",
        abstract: "Open an area code so that its numbers can be allocated.",
        example: "e164 area open 212"
    )

    @Argument(help: "The area code, such as 212, or 44-20 with a country code.")
    var areaCode: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await AreaCommand.change(areaCode, Model { $0.status = .open }, options)
    }
}
