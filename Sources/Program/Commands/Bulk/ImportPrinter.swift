import Formats
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// Prints what an import did or would do.
struct ImportPrinter {
    private let report: Model<API.ImportReport>
    private let totals: Model<API.ImportTotals>
    private let kind: ImportKind
    private let isDryRun: Bool

    /// The most changed records and customers, and the most lines of a migration's balance, that are printed in full.
    private static let changeCount: Int = 100
    private static let balanceCount: Int = 40

    init?(_ job: Model<API.Import>) {
        guard let report = job.report, let totals = report.totals, let kind = job.kind else { return nil }
        (self.report, self.totals, self.kind, isDryRun) = (report, totals, kind, job.isDryRun)
    }

    private var rejected: Int { report.rejected + report.unknown + report.unavailable }
    var hasLosses: Bool { rejected + totals.released + (report.routes?.impact.lost ?? 0) > 0 }
    var hasChanges: Bool { report.changed + totals.newCustomers + totals.changedCustomers > 0 }
    var warnings: [String] { (report.warnings ?? []).map(TextTable.printable) }
    var notes: [String] {
        let readings = (isDryRun ? report.readings ?? [] : []).map { "Line \($0.line): \($0.written) is \($0.result)" }
        return ((report.notes ?? []) + readings).map(TextTable.printable)
    }

    private static func count(_ count: Int, _ noun: String) -> String {
        "\(ProgressText.grouped(count)) \(noun)\(count == 1 ? "" : "s")"
    }

    /// What to ask before the import, if it overwrites anything.
    var question: String? {
        guard totals.overwritten > 0 else { return nil }
        let releasing: String = totals.released > 0 ? ", release \(ProgressText.grouped(totals.released)) of them" : ""
        let clearing: String = report.cleared.map { " and clear \(Self.count($0, "value"))" } ?? ""
        return
            "Overwrite \(ProgressText.grouped(totals.overwritten)) of the existing \(kind.noun)\(releasing)\(clearing)?"
    }

    func print() {
        var counts: [(what: String, count: Int)] = [("rows", report.rows), ("written", report.changed)]
        if isDryRun, kind == .migration {
            counts[1].what = "would be written"
        } else if isDryRun {
            counts[1...] = [
                ("would be new", report.changed - totals.overwritten), ("would be overwritten", totals.overwritten),
            ]
        }
        counts += [("unchanged", report.unchanged), ("rejected", rejected)]
        if report.noHolder > 0 { counts.append((kind.skippedRows, report.noHolder)) }
        var table = TextTable(["what", "rows"])
        for (what, count) in counts { table.add([what, ProgressText.grouped(count)]) }
        let would: String = isDryRun ? "would be " : ""
        if let cleared = report.cleared { table.add([would + "cleared", Self.count(cleared, "value")]) }
        if totals.released > 0 { table.add([would + "released", ProgressText.grouped(totals.released)]) }
        for line in table.lines(withHeader: false) + effects + reasons.map({ "  " + $0 }) + overwrites {
            StandardOutput.write(line: line)
        }
        printBalance()
        for line in notes { Terminal.say(line) }
        if let id = report.releasedBy {
            Terminal.say("To undo only the releases, run: e164 order place reclaim --released-by \(id)")
        }
        if report.rows == 0 { Terminal.say("The file has no rows after the header.") }
        if !report.unusedColumns.isEmpty {
            Terminal.say("Ignored columns: \(report.unusedColumns.joined(separator: ", ")).")
        }
    }

    /// What the rows do to customers and calls.
    var effects: [String] {
        var lines: [String] = []
        if let first = report.newCustomers?.prefix(10) {
            let names = first.map { ListedCustomer(name: $0.name, reference: $0.reference).label }
            let more: [String] = totals.newCustomers > first.count ? ["..."] : []
            lines = [
                TextTable.printable(
                    Self.count(totals.newCustomers, "new customer") + ": " + (names + more).joined(separator: ", ")
                )
            ]
        }
        if let first = report.changedCustomers?.prefix(Self.changeCount) {
            var table = TextTable(["customer", "field", "change"])
            for model in first {
                let sides = [model.old, model.new].map {
                    ListedCustomer(name: $0.name, reference: $0.reference, mail: $0.mail)
                }
                for field in CustomerChange(old: sides[0], new: sides[1]).fields {
                    table.add([sides[0].label, field.label, "\(field.old ?? "nothing") -> \(field.new ?? "nothing")"])
                }
            }
            lines.append(Self.count(totals.changedCustomers, "changed customer") + ":")
            lines += (table.lines(withHeader: false) + (totals.changedCustomers > first.count ? ["..."] : [])).map {
                "  " + $0
            }
        }
        if let count = report.alreadyDisconnected {
            lines.append(
                "\(ProgressText.grouped(count)) of the new numbers \(count == 1 ? "is" : "are") already disconnected, and will age."
            )
        }
        if let count = report.withoutCustomer {
            lines.append(
                "\(ProgressText.grouped(count)) of the file's numbers in service \(count == 1 ? "has" : "have") no customer."
            )
        }
        // A released number is meant to lose its calls.
        var routes: RouteImpact = report.routes?.impact ?? RouteImpact()
        routes.lost = max(routes.lost - totals.released, 0)
        return lines + routes.sentences
    }

    /// Each kind of rejection with its count and its first lines.
    var reasons: [String] {
        (report.reasons ?? []).compactMap { reason in
            guard case let rows = reason.examples, let first = rows.first else { return nil }
            let places: String =
                "line " + rows.map { "\($0.line)" }.joined(separator: ", ") + (reason.count > rows.count ? ", ..." : "")
            let start: String = "\(ProgressText.grouped(reason.count)) x \(first.code)"
            return TextTable.printable(
                rows.allSatisfy { $0.sentence == first.sentence }
                    ? "\(start): \(first.sentence) (\(places))"
                    : "\(start) (\(places)), for example on line \(first.line): \(first.sentence)"
            )
        }
    }

    private var changes: [(record: String, changes: [Model<API.OverwrittenField>])] {
        (report.overwrites ?? []).prefix(Self.changeCount).map { ($0.number.description, $0.changes) }
            + (report.replaced ?? []).prefix(Self.changeCount).map { ($0.record, $0.changes) }
    }

    /// A table of the old and new values in a preview.
    var overwrites: [String] {
        guard case let records = changes, !records.isEmpty else { return [] }
        var table = TextTable([String(kind.noun.dropLast()), "field", "old", "new"])
        for (record, changes) in records {
            for change in changes {
                table.add([
                    record, change.field, change.oldName ?? change.old ?? "", change.newName ?? change.new ?? "",
                ])
            }
        }
        let more: Int = totals.overwritten - records.count
        return table.lines() + (more > 0 ? ["... and \(ProgressText.grouped(more)) more \(kind.noun)."] : [])
    }

    /// Compares a migration's file with the registry. Of a long table, only the lines that differ are printed.
    private func printBalance() {
        guard let lines = report.standing, !lines.isEmpty else { return }
        var table = TextTable(["carrier", "state", "file", "registry", "difference"])
        func add(_ carrier: String, _ state: String, _ listed: Int, _ standing: Int) {
            let difference: String = (standing > listed ? "+" : "") + ProgressText.grouped(standing - listed)
            table.add(
                [carrier, state] + [listed, standing].map(ProgressText.grouped) + [listed == standing ? "" : difference]
            )
        }
        let (isLong, uneven) = (lines.count > Self.balanceCount, lines.filter { $0.inFile != $0.count })
        for line in isLong ? uneven : lines {
            add(line[text: \.ocn] ?? "none", line[text: \.state] ?? "", line.inFile ?? 0, line.count)
        }
        if isLong { add("all", "", lines.compactMap(\.inFile).reduce(0, +), lines.map(\.count).reduce(0, +)) }
        for line in table.lines() { StandardOutput.write(line: line) }
        let verdict: String =
            !uneven.isEmpty
            ? "differ. See the rejected rows for the reasons."
            : rejected > 0 ? "match, except for the rejected rows." : "match."
        Terminal.say("The file and the registry \(isDryRun ? "would " : "")\(verdict)")
    }

    /// The options that the user may have wanted.
    func advice(on query: Model<API.ImportQuery>, rejects: String?, absent: String?) -> [String] {
        let remedies: [RowRemedy] = (report.reasons ?? []).flatMap(\.examples).compactMap(\.remedy)
        let losesAddresses: Bool =
            remedies.contains(.keepReachability)
            || changes.contains { _, changes in
                changes.contains { $0.field == NumberField.customer.name && $0.new != nil }
                    && changes.contains { $0.field == NumberField.reachability.name && $0.new == nil }
            }
        let namesCustomers: Bool =
            remedies.contains(.addCustomers) || report.unusedColumns.contains(where: CustomerColumns.isName)
        let all: [(applies: Bool, text: String)] = [
            (
                rejected > 0,
                rejects.map { "The rejected rows are in \($0)." }
                    ?? "To save each rejected row with its reason, pass --rejects FILE."
            ),
            (
                report.absent ?? 0 > 0,
                absent.map { "The numbers that the file lacks are in \($0)." }
                    ?? "To save the numbers that the file lacks, pass --absent FILE."
            ),
            (
                remedies.contains(.allocateFirst),
                "To get a number from the open pool, use `e164 order place allocate`."
            ),
            (
                losesAddresses,
                "To keep the SIP addresses of numbers that change their customer, pass --keep-reachability."
            ),
            (
                kind == .numbers && !losesAddresses && report.cleared != nil && query.blankCells != .keep,
                "A blank cell clears the stored value unless you pass --keep-blank. A change of customer clears the former one's values."
            ),
            (
                kind == .numbers && query.addCustomers != true && namesCustomers,
                "To add the file's customers too, pass --add-customers."
            ),
            (
                report.reasons?.contains { $0.examples.first?.code == "exists" } == true,
                "To overwrite the records that differ, pass --replace."
            ),
        ]
        return all.filter(\.applies).map(\.text)
    }
}
