import Formats
import Numbering
import NumberingLists
import Registry

/// Converts the rows of an inventory file into rows to migrate.
package struct InventoryParser {
    package private(set) var rows: [InventoryRow] = []
    package private(set) var problems: [ImportReport.RowFailure] = []
    /// The number of rows for numbers that are unassigned or belong to another carrier.
    package private(set) var notHeld = 0

    /// Parses the table. `ocn` is the default carrier for rows without one.
    package init(
        _ table: ListTable<InventoryList>,
        lines: Range<Int> = 0..<Int.max,
        ocn: OCN?,
        configuration: APIConfiguration
    ) {
        for record in table.records where lines.contains(record.line) {
            switch table.list.read(record) {
            case .entry(let entry):
                do throws(FieldError) {
                    // The NPAC has only +1 numbers, whatever the home country is.
                    let reader = entry.entry.npac == nil ? configuration : configuration.reading(in: .northAmerica)
                    let number = try reader.listedNumber(entry.number)
                    let carrier = entry.ocn ?? ocn
                    rows.append(InventoryRow(line: record.line, number: number, ocn: carrier, entry: entry.entry))
                } catch {
                    problems.append(.init(line: record.line, reason: .rejected(.field(error))))
                }
            case .nothing: notHeld += 1
            case .wrong(let error): problems.append(.init(line: record.line, reason: .rejected(.field(error))))
            case .malformed(let problem): problems.append(.init(line: record.line, reason: .malformed(problem)))
            }
        }
    }
}
