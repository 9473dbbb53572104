import ArgumentParser
import Numbering
import RegistryContract

/// `e164 block import`.
struct BlockImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import block assignments from a file, such as a numbering administrator's list.",
        discussion: """
            You can import the following files without editing them: NANPA's CO code and thousands-block assignment \
            records, Canada's CO code status report, and LERG extracts. You can also use a table with the columns npa, \
            nxx, x, ocn, company_type and routing_number, where x is the thousands digit. For a full CO code, leave \
            the x column empty or set it to A. Rows with a status such as "available" or "reserved" have no holder, \
            and the summary counts them separately.

            With --country, the file is that country's regulator's list as its plan describes it, or a table with the \
            columns block, holder and availability. Holders are found by their national code or name. Blocks \
            are split and joined to match the list.

            A blank cell keeps the block's stored value. If a block changes holders, its LRN stays with the former \
            holder's numbers. On a terminal, the command first shows the holders and values that it would overwrite, \
            and asks for confirmation. --dry-run shows those too, and the rows that would be rejected.

            \(ImportRun.files)

            Under +1, a block's area code must be open (see `e164 area import`). The command names \
            any that are not, and their blocks are rejected.

            \(ImportRun.discussion)

            Examples:
              e164 block import npanxx_blocks.csv.gz --create-ocns
              e164 block import ofcom.csv --country GB --create-ocns
              e164 block import fixed.csv --rejects rejected.csv
            """
    )

    @Argument(help: ArgumentHelp("The file to import.", valueName: "file"))
    var path: String

    @Flag(
        name: .customLong("create-ocns"),
        help: "If a row has an unknown OCN, create the OCN with the row's company name instead of rejecting the row."
    )
    var createOCNs = false

    @Option(
        help: ArgumentHelp(
            "Which of the plan's layouts the file has, starting at 1, if several fit.",
            valueName: "number"
        )
    )
    var layout: Int?

    @OptionGroup(title: "A newer list") var newer: NewerListOptions
    @OptionGroup var origin: ImportCountryOptions
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup var columns: ListColumnOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Import") var options: ImportRunOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        var run = ImportRun(.blocks, path: path, options, columns: columns.column, columns.encoding)
        (run.query.dryRun, run.query.country, run.query.layout) = (dryRun.isOn, origin.country, layout)
        (run.query.unknownOCNs, run.query.moveInService) = (createOCNs ? .add : .reject, newer.moveInService)
        (run.query.rename, run.query.freeOmitted) = (ImportRun.list(newer.rename), ImportRun.list(newer.freeOmitted))
        run.confirmation = confirmation
        try await run.run(client) { client in
            let known: ClusterPlans = try await ClusterPlans(client)
            let plan: NumberingPlan? = origin.country.map(known.plans.named) ?? known.home
            if let advice = plan.flatMap(known.adviceOnTerritories) { Terminal.say(advice) }
        }
    }
}
