import ArgumentParser

/// Options shared by all import commands.
struct ImportRunOptions: ParsableArguments, Sendable {
    @Option(help: ArgumentHelp("Write rejected rows to this file, with a column for the reason.", valueName: "file"))
    var rejects: String?

    @Flag(help: "Don't use the mapping that was kept for files with these headings.")
    var forgetMapping = false

    @Flag(name: .shortAndLong, help: "Don't print progress or a summary unless there is a problem.")
    var quiet = false
}
