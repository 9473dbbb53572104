import ArgumentParser
import RegistryContract

/// `e164 ocn activate`.
struct OCNActivate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate",
        abstract: "Activate an OCN so that it can receive numbers again.",
        example: "e164 ocn activate 9104"
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await OCNCommand.change(ocn, Model { $0.status = .active }, options)
    }
}
