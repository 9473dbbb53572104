import ArgumentParser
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

    /// Help text about resuming and exit status, shared by all import commands.
    static let discussion = """
        Requests are spread across all nodes, so a node failure only slows the import down. Progress is saved next to \
        the imported file, so you can resume an interrupted import by running the same command again. Importing the \
        same file a second time makes no further changes.

        The exit status is 0 if every row was processed, even if some were rejected. The exit status is 1 if no row \
        was accepted, or if the file is truncated or damaged. The complete rows of a truncated or damaged file are \
        still imported. The exit status is 69 if no node is available.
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
        fields can be separated by commas, semicolons, tabs or pipes, and the encoding can be UTF-8, UTF-16 or \
        Windows-1252. A title above the header row is ignored.
        """

    /// Runs the import. `prepare` writes what the rows depend on, once the user has confirmed.
    func run<Format: ImportFormat>(_ format: Format, nodes: Int, prepare: () async throws -> Void = {}) async throws {
        try await confirm(format, nodes: nodes)
        if !isDryRun { try await prepare() }
        let sender = isDryRun ? format.preview ?? format : format
        let work = Task { try await transfer(sender, nodes: nodes) }
        let interruption = Interruption(notice: "stopping; interrupt again to stop immediately") { work.cancel() }
        defer { withExtendedLifetime(interruption) {} }
        try await work.value
    }

    private func settings(nodes: Int) -> ImportOptions {
        var settings = ImportOptions()
        settings.chunkSize = options.chunk
        settings.concurrency = options.concurrency ?? 2 * nodes
        settings.mapping = mapping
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
            // A node of an earlier release refuses the dry run as an invalid request.
            guard let status = (error.cause as? ClientError)?.problem?.status, status == 400 || status == 422 else {
                throw error.cause
            }
            return try confirmation.ask("The changes can't be previewed: \(error.cause)\nImport without a preview?")
        }
        guard let overwritten = summary.overwritten else {
            return try await confirmation.review(question) {
                Self.newCustomers(summary) + (summary.routes?.sentences ?? [])
            }
        }
        printOverwrites(summary, of: format, with: Terminal.say)
        for line in Self.newCustomers(summary) + (summary.routes?.sentences ?? []) { Terminal.say(line) }
        let clearing = summary.cleared.map { " and clear \(Self.values($0))" } ?? ""
        try confirmation.ask(
            question ?? "Overwrite \(ProgressText.grouped(overwritten)) of the existing \(format.noun)\(clearing)?"
        )
    }

    private static func newCustomers(_ summary: ImportSummary) -> [String] {
        guard let count = summary.customerCount, let first = summary.customers else { return [] }
        let names = first.map(\.label).joined(separator: ", ") + (count > first.count ? ", ..." : "")
        return [TextTable.printable("\(ProgressText.grouped(count)) new customer\(count == 1 ? "" : "s"): \(names)")]
    }

    private static func values(_ count: Int) -> String {
        ProgressText.grouped(count) + (count == 1 ? " value" : " values")
    }

    private func transfer<Format: ImportFormat>(_ format: Format, nodes: Int) async throws {
        var settings = self.settings(nodes: nodes)
        settings.progressPath = isDryRun ? nil : options.state ?? path + ".e164-progress"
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
            try finish(report, of: format, elapsed: bar.elapsed)
        } catch let error as ImportInterruption {
            bar.end()
            print(error.summary, of: format)
            guard !Task.isCancelled else {
                Terminal.say(
                    "Stopped." + (isDryRun ? "" : " Run the same command to resume, or add --restart to start over.")
                )
                throw ExitCode(Interruption.status)
            }
            Terminal.complain("\(error.cause)")
            Terminal.say("The import stopped. Run the same command again to resume.")
            throw ExitStatus(error).code
        }
    }

    private func finish(_ report: ImportReport, of format: some ImportFormat, elapsed: Duration) throws {
        for warning in report.warnings { Terminal.complain(warning) }
        if !options.quiet || report.end != .complete || report.summary.isFutile || report.summary.routes?.lost ?? 0 > 0
        {
            print(report.summary, of: format)
            if report.summary.rows == 0 { Terminal.say("The file has no rows after the header.") }
            if report.lacksStatus { Terminal.say("The file has no status column, so every number counts as assigned.") }
            if !report.unusedColumns.isEmpty {
                Terminal.say("Ignored columns: \(report.unusedColumns.joined(separator: ", ")).")
            }
            let namesCustomers =
                report.unusedColumns.contains(where: CustomerColumns.isName)
                || report.summary.rejections.contains { $0.kind.hasSuffix("add the customer first") }
            if format is NumberImport, !mapping.addsCustomers, namesCustomers {
                Terminal.say("To add the file's customers too, pass --add-customers.")
            }
            if mapping.addsCustomers, report.summary.customers == nil, report.summary.written > 0,
                !report.unusedColumns.isEmpty
            {
                Terminal.say(
                    "No customer is new. If an ignored column has their names, pass --column HEADING=customer_name."
                )
            }
            if let encoding = report.guessedEncoding {
                Terminal.say(
                    """
                    The file is not UTF-8 and was read as \(encoding.rawValue). Check that accented names \
                    imported correctly.
                    """
                )
            }
            let rows = report.summary.rows - report.resumedRows
            let rate = Int(Double(rows) / max(elapsed.seconds, 0.001))
            let note = report.resumedRows > 0 ? " (\(ProgressText.grouped(rows)) rows in this run)" : ""
            Terminal.say("Took \(elapsed.plainText), \(ProgressText.grouped(rate)) rows/s\(note).")
        }
        switch report.end {
        case .complete where report.summary.isFutile: Terminal.complain("No rows were imported from \(path).")
        case .complete: return
        case .truncated:
            Terminal.complain("\(path) is truncated: it ends in the middle of a row. The complete rows were imported.")
        case .damaged:
            Terminal.complain(
                "\(path) is damaged: the rest of its compressed data can't be read. The readable rows were imported."
            )
        }
        throw ExitStatus.refused.code
    }

    private func print(_ summary: ImportSummary, of format: some ImportFormat) {
        let (nothing, overwritten) = (format.nothing, summary.overwritten ?? 0)
        var written = [(isDryRun ? "would be written" : "written", summary.written), ("unchanged", summary.unchanged)]
        if isDryRun, format is NumberImport {
            written[0...0] = [("would be new", summary.written - overwritten), ("would be overwritten", overwritten)]
        } else if isDryRun, format is BlockImport || format is CountryBlockImport {
            written = [("new or unchanged", summary.written - overwritten), ("would be overwritten", overwritten)]
        }
        var table = TextTable(["what", "rows"])
        let others = [("rejected", summary.rejected), (nothing, summary.nothing)]
        for (what, count) in [("rows", summary.rows)] + written + others where what != nothing || count > 0 {
            table.add([what, ProgressText.grouped(count)])
        }
        if let cleared = summary.cleared {
            table.add([isDryRun ? "would be cleared" : "cleared", Self.values(cleared)])
        }
        for line in table.lines(withHeader: false) + Self.newCustomers(summary) + (summary.routes?.sentences ?? []) {
            StandardOutput.write(line: line)
        }
        for rejection in summary.rejections.sorted(by: { ($1.count, $0.code) < ($0.count, $1.code) }) {
            StandardOutput.write(line: TextTable.printable("  " + rejection.text))
        }
        printOverwrites(summary, of: format) { StandardOutput.write(line: $0) }
        if let balance = summary.balance {
            BalancePrinter(balance: balance, rejected: summary.rejected, isDryRun: isDryRun).show()
        }
        if let file = options.rejects, summary.rejected > 0 { Terminal.say("The rejected rows are in \(file).") }
    }

    private func printOverwrites(_ summary: ImportSummary, of format: some ImportFormat, with write: (String) -> Void) {
        if let overwrites = summary.overwrites {
            var table = TextTable([String(format.noun.dropLast()), "field", "old", "new"])
            for row in overwrites {
                for change in row.changes { table.add([row.key, change.field, change.old ?? "", change.new ?? ""]) }
            }
            for line in table.lines() { write(line) }
            let more = (summary.overwritten ?? 0) - overwrites.count
            if more > 0 { Terminal.say("... and \(ProgressText.grouped(more)) more \(format.noun).") }
        }
        if summary.cleared != nil, (format as? NumberImport)?.keepsBlank == false {
            Terminal.say("A blank cell clears the stored value unless you pass --keep-blank.")
        }
    }
}
