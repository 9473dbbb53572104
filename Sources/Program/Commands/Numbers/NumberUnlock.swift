import ArgumentParser
import RegistryContract

/// `e164 number unlock`.
struct NumberUnlock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unlock",
        abstract: "Remove a lock from a number.",
        example: "e164 number unlock +12125550123 --lock carrier_port"
    )

    @OptionGroup var locks: LockOptions
    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.unlock) { $0[json: \.locks] = locks.json }
    }
}
