import ArgumentParser
import Foundation

/// Asks for confirmation before an irreversible action.
package struct Confirmation: ParsableArguments {
    @Flag(help: "Skip the confirmation prompt.")
    var yes = false

    package init() {}

    /// Whether a person is there to answer a question that a script would not be asked.
    var hasAudience: Bool { !yes && isatty(STDIN_FILENO) == 1 && Terminal.isInteractive }

    package func ask(_ question: String) throws { try ask(question, unless: nil) }

    /// Returns only if the user confirms or this is a dry run.
    func ask(_ question: String, unless dryRun: DryRunOptions?) throws {
        guard !yes, !(dryRun?.isOn ?? false) else { return }
        guard isatty(STDIN_FILENO) == 1 else {
            throw ExitStatus.usage.error("\(question) Standard input is not a terminal, so pass --yes to confirm.")
        }
        Terminal.show("\(question) [y/N] ")
        guard let answer = readLine()?.lowercased(), answer == "y" || answer == "yes" else {
            Terminal.say("Canceled. Nothing was changed.")
            throw ExitStatus.refused.code
        }
    }
}
