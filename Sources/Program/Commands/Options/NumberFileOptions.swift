import ArgumentParser
import FileImport
import NumberingLists
import RegistryClient

/// The `--column` and `--encoding` options of commands that read a list of numbers from a file.
struct NumberFileOptions: ParsableArguments, Sendable {
    @Option(
        help: ArgumentHelp(
            """
            Read the numbers from this column of the file, such as 'extension=number' or '2=number'. For ranges, \
            repeat the option with the fields from and to, or from and count. The field country says where each \
            row's number is. To ignore a column, use 'NAME=ignore'.
            """,
            valueName: "name=field"
        )
    )
    var column: [String] = []

    @OptionGroup var encoding: EncodingOptions

    func validate() throws { _ = try mapping() }

    /// Opens a list, unless a column has to be chosen or ignored first.
    func open(_ path: String, for use: TableUse = .order, _ client: RegistryClient) async throws -> NumberFile {
        try await ClusterPlans.reading(for: use, with: mapping(), client) { mapping in
            try NumberFile(path: path, mapping: mapping) { Terminal.complain("\(path): \($0)") }
        }
    }

    private func mapping() throws -> ColumnMapping { try MappingOptions.mapping(columns: column, encoding) }
}
