/// A rectangle of cells that shows the value of its first cell. Rows are counted from 1, and columns from 0.
struct MergedRange {
    let rows: ClosedRange<Int>
    let columns: ClosedRange<Int>
}

/// Gives a value that is merged down over several rows to each of them. A value that is merged across stays in its
/// first column, because each column is another field.
struct MergedCells {
    private var waiting: ArraySlice<MergedRange>
    private var open: [Int: (text: String, lastRow: Int)] = [:]

    init(_ ranges: [MergedRange]) {
        waiting = ranges.filter { $0.rows.count > 1 }.sorted { $0.rows.lowerBound < $1.rows.lowerBound }[...]
    }

    var isEmpty: Bool { waiting.isEmpty && open.isEmpty }

    /// Fills in a row, which must follow the previous one. Returns whether a merged cell covers a different value.
    mutating func fill(_ cells: inout [String], row: Int) -> Bool {
        var coversValue = false
        open = open.filter { $0.value.lastRow >= row }
        for (column, merged) in open {
            cells += repeatElement("", count: max(column + 1 - cells.count, 0))
            if !cells[column].isEmpty, cells[column] != merged.text { coversValue = true }
            cells[column] = merged.text
        }
        while let range = waiting.first, range.rows.lowerBound <= row {
            waiting.removeFirst()
            let column = range.columns.lowerBound
            if range.rows.lowerBound == row, column < cells.count {
                open[column] = (cells[column], range.rows.upperBound)
            }
        }
        return coversValue
    }
}
