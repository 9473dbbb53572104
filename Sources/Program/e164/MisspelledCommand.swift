import ArgumentParser
import Numbering

/// An unknown command and the command that was probably intended.
struct MisspelledCommand {
    let word: String
    /// The preceding words, such as `e164 number`.
    let parent: String
    let nearest: String?

    /// Returns the first unknown command, or `nil` if all of them exist.
    static func find(in words: [String], of root: any ParsableCommand.Type) -> MisspelledCommand? {
        var command = root
        var parent = root._commandName
        for word in words {
            let configuration = command.configuration
            let names = configuration.subcommands.filter { $0.configuration.shouldDisplay }.map { $0._commandName }
            guard !names.isEmpty, !word.hasPrefix("-"), word != "help" else { return nil }
            if let next = configuration.subcommands.first(where: { $0._commandName == word }) {
                command = next
                parent += " " + word
            } else if configuration.defaultSubcommand != nil {
                return nil
            } else {
                return MisspelledCommand(word: word, parent: parent, nearest: NearestName.of(word, among: names))
            }
        }
        return nil
    }

    var sentence: String {
        let advice = nearest.map { "Did you mean `\(parent) \($0)`?" } ?? "`\(parent) --help` lists the commands."
        return "There is no command `\(parent) \(word)`. \(advice)"
    }
}
