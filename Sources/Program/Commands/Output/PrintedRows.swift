import Formats
import RegistryClient

/// Prints rows to standard output as a table or CSV, or prints their source data as JSON.
package struct PrintedRows: Sendable {
    let columns: [String]
    let rows: [[String]]
    /// Whether to print a header row.
    let withHeader: Bool

    package init(columns: [String], rows: [[String]], withHeader: Bool = true) {
        self.columns = columns
        self.rows = rows
        self.withHeader = withHeader
    }

    package func write(as format: OutputFormat, json: @autoclosure () -> JSONValue) {
        switch format {
        case .json:
            StandardOutput.write(line: json().prettyText)
        case .csv:
            var writer = CSVWriter()
            if withHeader { writer.write(columns) }
            for row in rows { writer.write(row) }
            StandardOutput.write(writer.bytes)
        case .table:
            var table = TextTable(columns)
            for row in rows { table.add(row) }
            for line in table.lines(withHeader: withHeader) { StandardOutput.write(line: line) }
        }
    }
}
