import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Migrates an inventory from another system, with its states and dates.
struct InventoryImporter: RowImporter {
    private let context: ImportContext
    /// The carrier of the rows that name none.
    private let ocn: OCN?
    /// The NPAC has only +1 numbers, whatever the home country is.
    private let readers: (own: @Sendable () -> NumberReader, npac: @Sendable () -> NumberReader)
    /// The line that counts, for each number that has several.
    private var chosen: [TelephoneNumber: Int] = [:]

    init(_ list: InventoryList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass) throws {
        (self.context, ocn) = (context, context.settings.query.ocn)
        readers = (context.configuration.readers, context.configuration.reading(in: .northAmerica).readers)
        var (listed, repeated) = (NumberBits(), NumberBits())
        try list.forEachEntry(in: pass) { entry, _ in
            if let number = try? number(of: entry), !listed.insert(number) { repeated.insert(number) }
        }
        if list.lacksStatus {
            outcome.notes.append("The file has no status column, so every number counts as assigned.")
        }
        guard !repeated.isEmpty else { return }
        var latest: [TelephoneNumber: InventoryRow] = [:]
        try list.forEachEntry(in: pass) { entry, line in
            guard let number = try? number(of: entry), repeated.contains(number) else { return }
            var row = InventoryRow(line: line, number: number, ocn: nil, entry: entry.entry)
            row.entry.changes = .none
            if latest[number].map(row.supersedes) ?? true { latest[number] = row }
        }
        chosen = latest.mapValues(\.line)
    }

    private func number(of entry: InventoryList.Entry) throws(FieldError) -> TelephoneNumber {
        try (entry.entry.npac == nil ? readers.own() : readers.npac()).listedNumber(entry.number)
    }

    func row(_ entry: InventoryList.Entry, line: Int) throws(FieldError) -> ComparedRow<InventoryRow> {
        let number: TelephoneNumber = try number(of: entry)
        if let other = chosen[number], other != line { return .reject(.duplicate(of: other)) }
        return .apply(InventoryRow(line: 0, number: number, ocn: entry.ocn ?? ocn, entry: entry.entry))
    }

    func apply(_ rows: [(line: Int, entry: InventoryRow)]) async throws(RequestFailure) -> ImportReport {
        let placed = rows.map { InventoryRow(line: $0, number: $1.number, ocn: $1.ocn, entry: $1.entry) }
        var report: ImportReport = try await context.registry.jobs.migrate(
            placed,
            from: context.settings.query.name,
            isDryRun: context.settings.isDryRun,
            context.request
        )
        let open = Set(report.problems.filter(\.isUndecided).map(\.line))
        for row in placed where !open.contains(row.line) { report.listed.add(row.group) }
        return report
    }
}
