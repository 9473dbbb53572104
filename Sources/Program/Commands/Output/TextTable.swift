/// Aligned columns of text.
package struct TextTable: Sendable {
    let header: [String]
    private var rows: [[String]] = []

    package init(_ header: [String]) {
        self.header = header
    }

    package mutating func add(_ row: [String]) {
        rows.append(row.map(TextTable.printable))
    }

    var isEmpty: Bool { rows.isEmpty }

    /// Returns the lines without trailing spaces. Columns that are empty in every row are omitted.
    package func lines(withHeader: Bool = true) -> [String] {
        let columns = header.indices.filter { column in rows.contains { !$0[column].isEmpty } || rows.isEmpty }
        let all = (withHeader ? [header] : []) + rows
        let widths = columns.map { column in all.map { $0[column].count }.max() ?? 0 }
        return all.map { row in
            var line = ""
            for (column, width) in zip(columns, widths) {
                if !line.isEmpty || column != columns.first { line += "  " }
                line += row[column] + String(repeating: " ", count: width - row[column].count)
            }
            while line.last == " " { line.removeLast() }
            return line
        }
    }

    /// Escapes control characters, because values come from other users and could manipulate the terminal.
    static func printable(_ text: String) -> String {
        guard text.unicodeScalars.contains(where: { isControl($0) }) else { return text }
        var printable = ""
        for scalar in text.unicodeScalars {
            if isControl(scalar) {
                printable += "\\u{\(String(scalar.value, radix: 16))}"
            } else {
                printable.unicodeScalars.append(scalar)
            }
        }
        return printable
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.generalCategory == .control || scalar.properties.generalCategory == .format
    }
}
