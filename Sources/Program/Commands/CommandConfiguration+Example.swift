import ArgumentParser

extension CommandConfiguration {
    /// Configures a command whose help needs only a summary and one example.
    init(commandName: String, abstract: String, example: String) {
        self.init(commandName: commandName, abstract: abstract, discussion: "Example:\n  " + example)
    }
}
