import ArgumentParser

/// A command under the name that it had in an earlier release, which scripts still use. The parser's own aliases would
/// appear in the help.
struct Former<Name: FormerName, Command: AsyncParsableCommand & Sendable>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        var configuration = Command.configuration
        configuration.commandName = Name.word
        configuration.shouldDisplay = false
        return configuration
    }

    @OptionGroup var command: Command

    func run() async throws {
        var command = command
        try await command.run()
    }
}

protocol FormerName: SendableMetatype {
    static var word: String { get }
}

/// The names that commands no longer have.
enum Word {
    enum Add: FormerName { static let word = "add" }
    enum Decline: FormerName { static let word = "decline" }
    enum Edit: FormerName { static let word = "edit" }
    enum ForgetIdentity: FormerName { static let word = "forget-identity" }
    enum HandOver: FormerName { static let word = "hand-over" }
    enum LookUp: FormerName { static let word = "look-up" }
    enum Move: FormerName { static let word = "move" }
    enum Refuse: FormerName { static let word = "refuse" }
    enum Set: FormerName { static let word = "set" }
    enum Migration: FormerName { static let word = "take-over" }
    enum Utilization: FormerName { static let word = "utilisation" }
    enum Withdraw: FormerName { static let word = "withdraw" }
}
