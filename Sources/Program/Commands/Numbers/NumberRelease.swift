import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 number release`.
struct NumberRelease: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "release",
        abstract: "Release (disconnect) a number.",
        discussion: """
            Another carrier can't allocate a released number until a waiting period (the aging period) has passed. The \
            length of the aging period depends on the area code. Until it ends, `e164 number reclaim` undoes the release.

            Example:
              e164 number release +12125550123
            """
    )

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.release, asking: "Release \(move.number)? Its holder will lose it.")
    }
}
