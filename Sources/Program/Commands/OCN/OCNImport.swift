import ArgumentParser
import FileImport
import RegistryClient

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
        try await client.run(change: { $0.prepareForRecordImport(concurrency: options.concurrency) }) { client in
            let format = RecordImport(carriersOf: client, replaces: replacement.replace)
            try await ImportRun(path: path, options: options, mapping: columns.mapping(), confirmation: confirmation)
                .run(format, through: client)
        }
    }
}
