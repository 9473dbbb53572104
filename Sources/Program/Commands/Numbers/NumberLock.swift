import ArgumentParser
import RegistryContract

/// `e164 number lock`.
struct NumberLock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lock",
        abstract: "Lock a number against porting or other changes.",
        discussion: """
            The subscriber, the carrier and the registry each set and remove their own locks.

            Example:
              e164 number lock +12125550123
            """
    )

    @OptionGroup var locks: LockOptions
    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.lock) { $0[json: \.locks] = locks.json }
    }
}
