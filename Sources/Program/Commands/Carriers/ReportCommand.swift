import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 report`.
struct ReportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Report on number utilization, forecast exhaustion and disconnected numbers.",
        subcommands: [
            ReportUtilization.self, ReportExhaust.self,
            ReportDisconnected.self,
        ]
    )
}

/// How a report is grouped and filtered.
struct ReportOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Group rows by ocn, areaCode or block.", valueName: "what"))
    var by = "ocn"

    @Option(help: ArgumentHelp("Filter by carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Filter by area code.", valueName: "code"))
    var areaCode: String?

    /// Prints every page of a report, with one column for each member of its rows.
    func print<Report: PageBody>(
        _ report: EndpointCall<Void, API.UsageQuery, Report>,
        _ output: OutputOptions
    ) async throws {
        let pages = report.pages {
            $0[text: \.by] = by
            $0[text: \.ocn] = ocn
            $0[text: \.areaCode] = areaCode
            // Pages are small because the node must count many phone numbers to compute each row.
            $0.limit = 20
        }
        try await RecordPrinter("key", columns: Report.Item.shape.layout.slots.map(\.name), output).list(pages) {
            output.format == .table ? Self.withoutBaselessFigures($0.json) : $0.json
        }
    }

    /// Leaves out the figures that are measured against blocks, if the row has no block.
    private static func withoutBaselessFigures(_ row: JSONValue) -> JSONValue {
        guard row["capacity"] == .number("0") else { return row }
        return .object((row.members ?? []).filter { !["available", "utilisationPercent"].contains($0.name) })
    }

    func validate() throws {
        guard ["ocn", "areaCode", "block"].contains(by) else {
            throw ValidationError("--by must be ocn, areaCode or block")
        }
    }
}

/// `e164 report utilization`.
struct ReportUtilization: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "utilization",
        abstract: "Count numbers in the FCC's six usage categories.",
        discussion: """
            The report is read from a single node. The `available` column counts the unused numbers in the carrier's \
            blocks, and `utilisationPercent` is the percentage of numbers that are assigned. The categories are those \
            of 47 CFR 52.15(f). Suspended and ported-out numbers count as assigned, and quarantined numbers as \
            administrative. For the NRUF, use --by block, which has no ported-in numbers.

            Examples:
              e164 report utilization
              e164 report utilization --by block --area-code 212 --format csv
            """
    )

    @OptionGroup(title: "Grouping and filters") var report: ReportOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in try await report.print(client.v1.reports.utilization, output) }
    }
}

/// `e164 report exhaust`.
struct ReportExhaust: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exhaust",
        abstract: "Forecast the months until available numbers run out.",
        discussion: """
            The forecast is based on the last six months' sales from the carrier's blocks. Ports are no sales, and \
            neither is the first week of imports into a thousands-block. The `justifiesGrowth` column is true if \
            utilization is at least 75% and the available numbers will run out within six months.

            Example:
              e164 report exhaust --by areaCode
            """
    )

    @OptionGroup(title: "Grouping and filters") var report: ReportOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in try await report.print(client.v1.reports.exhaust, output) }
    }
}

/// `e164 report disconnected`.
struct ReportDisconnected: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disconnected",
        abstract: "List disconnected numbers and their most recent disconnect dates.",
        discussion: """
            Use this report to check whether a number may have been reassigned to a different subscriber.

            Example:
              e164 report disconnected --since 2026-01-01 --format csv
            """
    )

    @Option(
        help: ArgumentHelp(
            "The carrier that disconnected the numbers. Defaults to the API key's carrier.",
            valueName: "ocn"
        )
    )
    var ocn: String?

    @Option(
        help: ArgumentHelp(
            "List only numbers disconnected on or after this date, such as 2026-01-31.",
            valueName: "day"
        )
    )
    var since: String?

    @Option(help: ArgumentHelp("List only numbers disconnected before this date.", valueName: "day"))
    var before: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let pages = client.v1.reports.disconnected.pages {
                $0[text: \.ocn] = ocn
                $0[text: \.since] = since
                $0[text: \.before] = before
            }
            try await RecordPrinter("number", columns: ["number", "date", "ocn", "isReassigned"], output).list(pages)
        }
    }
}
