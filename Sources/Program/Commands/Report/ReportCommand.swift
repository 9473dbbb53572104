import ArgumentParser
import RegistryClient

/// `e164 report`.
struct ReportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Report on utilization, months to exhaust and disconnected numbers.",
        subcommands: [ReportUtilisation.self, ReportExhaust.self, ReportDisconnected.self]
    )
}

/// How a report is grouped and filtered.
struct ReportOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Group rows by ocn, areaCode or block.", valueName: "what"))
    var by = "ocn"

    @Option(help: ArgumentHelp("Filter by carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("The area code that you need a block in.", valueName: "code"))
    var areaCode: String?

    var filters: [(name: String, value: String?)] { [("by", by), ("ocn", ocn), ("areaCode", areaCode)] }

    func validate() throws {
        guard ["ocn", "areaCode", "block"].contains(by) else {
            throw ValidationError("--by must be ocn, areaCode or block")
        }
    }
}

/// `e164 report utilization`.
struct ReportUtilisation: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "utilization",
        abstract: "Count numbers in the FCC's six usage categories.",
        discussion: """
            The data comes from one node. The available column is the unused part of the blocks, and \
            `utilisationPercent` is the assigned share.

            Examples:
              e164 report utilization
              e164 report utilization --by block --area-code 212 --format csv
            """,
        aliases: ["utilisation"]
    )

    @OptionGroup(title: "Grouping and filters") var report: ReportOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    private static let columns = [
        "key", "ocn", "assigned", "intermediate", "reserved", "aging", "administrative", "available", "capacity",
        "outsideBlocks", "utilisationPercent",
    ]

    func run() async throws {
        try await client.run { client in
            try await RecordPrinter("key", columns: Self.columns, output).list { body in
                try await client.report("/v1/reports/utilisation", report.filters, body)
            }
        }
    }
}

/// `e164 report exhaust`.
struct ReportExhaust: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exhaust",
        abstract: "Forecast the months until available numbers run out.",
        discussion: """
            The forecast uses the growth of the last six months. justifiesGrowth means at least 75% utilization and \
            no more than six months to exhaust.

            Example:
              e164 report exhaust --by areaCode
            """
    )

    @OptionGroup(title: "Grouping and filters") var report: ReportOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    private static let columns = [
        "key", "ocn", "available", "capacity", "utilisationPercent", "monthlyGrowth", "monthsToExhaust",
        "justifiesGrowth",
    ]

    func run() async throws {
        try await client.run { client in
            try await RecordPrinter("key", columns: Self.columns, output).list { body in
                try await client.report("/v1/reports/exhaust", report.filters, body)
            }
        }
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

    @Option(help: ArgumentHelp("On this day or later, such as 2026-01-31.", valueName: "day"))
    var since: String?

    @Option(help: ArgumentHelp("Before this day.", valueName: "day"))
    var before: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let filters = [("ocn", ocn), ("since", since), ("before", before)]
            let columns = ["number", "date", "ocn", "isReassigned"]
            try await RecordPrinter("number", columns: columns, output).list { body in
                try await client.pages("/v1/reports/disconnected", filters, body)
            }
        }
    }
}
