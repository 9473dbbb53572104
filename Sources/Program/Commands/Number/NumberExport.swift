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
            let columns = try await columns(client)
            let output = try file.map { try PrivateFile(path: $0) }
            var (count, sealedCount) = (0, 0)
            let format = format ?? (file?.lowercased().hasSuffix(".xlsx") == true ? .xlsx : .csv)
            var writer = TableWriter.Format(rawValue: format.rawValue).map { TableWriter($0, columns: columns) }
            for try await page in client.v1.numbers.list.pages({ $0.filters = holdings.filters }) {
                let records = page.items.map(\.json)
                try NumberExport.write(text(records, columns, &writer), to: output)
                count += records.count
                sealedCount += records.count { NumberTable.hasPlaceholder($0, columns: columns) }
                if !quiet, Terminal.isInteractive, file != nil {
                    Terminal.show("\r\(ProgressText.grouped(count)) numbers")
                }
            }
            try NumberExport.write(writer?.finish() ?? [], to: output)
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

    private func columns(_ client: RegistryClient) async throws -> [String] {
        if let chosen = try await client.columns(named: fields) { return chosen }
        return try await ExportColumns(for: client.v1.sessions.whoAmI().identity.role, custom: client.customFields())
            .names
    }

    private func text(_ records: [JSONValue], _ columns: [String], _ writer: inout TableWriter?) -> [UInt8] {
        guard writer != nil else {
            var lines: [UInt8] = []
            for item in records { lines += selected(columns, of: item).bytes + [0x0A] }
            return lines
        }
        for item in records { writer?.write(NumberTable.row(item, columns: columns)) }
        return writer?.take() ?? []
    }

    private func selected(_ columns: [String], of item: JSONValue) -> JSONValue {
        guard fields != nil else { return item }
        let flat = NumberTable.flattened(item)
        return .object(columns.map { JSONValue.Member($0, flat[$0] ?? .null) })
    }

    private static func write(_ bytes: [UInt8], to output: PrivateFile?) throws {
        guard let output else { return StandardOutput.write(bytes) }
        try output.write(bytes)
    }
}
