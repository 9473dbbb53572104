import Commands
import Formats
import Foundation
import RegistryClient

/// A table of measurements, in whichever format was asked for; the first column is a text, and so is what is no figure.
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

    /// A quantile of times in ascending order, in milliseconds as they are printed; 0 of none.
    static func quantile(_ part: Double, of times: [Duration]) -> String {
        String(format: "%.3f", times.quantile(part) / .milliseconds(1))
    }
}

extension [Duration] {
    /// Of times in ascending order; zero of none.
    func quantile(_ part: Double) -> Duration {
        isEmpty ? .zero : self[Swift.min(count - 1, Int(Double(count) * part))]
    }
}
