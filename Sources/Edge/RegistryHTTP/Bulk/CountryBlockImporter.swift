import Algorithms
import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Makes the blocks of a country outside +1 match its regulator's list.
struct CountryBlockImporter: RowImporter {
    /// These blocks take two round trips each.
    static var partSize: Int { 1_000 }

    private let context: ImportContext
    private var comparison: BlockComparison
    /// The blocks to free, because the list lacks them.
    private var omitted: [BlockPrefix] = []

    init(_ list: CountryBlockList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass)
        async throws
    {
        let (query, plan) = (context.settings.query, context.mapping.plan)
        let survey = try CountryBlockSurvey(list, mapping: context.mapping, pass: pass)
        // An old copy could lack a block that is to be freed.
        if query.freeOmitted != nil, await !context.registry.jobs.catchUpForImport() { throw Problem(.noQuorum) }
        (self.context, comparison) = (context, await BlockComparison(survey, country: plan.country, context.registry))
        for pair in ImportSettings.items(query.rename) {
            let sides: [String] = pair.split(separator: "=", maxSplits: 1).map(String.init)
            guard sides.count == 2 else { throw Problem.field("rename", "must have the form OLD=NEW", value: pair) }
            do { try comparison.rename(sides[0], to: sides[1]) } catch { throw Problem(error) }
        }
        for text in ImportSettings.items(query.freeOmitted) {
            let digits: String = text.filter { !"+- ".contains($0) }
            guard survey.isComplete else {
                throw Problem.field(
                    "freeOmitted",
                    "needs a list whose rows can all be read, or it would free their blocks"
                )
            }
            guard TelephoneNumber(digits: digits) != nil, comparison.covers(digits) else {
                let rule: String = "must be a prefix of the list's blocks with its country code, such as 44-7"
                throw Problem.field("freeOmitted", rule, value: text)
            }
            omitted = Set(omitted + comparison.omitted(startingWith: digits)).sorted()
        }
        outcome.notes += [survey.sentence] + comparison.newHolders
    }

    func begin(_ outcome: inout ImportOutcome) async throws {
        try await comparison.storeNames(in: context.registry.ocns, context.request)
        var (freed, reasons, routes) = ([String](), [String](), RouteImpact())
        for chunk in omitted.chunks(ofCount: Self.partSize) {
            // The list's own rows may change these records next.
            let request = RegistryRequest(id: context.request.id.part(1), caller: context.request.caller)
            let report: ImportReport = try await write(chunk.indices.map { ($0, ListedBlock(chunk[$0])) }, request)
            guard !report.problems.contains(where: \.isUndecided) else { throw RequestFailure.unknown }
            let failed = Set(report.problems.map(\.line))
            freed += chunk.indices.filter { !failed.contains($0) }.map { chunk[$0].written }
            reasons += report.problems.map(\.model.sentence)
            routes.add(report.routes ?? RouteImpact())
        }
        outcome.notes += freed.listed(
            as: "Omitted blocks that " + (context.settings.isDryRun ? "would be freed" : "were freed")
        )
        outcome.notes += reasons.listed(as: "Omitted blocks that stay") + routes.sentences
    }

    func row(_ entry: ListedBlock, line: Int) -> ComparedRow<ListedBlock> {
        comparison.survey.conflict(of: entry, line: line).map { .reject($0) } ?? .apply(entry)
    }

    func apply(_ rows: [(line: Int, entry: ListedBlock)]) async throws(RequestFailure) -> ImportReport {
        var report: ImportReport = try await write(rows.map { ($0, comparison.renaming($1)) }, context.request)
        if context.settings.isDryRun { report.routes = report.routes ?? RouteImpact() }
        let failed = Set(report.problems.map(\.line))
        for (line, block) in rows where !failed.contains(line) {
            report.note(replacing: comparison.changes(by: block), in: block.prefix.written)
        }
        return report
    }

    private func write(_ rows: [(line: Int, entry: ListedBlock)], _ request: RegistryRequest)
        async throws(RequestFailure) -> ImportReport
    {
        try await context.registry.blocks.importRows(
            rows,
            country: context.mapping.plan.country,
            addsOCNs: context.settings.query.unknownOCNs == .add,
            movesInService: context.settings.query.moveInService ?? false,
            request
        )
    }
}
