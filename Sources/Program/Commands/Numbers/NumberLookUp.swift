import ArgumentParser
import FileImport
import NumberingLists
import RegistryClient
import RegistryContract

/// `e164 number lookup`.
struct NumberLookUp: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lookup",
        abstract: "Look up numbers in bulk.",
        discussion: """
            Shows each number's state, carrier and type and, if the number is not portable, the reason. The results \
            are read from a single node. For each invalid phone number, the output has a row that explains the \
            problem. The input file can be a plain list or a table with a column \
            of numbers, in a text file or a workbook.

            With --since, the answers are those of the FCC's Reassigned Numbers Database, although only that \
            database gives callers a legal safe harbor. The answer is yes if the number was released or left its \
            customer on or after the date (in UTC), no if its records reach back that far, and otherwise no-data. \
            Records begin with the first allocation, or with the created_at of a migrated inventory. A port, a \
            new invitation, a change with --correct-customer, or a release that was reclaimed is not a disconnection.

            Examples:
              e164 number lookup +12125550123 +12125550124
              e164 number lookup --file customers.csv --format csv > results.csv
              e164 number lookup --file called.txt --since 2026-01-31
            """
    )

    @Argument(help: ArgumentHelp(NumberArguments.help))
    var numbers: [String] = []

    @Option(help: ArgumentHelp("Read the numbers from this file.", valueName: "file"), completion: .file())
    var file: String?

    @OptionGroup var list: NumberFileOptions

    @Option(
        help: ArgumentHelp(
            "Show whether each number was disconnected on or after this date: yes, no or no-data.",
            valueName: "time"
        )
    )
    var since: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard numbers.isEmpty != (file == nil) else { throw ValidationError("Specify either phone numbers or --file.") }
    }

    func run() async throws {
        var known = 0
        var count = 0
        try await client.run { client in
            var source: NumberFile? = if let file { try await list.open(file, for: .lookUp, client) } else { nil }
            var rest = try NumberArguments.expanded(numbers)[...]
            let columns: [String] = API.LookUp.columns(hasDate: since != nil)
            try await RecordPrinter("number", columns: columns, output).list { body in
                while true {
                    let texts =
                        try source?.next(atMost: API.LookUp.maximumCount)
                        ?? Array(rest.prefix(API.LookUp.maximumCount))
                    rest = rest.dropFirst(texts.count)
                    guard !texts.isEmpty else { return }
                    count += texts.count
                    let isCSV: Bool = output.format == .csv && !output.quiet
                    let response: ClientResponse = try await client.send(
                        client.v1.numbers.lookUp.request(()) {
                            ($0.numbers, $0[text: \.since]) = (texts, since)
                            if isCSV { $0.csv = true }
                        }
                    )
                    guard !isCSV else {
                        // The printer has written the header row.
                        StandardOutput.write(Array(response.body.drop { $0 != 0x0A }.dropFirst()))
                        known += response.page.count
                        continue
                    }
                    let rows = (try client.model(response) as Model<API.LookUpReport>).items
                    known += rows.count { $0[text: \.state] != nil }
                    try body(rows.map(\.json))
                }
            }
        }
        // Fail if no entry is valid, so that the wrong file isn't mistaken for a list of unknown numbers.
        guard known > 0 else { throw ExitStatus.refused.code }
        if known < count, !output.quiet {
            Terminal.say("\(count - known) of \(count) entries are not valid, assignable numbers.")
        }
    }
}
