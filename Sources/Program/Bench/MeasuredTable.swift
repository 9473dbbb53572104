import Commands
import Formats
import Foundation
import RegistryClient

/// A table of measurements that can be printed in any output format. In JSON, the first column and all nonnumeric cells
/// are strings.
package struct MeasuredTable {
    let columns: [String]
    let rows: [[String]]

    package init(columns: [String], rows: [[String]]) {
        self.columns = columns
        self.rows = rows
    }

    package var json: JSONValue {
        let objects = rows.map { row in
            JSONValue.object(
                zip(columns, row).map { column, cell in
                    let isFigure = column != columns[0] && (try? JSONParser.parse(cell)) == .number(cell)
                    return JSONValue.Member(column, isFigure ? .number(cell) : .string(cell))
                }
            )
        }
        return .array(objects)
    }

    func write(as format: OutputFormat) {
        PrintedRows(columns: columns, rows: rows).write(as: format, json: json)
    }

    /// Formats a quantile of sorted times in milliseconds. An empty list gives 0.
    static func quantile(_ part: Double, of times: [Duration]) -> String {
        String(format: "%.3f", times.quantile(part) / .milliseconds(1))
    }
}

extension [Duration] {
    /// Returns a quantile of times sorted in ascending order, or zero if there are none.
    func quantile(_ part: Double) -> Duration {
        isEmpty ? .zero : self[Swift.min(count - 1, Int(Double(count) * part))]
    }
}
