import Formats
import Numbering
import NumberingLists
import Registry

/// Turns the rows of an inventory into what the registry takes over.
package struct InventoryParser {
    package private(set) var rows: [InventoryRow] = []
    package private(set) var problems: [ImportReport.RowFailure] = []
    /// Rows of numbers that nobody has, or another carrier than the inventory's.
    package private(set) var notHeld = 0

    /// `ocn`: the carrier of rows that name none.
    package init(_ table: ListTable<InventoryList>, ocn: OCN?, configuration: APIConfiguration) {
        for record in table.records {
            switch table.list.read(record) {
            case .entry(let entry):
                do throws(FieldError) {
                    let number = try configuration.listedNumber(entry.number)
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
