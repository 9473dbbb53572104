import ArgumentParser
import FileImport
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// The `--column` and `--encoding` options of commands that read an order's numbers together with their routing.
struct PortFileOptions: ParsableArguments, Sendable {
    private static let advice = "To say what a column holds, use --column NAME=FIELD or --column NAME=ignore."

    @Option(
        help: ArgumentHelp(
            """
            Read a column of the file as a field, such as 'extension=number' or '2=lrn'. Can be repeated. The fields \
            are number, from, to, count, country, lrn, reachability, cnam, customer and ignore.
            """,
            valueName: "name=field"
        )
    )
    var column: [String] = []

    @OptionGroup var encoding: EncodingOptions

    func validate() throws { _ = try mapping() }

    /// Reads a list, and says which columns it doesn't use. `routing` is `nil` if the list has no column for it.
    func read(_ text: String, from path: String, for use: TableUse, _ client: RegistryClient)
        async throws -> (
            list: RoutedNumbers, routing: [Model<API.NumberRoutingDraft>]?
        )
    {
        let list: RoutedNumbers = try await ClusterPlans.reading(for: use, with: mapping(), client) { mapping in
            let list: RoutedNumbers
            do throws(NumberTexts.Problem) {
                list = try RoutedNumbers(text, limit: PortRecord.maximumCount, mapping: mapping)
            } catch {
                if case .tooMany = error { throw PortPrinter.tooManyNumbers }
                throw FileProblem(error, path: path, advice: Self.advice)
            }
            guard !list.texts.isEmpty else { throw PortPrinter.noNumbers }
            return list
        }
        if let doubt = list.doubt { Terminal.complain("\(path): \(doubt) \(FileProblem.columnAdvice)") }
        if let values = list.groups.first?.values {
            let names = PortRouting.Changes.fields.filter(values.keys.contains).map(\.name).joined(separator: ", ")
            Terminal.say("\(path): each row sets its own \(names). To skip a column, use --column NAME=ignore.")
        }
        if !list.unusedColumns.isEmpty {
            let names = list.unusedColumns.joined(separator: ", ")
            Terminal.say("\(path): these columns are not used: \(names). \(Self.advice)")
        }
        let routing = list.groups.map { group in
            Model<API.NumberRoutingDraft> {
                $0.numbers = group.numbers
                $0.fields = Model<API.PortRoutingDraft>(routing: group.values)
            }
        }
        return (list, routing.isEmpty ? nil : routing)
    }

    func text(at path: String) throws -> String {
        try NumberFile.text(at: path, encoding: encoding.name)
    }

    func mapping() throws -> ColumnMapping { try MappingOptions.mapping(columns: column, encoding) }
}
