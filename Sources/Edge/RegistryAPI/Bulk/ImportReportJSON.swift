import Formats
import HTTPTypes
import Numbering
import NumberingLists
import Registry
import RegistryContract
import RegistryHTTP

extension Model<API.Import> {
    init(_ job: JobSummary, _ outcome: ImportOutcome?) {
        self.init {
            ($0.id, $0.kind, $0.name, $0.state) = (job.id.text, job.importKind, job.file, job.importState)
            ($0.isDryRun, $0.node) = (job.isDryRun, job.node.map(Int.init))
            ($0.total, $0.position, $0.changed, $0.rejected) = (job.total, job.position, job.done, job.rejected)
            ($0.actor, $0.createdAt, $0.updatedAt) = (job.actor, job.createdAt, job.updatedAt)
            $0.problem = outcome?.failure.map { problem in
                let failure = Model<API.ImportFailure> {
                    ($0.status, $0.code, $0.detail) = (problem.code.status.code, problem.code.rawValue, problem.detail)
                    ($0.remedy, $0.choices) = (problem.remedy?.setting, problem.remedy?.choices)
                }
                return Model<API.ImportFailure>(unchecked: .object((failure.json.members ?? []) + problem.members))
            }
            guard job.importState?.isEnd == true, let outcome, let kind = job.importKind,
                outcome.hasReport
            else { return }
            $0.report = Model<API.ImportReport>(outcome, kind, isDryRun: job.isDryRun)
        }
    }
}

extension Model<API.ImportReport> {
    init(_ outcome: ImportOutcome, _ kind: ImportKind, isDryRun: Bool) {
        let report: ImportReport = outcome.report
        let sentences: [String?] = [outcome.portNote, outcome.absent?.sentence()]
        self.init {
            ($0.rows, $0.changed, $0.unchanged) = (outcome.rows, report.changed, report.unchanged)
            ($0.rejected, $0.noHolder) = (outcome.rejected, outcome.skipped)
            ($0.unknown, $0.unavailable) = (outcome.unknown, outcome.unavailable)
            $0.totals = .init {
                ($0.overwritten, $0.released) = (report.updated + outcome.released, outcome.released)
                ($0.newCustomers, $0.changedCustomers) = (outcome.newCustomers, outcome.changedCustomers)
            }
            $0.unusedColumns = outcome.unusedColumns
            $0.readings =
                outcome.readings.map { row in
                    .init { ($0.line, $0.written, $0.result) = (row.line, row.written, row.result) }
                }.nonEmpty
            $0.standing = kind == .migration ? report.balance.map(Self.model) : nil
            $0.overwrites = isDryRun && kind == .numbers ? report.overwrites.map(Self.model) : nil
            $0.replaced = report.replaced.map(Self.model).nonEmpty
            $0.cleared = report.cleared > 0 ? report.cleared : nil
            $0.newCustomers = report.newCustomers.map { .init($0) }.nonEmpty
            $0.changedCustomers = report.changedCustomers.map(Self.model).nonEmpty
            $0.released = report.released.nonEmpty
            $0.withoutCustomer = report.withoutCustomer > 0 ? report.withoutCustomer : nil
            $0.releasedBy = report.releasedBy?.text
            $0.alreadyDisconnected = report.aged > 0 ? report.aged : nil
            $0.absent = outcome.absent?.numbers.count
            $0.routes = report.routes.map { .init($0) }
            $0.warnings = outcome.allWarnings().nonEmpty
            $0.notes = (outcome.notes + sentences.compactMap(\.self)).nonEmpty
            $0.problems = report.problems.map(\.model)
            $0.reasons =
                outcome.reasons.map { reason in
                    .init { ($0.count, $0.examples) = (reason.count, reason.examples.map(\.failure.model)) }
                }.nonEmpty
        }
    }

    private static func model(_ line: ImportReport.BalanceLine) -> Model<API.MigratedCount> {
        .init {
            ($0.ocn, $0.state, $0.count, $0.inFile) = (line.group.ocn, line.group.state, line.standing, line.listed)
        }
    }

    private static func model(_ replaced: (record: String, changes: [TableChange])) -> Model<API.ReplacedRecord> {
        .init {
            $0.record = replaced.record
            $0.changes = replaced.changes.map { change in
                .init { ($0.field, $0.old, $0.new) = (change.field, change.old, change.new) }
            }
        }
    }

    private static func model(_ overwrite: ImportOverwrite) -> Model<API.ImportOverwrite> {
        .init {
            $0.line = overwrite.line
            $0.number = overwrite.number
            $0.changes = overwrite.changes.map { change in
                .init {
                    ($0.field, $0.old, $0.new) = (change.field, change.old, change.new)
                    ($0.oldName, $0.newName) = (overwrite.labels[change.old ?? ""], overwrite.labels[change.new ?? ""])
                }
            }
        }
    }

    private static func model(_ change: CustomerChange) -> Model<API.ChangedCustomer> {
        let sides = [change.old, change.new].map { side in
            Model<API.CustomerDescription> { ($0.name, $0.reference, $0.mail) = (side.name, side.reference, side.mail) }
        }
        return .init { ($0.old, $0.new) = (sides[0], sides[1]) }
    }
}

extension Model<API.NewCustomer> {
    init(_ customer: ListedCustomer) { self.init { ($0.name, $0.reference) = (customer.name, customer.reference) } }
}

extension Array {
    fileprivate var nonEmpty: Self? { isEmpty ? nil : self }
}
