/// Builds the same sheet as .xlsx and .ods from lines of cells between commas.
///
/// The cell `^` is merged with the one above, and `<` with the one to its left. A cell that starts with `~` is struck
/// through, and a line that starts with `!` is hidden.
struct DrawnSheet {
    private let rows: [[String]]
    private let hiddenRows: [Bool]
    private let hiddenColumns: [Int]

    init(_ lines: [String], hiddenColumns: [Int] = []) {
        rows = lines.map {
            $0.drop { $0 == "!" }.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        }
        hiddenRows = lines.map { $0.hasPrefix("!") }
        self.hiddenColumns = hiddenColumns
    }

    var files: [[UInt8]] { [xlsx, ods] }

    private func cell(_ row: Int, _ column: Int) -> (text: Substring, isStruck: Bool, down: Int, across: Int)? {
        let text = rows[row][column]
        guard text != "^", text != "<" else { return nil }
        let down = rows[(row + 1)...].prefix { $0[column] == "^" }.count
        return (
            text.drop { $0 == "~" }, text.hasPrefix("~"), down, rows[row][(column + 1)...].prefix { $0 == "<" }.count
        )
    }

    private var xlsx: [UInt8] {
        let name = { (row: Int, column: Int) in "\(Unicode.Scalar(UInt8(0x41 + column)))\(row + 1)" }
        var (data, merges) = ("", "")
        for row in rows.indices {
            data += "<row hidden='\(hiddenRows[row])'>"
            for column in rows[row].indices {
                guard let cell = cell(row, column) else { continue }
                let (first, last) = (name(row, column), name(row + cell.down, column + cell.across))
                data += "<c r='\(first)' s='\(cell.isStruck ? 1 : 0)' t='str'><v>\(cell.text)</v></c>"
                if first != last { merges = "<mergeCell ref='\(first):\(last)'/>" + merges }
            }
            data += "</row>"
        }
        let columns = hiddenColumns.map { "<col min='\($0 + 1)' max='\($0 + 1)' hidden='1'/>" }.joined()
        let own = [
            "xl/0.xml": "<worksheet>\(columns)<sheetData>\(data)</sheetData>\(merges)</worksheet>",
            "xl/styles.xml": """
            <styleSheet><fonts><font><strike val='0'/></font><font><strike/></font></fonts>\
            <cellXfs><xf fontId='0'/><xf fontId='1'/></cellXfs></styleSheet>
            """,
        ]
        return Sample.zip(Sample.xlsxParts([("name='A'", "")]).map { ($0.name, own[$0.name] ?? $0.text) })
    }

    private var ods: [UInt8] {
        var xml = "<style name='true'><text-properties text-line-through-style='solid'/></style><table>"
        for column in rows[0].indices {
            xml += "<table-column visibility='\(hiddenColumns.contains(column) ? "collapse" : "visible")'/>"
        }
        for row in rows.indices {
            let cells = rows[row].indices.map { column in
                guard let cell = cell(row, column) else { return "<covered-table-cell/>" }
                let spans = "number-rows-spanned='\(cell.down + 1)' number-columns-spanned='\(cell.across + 1)'"
                return "<table-cell style-name='\(cell.isStruck)' \(spans)><p>\(cell.text)</p></table-cell>"
            }
            xml += "<table-row visibility='\(hiddenRows[row] ? "filter" : "visible")'>\(cells.joined())</table-row>"
        }
        return Sample.ods(xml + "</table>")
    }
}
