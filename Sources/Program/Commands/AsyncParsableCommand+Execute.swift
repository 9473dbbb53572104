import ArgumentParser

extension AsyncParsableCommand {
    /// Runs a command line as the parser's `main` does, but prints help with examples that can be pasted.
    @concurrent
    package static func execute(_ words: [String]) async {
        do {
            var command = try await asyncParseAsRoot(words)
            if var command = command as? any AsyncParsableCommand { try await command.run() } else { try command.run() }
        } catch {
            // The parser's error for a help request is not public, so only its text tells.
            let columns: Int = Terminal.outputColumns
            let text: String = fullMessage(for: error, columns: columns)
            guard text.hasPrefix("OVERVIEW:") else { exit(withError: error) }
            print(HelpExamples.rewrap(text, from: fullMessage(for: error, columns: 10_000), columns: columns))
        }
    }
}
