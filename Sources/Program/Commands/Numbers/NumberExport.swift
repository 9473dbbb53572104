import ArgumentParser
import FileImport
import Formats
import Numbering
import RegistryClient
import RegistryContract
import Workbooks

/// `e164 number export`.
struct NumberExport: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export a carrier's numbers as CSV, JSON or an Excel workbook.",
        discussion: """
            Exports all the numbers that match the filters. Secrets are never exported. You can import an exported CSV \
            file or workbook without editing it. A workbook keeps leading zeros, because its cells are text.

            Examples:
              e164 number export --file numbers.csv
              e164 number export --file numbers.xlsx
              e164 number export --area-code 212 --fields number,cnam,state
              e164 number export --format json | jq .number
            """
    )

    @OptionGroup(title: "Filters") var holdings: HoldingsOptions

    @Option(
        help: ArgumentHelp("A comma-separated list of fields to export.", valueName: "names")
    )
    var fields: String?

    @Option(
        help: ArgumentHelp(
            "Write to this file, which only you can read, instead of standard output.",
            valueName: "file"
        )
    )
    var file: String?

    enum Format: String, CaseIterable, ExpressibleByArgument {
        case csv, json, xlsx
        /// Parsed as in other commands, so that `validate` can say why it is refused.
        case table
    }

    @Option(help: "The output format: csv, xlsx, or json with one record per line. A file named .xlsx implies xlsx.")
    var format: Format?

    @Flag(name: .shortAndLong, help: "Don't show progress.")
    var quiet = false

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard format != .table else { throw ValidationError("--format must be csv, json or xlsx.") }
        guard format != .xlsx || file != nil else { throw ValidationError("--format xlsx requires --file.") }
    }

    func run() async throws {
        try await client.run { client in
            try client.refuse(replacingCAWith: file, option: "--file")
            let columns: [String]? = try await client.columns(named: fields)
            let output = try file.map { try PrivateFile(path: $0) }
            var (count, sealedCount) = (0, 0)
            func write(_ bytes: [UInt8], numbers: Int, sealed: Int) throws {
                if let output { try output.write(bytes) } else { StandardOutput.write(bytes) }
                (count, sealedCount) = (count + numbers, sealedCount + sealed)
                if !quiet, Terminal.isInteractive, file != nil {
                    Terminal.show("\r\(ProgressText.grouped(count)) numbers")
                }
            }
            let format = format ?? (file?.lowercased().hasSuffix(".xlsx") == true ? .xlsx : .csv)
            if format == .json {
                try await exportJSON(columns, client, write)
            } else {
                try await exportTable(isWorkbook: format == .xlsx, client, write)
            }
            try output?.finish()
            if !quiet {
                if Terminal.isInteractive { Terminal.show("\r") }
                Terminal.say("\(ProgressText.grouped(count)) numbers exported.")
            }
            guard sealedCount > 0 else { return }
            Terminal.say(
                """
                Warning: this node can't read the private values of \(ProgressText.grouped(sealedCount)) of the numbers, so the \
                export has "\(SealedPlaceholder.text)" in their place. An import leaves those values as they are. To get \
                them, export at a node that has the key that seals them.
                """
            )
        }
    }

    private typealias Writer = (_ bytes: [UInt8], _ numbers: Int, _ sealed: Int) throws -> Void

    /// The node writes the CSV. Only a workbook, or a page with sealed values, is read again.
    private func exportTable(isWorkbook: Bool, _ client: RegistryClient, _ write: Writer) async throws {
        var (cursor, workbook): (String?, TableWriter?) = (nil, nil)
        repeat {
            let page: ClientResponse = try await client.send(
                client.v1.numbers.export.request(()) {
                    ($0.filters, $0.fields, $0.paged, $0.cursor) = (holdings.filters, fields, true, cursor)
                }
            )
            var (reader, sealed) = (CSVReader(), 0)
            if isWorkbook || page.body.contains(run: Array(SealedPlaceholder.text.utf8)) {
                reader.read(page.body) { row in
                    if row.fields.contains(SealedPlaceholder.text) { sealed += 1 }
                    if isWorkbook, workbook?.write(row.fields) == nil {
                        workbook = TableWriter(.xlsx, columns: row.fields)
                    }
                }
            }
            cursor = page.page.next
            try write((cursor == nil ? workbook?.finish() : workbook?.take()) ?? page.body, page.page.count, sealed)
        } while cursor != nil
    }

    private func exportJSON(_ columns: [String]?, _ client: RegistryClient, _ write: Writer) async throws {
        for try await page in client.v1.numbers.list.pages({ $0.filters = holdings.filters }) {
            var (lines, sealed): ([UInt8], Int) = ([], 0)
            for item in page.items.map(\.json) {
                let flat: JSONValue = NumberTable.flattened(item)
                let chosen = columns?.map { JSONValue.Member($0, flat[$0] ?? .null) }
                lines += (chosen.map(JSONValue.object) ?? item).bytes + [0x0A]
                let values: [JSONValue] = (chosen ?? flat.members ?? []).map { $0.value.elements?.first ?? $0.value }
                if values.contains(.string(SealedPlaceholder.text)) { sealed += 1 }
            }
            try write(lines, page.items.count, sealed)
        }
    }
}
