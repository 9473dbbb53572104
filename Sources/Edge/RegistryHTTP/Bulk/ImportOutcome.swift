import Formats
import Numbering
import NumberingLists
import Registry

/// What an import did or would do. Its counts are complete, and its lists have limits.
package struct ImportOutcome: Sendable {
    /// The rows that failed for one kind of reason.
    package struct Reason: Sendable {
        package var count: Int = 0
        /// The first rows, with their text.
        package var examples: [(failure: ImportReport.RowFailure, row: String)] = []
    }

    package static let listLimit: Int = 20_000
    private static let reasonLimit: Int = 50

    /// The sum of the parts' reports, with lines in place of positions.
    package private(set) var report = ImportReport()
    package private(set) var rows: Int = 0
    package private(set) var skipped: Int = 0
    package private(set) var rejected: Int = 0
    package private(set) var unknown: Int = 0
    package private(set) var unavailable: Int = 0
    package private(set) var released: Int = 0
    package private(set) var rejectedRows = RejectedRows()
    package internal(set) var absent: AbsentNumbers?
    package internal(set) var unusedColumns: [String] = []
    package internal(set) var readings: [ReadingExamples.Example] = []
    package internal(set) var warnings: [String] = []
    package internal(set) var notes: [String] = []
    /// The settings that were used, with a kept mapping. They are `nil` if the file could not be opened.
    package internal(set) var settings: ImportSettings?
    package internal(set) var sketch: TableSketch?
    /// The fields that the sketch's columns can be mapped to.
    package internal(set) var targets: [String] = []
    package internal(set) var failure: Problem?

    private var reasonsByKind: [String: Reason] = [:]
    /// Hashes of the customers so far. In a preview, every part that names a customer reports it.
    private var (added, changed): (Set<Int>, Set<Int>) = ([], [])
    private var ports: (count: Int, first: Timestamp, last: Timestamp) = (0, .latest, .epoch)

    package var newCustomers: Int { added.count }
    package var changedCustomers: Int { changed.count }

    /// A file that was refused as a whole has no report.
    package var hasReport: Bool { failure == nil || rows > 0 }

    /// The warnings about the file, its rows and their routes. `written` formats a number.
    package func allWarnings(_ written: (TelephoneNumber) -> String = { "\($0)" }) -> [String] {
        warnings + report.warnings + report.routeWarnings.map { $0.detail(written) }
    }

    /// The most frequent come first.
    package var reasons: [Reason] {
        reasonsByKind.values.sorted {
            ($1.count, $0.examples[0].failure.line) < ($0.count, $1.examples[0].failure.line)
        }
    }

    /// Roughly how many bytes this takes.
    var size: Int {
        let lists = [report.problems.count, report.overwrites.count, report.replaced.count, report.newCustomers.count]
        return rejectedRows.bytes.count + 400 * lists.reduce(report.changedCustomers.count, +)
            + 16 * (newCustomers + changedCustomers + (absent?.numbers.count ?? 0) + report.released.count)
    }

    mutating func start(_ header: CSVHeader, isMarked: Bool) { rejectedRows = RejectedRows(header, isMarked: isMarked) }

    /// Adds a part, whose report has positions in `records`.
    mutating func add(_ part: ImportReport, skipped: Int, of records: [CSVRecord]) {
        var part: ImportReport = part
        rows += records.count
        self.skipped += skipped + part.portDates.count
        released += part.released.count
        for date in part.portDates { ports = (ports.count + 1, min(ports.first, date), max(ports.last, date)) }
        part.portDates = []
        part.problems = part.problems.sorted { $0.line < $1.line }.map { add($0, records[$0.line]) }
        for index in part.overwrites.indices { part.overwrites[index].line = records[part.overwrites[index].line].line }
        part.newCustomers.removeAll { !added.insert($0.key.hashValue).inserted }
        part.changedCustomers.removeAll { !changed.insert($0.old.key.hashValue).inserted }
        func fit<Item>(_ list: WritableKeyPath<ImportReport, [Item]>) {
            part[keyPath: list] = Array(part[keyPath: list].prefix(Self.listLimit - report[keyPath: list].count))
        }
        _ = (fit(\.problems), fit(\.overwrites), fit(\.replaced), fit(\.released))
        _ = (fit(\.newCustomers), fit(\.changedCustomers))
        report.add(part)
    }

    private mutating func add(_ positioned: ImportReport.RowFailure, _ record: CSVRecord) -> ImportReport.RowFailure {
        var failure: ImportReport.RowFailure = positioned
        failure.line = record.line
        switch failure.reason {
        case .unknown: unknown += 1
        case .unavailable: unavailable += 1
        default: rejected += 1
        }
        rejectedRows.add(record, failure)
        let isKnown: Bool = reasonsByKind.count < Self.reasonLimit || reasonsByKind[failure.kind] != nil
        let kind: String = isKnown ? failure.kind : ""
        reasonsByKind[kind, default: Reason()].count += 1
        if let examples = reasonsByKind[kind]?.examples, examples.count < 5, examples.last?.failure.line != record.line
        {
            reasonsByKind[kind]?.examples.append((failure, rejectedRows.text(of: record)))
        }
        return failure
    }

    /// Copies the counts to a job's record, which has no values from the file.
    func count(in job: inout JobSummary) {
        (job.position, job.done, job.released) = (rows, report.changed, released)
        job.customers = newCustomers + changedCustomers
        job.rejected = rejected + unknown + unavailable
        job.reasons = report.problems.prefix(JobSummary.reasonLimit).map { "Line \($0.line): \($0.kind)" }
    }

    /// What to say about the rows that wait for a port.
    package var portNote: String? {
        guard ports.count > 0 else { return nil }
        let (first, last) = (ports.first.description.prefix(10), ports.last.description.prefix(10))
        return (ports.count == 1 ? "1 number ports" : "\(ProgressText.grouped(ports.count)) numbers port") + " in "
            + (first == last ? "on \(first)" : "from \(first) to \(last)")
            + ". Such rows are skipped, so import the file again after that."
    }
}
