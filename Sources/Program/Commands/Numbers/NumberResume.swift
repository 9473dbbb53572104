import ArgumentParser
import RegistryContract

/// `e164 number resume`.
struct NumberResume: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Return a number to service.",
        discussion: """
            Ends a number's suspension or intermediate status. System administrators can also use this command to end \
            a number's quarantine.

            Example:
              e164 number resume +12125550123
            """
    )

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.resume)
    }
}
