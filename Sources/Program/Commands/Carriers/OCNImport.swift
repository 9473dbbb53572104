import ArgumentParser
import Numbering
import RegistryContract

/// `e164 ocn import`.
struct OCNImport: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import OCNs from a file.",
        discussion: """
            The columns are ocn, company, state, company_type, status and routing_number. Only the ocn and company \
            columns are required. You can also import NANPA's CO code assignment records, which name the holder of \
            each code.

            \(ImportRun.replacing)

            \(ImportRun.files)

            \(ImportRun.discussion)

            Example:
              e164 ocn import carriers.csv --rejects rejected.csv
            """
    )

    @Argument(help: ArgumentHelp("The file to import.", valueName: "file"))
    var path: String

    @OptionGroup var replacement: ReplacementOptions
    @OptionGroup var columns: ListColumnOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Import") var options: ImportRunOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        var run = ImportRun(.carriers, path: path, options, columns: columns.column, columns.encoding)
        (run.query.replace, run.confirmation) = (replacement.replace, replacement.replace ? confirmation : nil)
        try await run.run(client)
    }
}
