/// The names by which a spreadsheet calls its columns and cells. Columns are counted from 0.
enum CellName {
    /// The name of a column, such as `A` or `AB`.
    static func letters(_ index: Int) -> String {
        (index < 26 ? "" : letters(index / 26 - 1)) + String(Unicode.Scalar(UInt8(0x41 + index % 26)))
    }

    /// The column of a cell such as `B2`.
    static func column(of name: String) -> Int? {
        let letters = name.utf8.prefix { $0 >= 0x41 }.prefix(3)
        return letters.isEmpty ? nil : max(letters.reduce(0) { $0 * 26 + Int($1 & 0x1F) } - 1, 0)
    }

    /// Parses a range such as `B2:B4`.
    static func range(_ name: String) -> MergedRange? {
        let ends = name.prefix(32).filter { $0 != "$" }.split(separator: ":")
        let columns = ends.compactMap { column(of: String($0)) }.sorted()
        let rows = ends.compactMap { UInt32($0.drop(while: \.isLetter)) }.map(Int.init).sorted()
        guard columns.count == 2, rows.count == 2 else { return nil }
        return MergedRange(rows: rows[0]...rows[1], columns: columns[0]...columns[1])
    }
}
