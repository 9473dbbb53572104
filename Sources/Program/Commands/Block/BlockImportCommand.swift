import ArgumentParser
import FileImport
import Formats
import Numbering
import NumberingLists
import RegistryClient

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

            Under +1, a block's area code must be open (see `e164 area import`). The command first reports \
            any area codes that are not open. Blocks in those area codes are rejected.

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
        let prepare = { (configuration: inout ClientConfiguration) in
            configuration.prepareForRecordImport(concurrency: options.concurrency)
            configuration.isDryRun = dryRun.isOn
        }
        try await client.run(change: prepare) { client in
            let plans = try await ClusterPlans(client)
            var mapping = try plans.mapping(columns.mapping(), country: origin.country)
            mapping.layout = layout
            if let layout, layout < 1 || layout > mapping.plan.blockLists.count {
                throw UsageProblem("The plan of \(mapping.plan.country) has no layout \(layout) under blockLists.")
            }
            if !mapping.plan.has(.builtIn) { return try await load(mapping.plan, mapping, plans, client) }
            guard newer.rename.isEmpty, newer.freeOmitted.isEmpty else {
                throw UsageProblem(
                    "--rename and --free-omitted need a list from outside +1. Name its country with --country."
                )
            }
            let (plan, survey) = try await look(mapping, client)
            let left = survey.unopened.values.reduce(0, +)
            if left > 0 {
                say(survey.unopened, blocks: left)
                guard left < survey.count else { throw ExitStatus.refused.code }
            }
            var format = BlockImport(
                client: client,
                addsOCNs: createOCNs,
                plan: plan,
                contested: survey.contested
            )
            format.movesInService = newer.moveInService
            try await importRun(mapping).run(format, through: client) {
                if createOCNs { try await MissingOCNs(client: client, isQuiet: options.quiet).create(survey.holders) }
            }
        }
    }

    private func importRun(_ mapping: ColumnMapping) -> ImportRun {
        ImportRun(path: path, options: options, mapping: mapping, isDryRun: dryRun.isOn, confirmation: confirmation)
    }

    /// Imports a list from outside +1.
    private func load(_ plan: NumberingPlan, _ mapping: ColumnMapping, _ plans: ClusterPlans, _ client: RegistryClient)
        async throws
    {
        var run = importRun(mapping)
        let survey: CountryBlockSurvey
        do {
            survey = try CountryBlockSurvey(path: path, mapping: mapping)
        } catch {
            guard (try? TableFile<CountryAreaCodeList>(path: path, mapping: mapping)) != nil else { throw error }
            Terminal.say("This list has area codes and no blocks, so it is loaded as by `e164 area import`.")
            return try await run.run(
                RecordImport<CountryAreaCodeList, _, _>(areaCodesOf: client, replaces: false),
                through: client
            )
        }
        if !options.quiet { Terminal.say(survey.sentence) }
        if let advice = plans.adviceOnTerritories(of: plan) { Terminal.say(advice) }
        var comparison = try await BlockComparison(survey, country: plan.country, client)
        try newer.applyRenames(to: &comparison)
        let omitted = try newer.omitted(from: survey, comparison)
        let format = CountryBlockImport(
            client: client,
            plan: plan,
            addsOCNs: createOCNs,
            movesInService: newer.moveInService,
            comparison: comparison
        )
        func say(_ lines: [String]) { for line in lines { Terminal.say(TextTable.printable(line)) } }
        if !options.quiet { say(comparison.newHolders) }
        if dryRun.isOn || confirmation.hasAudience { say(try await format.free(omitted, isDryRun: true)) }
        if !omitted.isEmpty { run.question = "Import the list, and free the blocks that it omits?" }
        try await run.run(format, through: client) {
            try await comparison.storeNames()
            say(try await format.free(omitted, isDryRun: false))
        }
    }

    /// Scans the file to find the area codes and OCNs it needs. Retries once, because a node may not have learned yet
    /// that an area code was just opened.
    private func look(_ mapping: ColumnMapping, _ client: RegistryClient) async throws -> (BlockPlan, BlockSurvey) {
        let plan = try await BlockPlan(client)
        let survey = try BlockSurvey(path: path, plan: plan, mapping: mapping)
        guard !survey.unopened.isEmpty else { return (plan, survey) }
        try await Task.sleep(for: .seconds(1))
        let second = try await BlockPlan(client)
        return (second, try BlockSurvey(path: path, plan: second, mapping: mapping))
    }

    private func say(_ unopened: [UInt16: Int], blocks: Int) {
        let codes = unopened.keys.sorted()
        let list = codes.prefix(10).map { "\($0)" }.joined(separator: ", ") + (codes.count > 10 ? ", ..." : "")
        let count = codes.count == 1 ? "An area code is" : "\(codes.count) area codes are"
        Terminal.complain(
            """
            \(count) not open: \(list). \(ProgressText.grouped(blocks)) blocks can't be granted as a result. To open \
            an area code, use `e164 area import` or `e164 area add`.
            """
        )
    }
}
