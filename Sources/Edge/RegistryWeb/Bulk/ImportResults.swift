import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract
import RegistryHTTP

/// The page of one import: its progress, or what it would do, or what it did.
struct ImportResults {
    private let summary: JobSummary
    private let job: ImportJob?
    private let outcome: ImportOutcome?
    private let request: PageRequest

    /// The most rows of a table. The downloads and the API have more.
    static let rowLimit: Int = 500

    init(_ summary: JobSummary, _ job: ImportJob?, _ request: PageRequest) {
        (self.summary, self.job, self.request) = (summary, job, request)
        outcome = summary.importState?.isEnd == true ? job?.outcome : nil
        if let name = job?.settings.query.country {
            request.country.follow(request.country.policy.plans.named(name)?.code)
        }
    }

    private var kind: ImportKind { summary.importKind ?? .numbers }
    private var state: ImportState { summary.importState ?? .done }
    var title: String { ImportForm.title(kind) }

    var display: Display {
        let settings: ImportSettings? = outcome?.settings ?? job?.settings
        var display: Display = ImportForm.display(settings, request)
        let canChange: Bool = state.isEnd && job?.hasFile == true
        let isReading: Bool = state == .reading || state == .waiting
        let own: Display = [
            "path": ImportPages.path(summary.id), "heading": title, "file": summary.file ?? "", "state": state.words,
            "actor": HistoryDisplay.name(ofActor: summary.actor),
            "started": request.site.timeDisplay(summary.createdAt),
            "isDryRun": summary.isDryRun, "isRunning": !state.isEnd, "canChange": canChange,
            "canConfirm": canChange && state == .done, "total": "\(summary.total)", "position": "\(summary.position)",
            "progress": (isReading ? "" : ProgressText.grouped(summary.position) + " of ")
                + ProgressText.grouped(summary.total) + " rows",
            "isUnfinished": state.isEnd && state != .done && !summary.isDryRun
                && (state != .failed || summary.position > 0),
            "undo": summary.isUndoable ? BulkPages.undoPath(summary.id) : "",
            "asksEncoding": outcome?.failure?.remedy?.setting == .encoding || settings?.encoding != nil,
            "encoding": settings?.encoding ?? "", "hasSheets": outcome?.failure?.remedy?.setting == .sheet,
            "sheets": (outcome?.failure?.remedy?.choices ?? []).map { ["name": $0] as Display },
        ]
        display.merge(own) { $1 }
        guard state.isEnd else { return display }
        if let outcome, let sketch = outcome.sketch, let settings, canChange {
            display["mapping"] = MappingDisplay.make(sketch, targets: outcome.targets, settings.query)
        }
        if let outcome, outcome.hasReport {
            display["results"] = results(outcome)
        } else if outcome == nil {
            display["record"] =
                [
                    "counts": JobPages.result(summary),
                    "rejected": summary.rejected == 0 ? "" : ProgressText.grouped(summary.rejected),
                    "reasons": summary.reasons.map { ["text": $0] as Display },
                    "node": summary.node.map { "node \($0)" } ?? "its node",
                ] as Display
        }
        return display
    }

    /// Why the job failed, in terms of the menus below.
    var failure: Explanation? {
        guard let problem = outcome?.failure else { return nil }
        var explanation = Explanation(problem)
        switch problem.remedy?.setting {
        case .columns, .statuses:
            if problem.fieldError == nil || problem.fieldError == NumberColumnList.noColumn {
                let menu: String = "Choose “Number or range” for that column below, then update the preview."
                guard kind.isPrivate else { break }
                explanation.say(
                    "Which column has the numbers?",
                    outcome?.sketch == nil ? "Start the table with a header row, such as number,cnam,type." : menu
                )
            } else if outcome?.sketch?.columns.contains(where: { $0.doubt != nil }) == true {
                explanation.say(
                    "Check the columns below.",
                    "The marked columns could change what is imported. Choose what each one is, or ignore it."
                )
            } else if let error = problem.fieldError {
                // The menus call the `state` field Status.
                let rule: String = error.rule.replacing("to state, or to ignore", with: "to Status, or ignore it")
                explanation.say("Check the columns below.", "The column \(error.field) \(rule).")
            }
        case .encoding: explanation.advice = "Or choose its encoding below."
        case .country: explanation.advice = "If the list is not from North America, choose its country below."
        default:
            if problem.code == .unknownOutcome {
                explanation.say("The import stopped partway."); explanation.advice = ""
            }
        }
        return explanation
    }

    private func results(_ outcome: ImportOutcome) -> Display {
        let (report, site, rejected) = (outcome.report, request.site, summary.rejected)
        let changes: [ImportFigure] = [
            ImportFigure(
                report.changed - report.updated - outcome.released - report.aged,
                kind == .migration ? summary.isDryRun ? "would change" : "changed" : "new"
            ),
            ImportFigure(report.aged, "already disconnected"), ImportFigure(report.updated, "changed"),
            ImportFigure(outcome.released, "released"),
            ImportFigure(outcome.newCustomers, "customers", one: "customer"),
            ImportFigure(outcome.changedCustomers, "changed customers", one: "changed customer"),
            ImportFigure(report.stranded, "left without a route"), ImportFigure(rejected, "rejected"),
        ]
        let others: [ImportFigure] = [
            ImportFigure(report.unchanged, "unchanged"), ImportFigure(outcome.skipped, kind.skippedRows),
            ImportFigure(report.withoutCustomer, "without a customer"),
            ImportFigure(report.cleared, "values cleared", one: "value cleared"),
            ImportFigure(report.routes?.changed ?? 0, "with another route"),
        ]
        let balance: [Display] = report.balance.map { line in
            [
                "carrier": line.group.ocn.map(site.carrier) ?? "none", "state": line.group.state.rawValue,
                "inTable": ProgressText.grouped(line.listed), "inRegistry": ProgressText.grouped(line.standing),
                "isEven": line.listed == line.standing,
            ]
        }
        let columns: [TableSketch.Column] = outcome.sketch?.columns ?? []
        let notes: [String] = outcome.notes + [outcome.portNote].compactMap(\.self)
        let own: Display = [
            "headline": ImportFigure.sentence(changes, otherwise: "No changes"),
            "others": ImportFigure.sentence(others),
            "warnings": outcome.allWarnings(site.configuration.national).map { ["text": $0] as Display },
            "notes": notes.map { ["text": $0] as Display },
            "reasons": outcome.reasons.map { RejectionDisplay.make($0, site) }, "hasProblems": rejected > 0,
            "isCut": outcome.rejectedRows.isCut,
            "absent": outcome.absent?.sentence(writing: site.configuration.national) ?? "",
            "guessed": columns.filter(\.isGuess).map(\.name).joined(separator: ", "),
            "suggested": columns.filter { $0.suggestion != nil }.map(\.name).joined(separator: ", "),
            "unused": outcome.unusedColumns.joined(separator: ", "), "balance": balance, "hasBalance": !balance.isEmpty,
            "hasNumbers": kind.isPrivate, "hasReadings": summary.isDryRun && !outcome.readings.isEmpty,
            "readings": outcome.readings.map(\.display),
        ]
        return own.merging(ImportedChanges(outcome: outcome, isDryRun: summary.isDryRun, request: request).display) {
            $1
        }
    }
}

extension ReadingExamples.Example {
    /// A row of the `readings` partial.
    var display: Display { ["line": "\(line)", "written": written, "result": result] }
}

extension ImportState {
    var words: String {
        switch self {
        case .waiting: "waiting for other imports"
        case .reading: "reading the file"
        case .working: "running"
        case .canceled: "stopped"
        case .done, .failed, .interrupted: rawValue
        }
    }
}
