import Formats
import Numbering
import NumberingLists
import Registry

/// Turns the rows of a list of blocks into what the registry grants.
struct BlockImportParser {
    private(set) var rows: [BlockImportRow] = []
    private(set) var problems: [ImportReport.RowFailure] = []
    /// Rows of blocks that nobody holds. They say nothing to import.
    private(set) var noHolder = 0

    init(_ table: ListTable<BlockList>) {
        for record in table.records {
            switch table.list.read(record) {
            case .entry(let entry):
                rows.append(
                    BlockImportRow(
                        line: record.line,
                        prefix: entry.prefix,
                        ocn: entry.ocn,
                        companyType: entry.companyType,
                        routingNumber: entry.routingNumber,
                        rateCentre: entry.rateCentre
                    )
                )
            case .nothing: noHolder += 1
            case .malformed(let problem): problems.append(.init(line: record.line, reason: .malformed(problem)))
            case .wrong(let error): problems.append(.init(line: record.line, reason: .malformed(error.sentence)))
            }
        }
    }
}
