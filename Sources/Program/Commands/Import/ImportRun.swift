import ArgumentParser
import FileImport
import Formats
import Foundation
import Numbering
import NumberingLists
import RegistryClient

/// Options shared by all import commands.
struct ImportRunOptions: ParsableArguments, Sendable {
    @Option(help: ArgumentHelp("Write rejected rows to this file, with a column for the reason.", valueName: "file"))
    var rejects: String?

    @Option(
        help: ArgumentHelp(
            "Save progress in this file. [default: the imported file's name plus .e164-progress]",
            valueName: "file"
        )
    )
    var state: String?

    @Flag(help: "Ignore saved progress and start over.")
    var restart = false

    @Option(help: "The number of rows per request.")
    var chunk = 5_000

    @Option(help: ArgumentHelp("The number of concurrent requests. [default: 2 per node]", valueName: "count"))
    var concurrency: Int?

    @Flag(name: .shortAndLong, help: "Don't print progress or a summary unless there is a problem.")
    var quiet = false

    func validate() throws {
        guard (1...20_000).contains(chunk) else { throw ValidationError("--chunk must be from 1 to 20000") }
        guard (1...256).contains(concurrency ?? 1) else { throw ValidationError("--concurrency must be from 1 to 256") }
    }
}

/// Runs an import with a progress bar and prints its summary.
struct ImportRun: Sendable {
    let path: String
    let options: ImportRunOptions
    var mapping = ColumnMapping()
    /// A dry run saves no progress, because there is nothing to resume.
    var isDryRun = false
    /// Asks before existing values are overwritten, if the format has a preview.
    var confirmation: Confirmation?
    /// What to ask if more can be lost than the rows show.
    var question: String?
    var examination: FileExamination?

    /// Help text about resuming and exit status, shared by all import commands.
    static let discussion = """
        Requests are spread across all nodes, so a node failure only slows the import down. Progress is saved next to \
        the imported file, so you can resume an interrupted import by running the same command again. Importing the \
        same file a second time makes no further changes.

        The exit status is 1 if any row was rejected, or if the file is truncated or damaged. The other rows are still \
        imported. The exit status is 69 if no node is available.
        """

    /// Help text about `--replace`.
    static let replacing = """
        Existing records are changed only with --replace, and a blank cell keeps the stored value. On a terminal, \
        --replace first shows the values that it would overwrite, and asks for confirmation.
        """

    /// Help text about supported file formats.
    static let files = """
        The file can be an .xlsx or .ods workbook, or up to 1 GB of text that may be compressed with gzip or zip. If a \
        workbook has lists on several sheets, name one after the path, as in numbers.xlsx#Boston. In a text file, \
        fields can be separated by commas, semicolons, tabs or pipes. A title above the header row is ignored. Text \
        must be UTF-8, unless it has a byte order mark or you name its encoding with --encoding.
        """

    /// Runs the import. `prepare` writes what the rows depend on, once the user has confirmed.
    func run<Format: ImportFormat>(
        _ format: Format,
        through client: RegistryClient,
        prepare: () async throws -> Void = {}
    ) async throws {
        try checkOutputs(client)
        let nodes: Int = client.configuration.nodes.count
        let steps = await InterruptibleSteps()
        var run = self
        run.examination = try await steps.run { [run] in
            try FileExamination(path: path, as: Format.List.self, run.mapping)
        }
        for warning in run.examination?.warnings ?? [] { Terminal.complain(TextTable.printable(warning)) }
        try await run.confirm(format, nodes: nodes)
        if !isDryRun { try await prepare() }
        let sender = isDryRun ? format.preview ?? format : format
        try await steps.run { [run] in try await run.transfer(sender, nodes: nodes) }
    }

    private var progressPath: String { options.state ?? path + ".e164-progress" }

    private func checkOutputs(_ client: RegistryClient) throws {
        try client.refuse(replacingCAWith: options.rejects, option: "--rejects")
        for (option, output) in [("--rejects", options.rejects), ("--state", progressPath)] {
            guard let output, PrivateFile.would(output, replace: path) else { continue }
            throw UsageProblem("\(option) would replace \(output), which is the file to import. Choose another name.")
        }
        // Progress is deleted at the end, so its file must not be anything else.
        guard let state: String = options.state else { return }
        let isRejects: Bool =
            options.rejects.map { URL(filePath: $0).standardized == URL(filePath: state).standardized } == true
        if isRejects || FileManager.default.fileExists(atPath: state) && ImportProgress.load(path: state) == nil {
            throw UsageProblem("--state would replace \(state), which is not saved progress. Choose another name.")
        }
    }

    /// The nodes' warnings, without those that reading the file has already given.
    private func warnings(in summary: ImportSummary) -> [String] {
        (summary.warnings ?? []).filter { examination?.warnings.contains($0) != true }.map(TextTable.printable)
    }

    /// Says which of the carrier's numbers in service the file lacks.
    private func absent(_ format: some ImportFormat) async throws -> String? {
        guard let comparison = examination?.comparison else { return nil }
        return try await (format as? NumberImport)?.absent(from: comparison)?.sentence()
    }

    private func settings(nodes: Int) -> ImportOptions {
        var settings = ImportOptions()
        settings.chunkSize = options.chunk
        settings.concurrency = options.concurrency ?? 2 * nodes
        settings.mapping = mapping
        settings.examination = examination
        return settings
    }

    /// Shows what the import would overwrite or clear, and asks whether to go on. A script is never asked.
    private func confirm<Format: ImportFormat>(_ format: Format, nodes: Int) async throws {
        guard let confirmation, confirmation.hasAudience, !isDryRun, let preview = format.preview else { return }
        var bar = ProgressBar(noun: format.noun + " checked", isQuiet: options.quiet)
        let summary: ImportSummary
        do {
            summary = try await preview.importTable(path: path, options: settings(nodes: nodes)) {
                bar.show(count: $0.summary.rows, countHere: $0.summary.rows, fraction: $0.fraction)
            }.summary
            bar.end()
        } catch let error as ImportInterruption {
            bar.end()
            throw error.cause
        }
        if let line = try await absent(format) { Terminal.say(line) }
        let effects =
            Self.effects(summary) + warnings(in: summary)
            + summary.rejections.map { TextTable.printable("Rejected: " + $0.text) }
        guard let overwritten = summary.overwritten else {
            return try await confirmation.review(question) { effects }
        }
        printOverwrites(summary, of: format, with: Terminal.say)
        for line in effects { Terminal.say(line) }
        let releasing = summary.released.map { ", release \(ProgressText.grouped($0)) of them" } ?? ""
        let clearing = summary.cleared.map { " and clear \(Self.values($0))" } ?? ""
        try confirmation.ask(
            question
                ?? "Overwrite \(ProgressText.grouped(overwritten)) of the existing \(format.noun)\(releasing)\(clearing)?"
        )
    }

    private func transfer<Format: ImportFormat>(_ format: Format, nodes: Int) async throws {
        var settings = self.settings(nodes: nodes)
        settings.progressPath = isDryRun ? nil : progressPath
        settings.restarts = options.restart
        settings.rejectsPath = options.rejects
        var bar = ProgressBar(noun: format.noun, isQuiet: options.quiet)
        var hasBegun = false
        do {
            let report = try await format.importTable(path: path, options: settings) { status in
                if !hasBegun, status.resumedRows > 0, !options.quiet {
                    let rows = ProgressText.grouped(status.resumedRows)
                    Terminal.say("Resuming after \(rows) rows from an earlier run. Use --restart to start over.")
                }
                hasBegun = true
                bar.show(
                    count: status.summary.rows,
                    countHere: status.summary.rows - status.resumedRows,
                    fraction: status.fraction
                )
            }
            bar.end()
            let elapsed = bar.elapsed
            try finish(
                report,
                of: format,
                absent: isDryRun && !options.quiet ? await absent(format) : nil,
                elapsed: elapsed
            )
        } catch let error as ImportInterruption {
            bar.end()
            for warning in warnings(in: error.summary) { Terminal.complain(warning) }
            print(error.summary, of: format)
            explainUndo(of: error.summary, id: error.id)
            guard !Task.isCancelled else {
                Terminal.say(
                    "Stopped." + (isDryRun ? "" : " Run the same command to resume, or add --restart to start over.")
                )
                throw ExitCode(Interruption.status)
            }
            Terminal.complain("\(error.cause)")
            let condition = ExitStatus(error) == .notAllowed ? ", with a login or API key that allows it" : ""
            Terminal.say("The import stopped. Run the same command again to resume\(condition).")
            throw ExitStatus(error).code
        }
    }

    private func finish(_ report: ImportReport, of format: some ImportFormat, absent: String?, elapsed: Duration) throws
    {
        for warning in warnings(in: report.summary) { Terminal.complain(warning) }
        let hasLosses =
            report.summary.rejected > 0 || report.summary.released != nil || report.summary.routes?.lost ?? 0 > 0
        if !options.quiet || report.end != .complete || hasLosses {
            print(report.summary, of: format)
            if let absent { Terminal.say(absent) }
            explainUndo(of: report.summary, id: report.id)
            if report.summary.rows == 0 { Terminal.say("The file has no rows after the header.") }
            if report.lacksStatus { Terminal.say("The file has no status column, so every number counts as assigned.") }
            if !report.unusedColumns.isEmpty {
                Terminal.say("Ignored columns: \(report.unusedColumns.joined(separator: ", ")).")
            }
            let namesCustomers =
                report.unusedColumns.contains(where: CustomerColumns.isName)
                || report.summary.remedies?.contains(.addCustomers) == true
            if format is NumberImport, !mapping.addsCustomers, namesCustomers {
                Terminal.say("To add the file's customers too, pass --add-customers.")
            }
            let rows = report.summary.rows - report.resumedRows
            let rate = Int(Double(rows) / max(elapsed.seconds, 0.001))
            let note = report.resumedRows > 0 ? " (\(ProgressText.grouped(rows)) rows in this run)" : ""
            Terminal.say("Took \(elapsed.plainText), \(ProgressText.grouped(rate)) rows/s\(note).")
        }
        switch report.end {
        case .complete where report.summary.rejected == 0: return
        case .complete: break
        case .truncated:
            Terminal.complain("\(path) is truncated: it ends in the middle of a row. The complete rows were imported.")
        case .damaged:
            Terminal.complain(
                "\(path) is damaged: the rest of its compressed data can't be read. The readable rows were imported."
            )
        }
        throw ExitStatus.refused.code
    }
}
