import Algorithms
import Formats

/// Collects the cells of a sheet and writes them as CSV, with one record for each row, so that line numbers in messages
/// are the sheet's row numbers.
///
/// Empty cells and rows are only counted until a value follows them, because spreadsheets store formatting for up to a
/// million empty rows.
final class SheetRows {
    /// Why a sheet is read. Every pass checks it against the limits.
    enum Pass {
        case survey, check, write
    }

    /// What a survey of the whole sheet found.
    struct Shape {
        /// The most cells in any row so far. Rows are padded to this width.
        var width = 0
        var merged = MergedCells([])
        /// The rows that replace those of a stacked header, by their numbers.
        var header: [Int: [String]] = [:]
    }

    /// The text of a cell whose formula was never calculated. It resembles a spreadsheet's error values, such as `#N/A`.
    static let uncalculated = "#UNCALCULATED!"
    /// The most rows that a sheet has in LibreOffice, which is more than in Excel.
    private static let rowLimit = 1 << 24
    /// About how many bytes `take` returns at most.
    private static let pieceSize = 1 << 18

    /// The number of the current row, counted from 1.
    private(set) var row = 1
    /// The index of the next cell in the current row.
    var column = 0
    var isRowHidden = false
    private(set) var shape: Shape
    private(set) var marks = SheetMarks()
    private(set) var merges: [MergedRange] = []
    private(set) var header = StackedHeader()
    /// The size of the lines that have not been taken. A repeated line counts once.
    private(set) var bufferedSize = 0

    private let budget: WorkbookBudget
    private let pass: Pass
    private var isRowStruck = false
    /// Whether each column is hidden, up to the last one that is.
    private var hiddenColumns: [Bool] = []
    private var writer = CSVWriter()
    private var lines: ArraySlice<(text: [UInt8], times: Int)> = []
    private var cells: [String] = []
    private var cellsSize = 0
    private var (lastFilledRow, filledRows, textSize) = (0, 0, 0)
    /// The spaces that were trimmed from cells. They have a limit too, because many cells can share one long text.
    private var trimmedSize = 0

    init(_ budget: WorkbookBudget, _ shape: Shape = Shape(), pass: Pass = .write) {
        (self.budget, self.shape, self.pass) = (budget, shape, pass)
        writer.quotesOtherDelimiters = true
    }

    /// Hides columns. A sheet describes its columns in order.
    func hide(columns: Range<Int>) {
        let columns = columns.clamped(to: hiddenColumns.count..<TableReader.maximumColumns)
        hiddenColumns += repeatElement(false, count: columns.lowerBound - hiddenColumns.count)
        hiddenColumns += repeatElement(true, count: columns.count)
    }

    func merge(_ range: MergedRange) throws {
        guard pass == .survey, range.rows.count > 1 || range.rows.lowerBound <= StackedHeader.lastRow else { return }
        // Sorting copies the ranges.
        try budget.keep(4 * MemoryLayout<MergedRange>.stride)
        merges.append(range)
    }

    /// Skips the empty rows before `row`.
    func skip(to row: Int) { self.row = max(self.row, min(row, Int(Int32.max))) }

    func add(_ cell: String, times: Int = 1, isStruck: Bool) throws {
        defer { column += times }
        let text = Self.trimmed(cell)
        trimmedSize += cell.utf8.count - text.utf8.count
        try budget.checkText(trimmedSize)
        guard !text.isEmpty else { return }
        guard column + times <= TableReader.maximumColumns else { throw WorkbookProblem.tooManyColumns(row: row) }
        try setSize(cellsSize + text.utf8.count * times)
        isRowStruck = isRowStruck || isStruck
        cells += repeatElement("", count: max(column + times - cells.count, 0))
        for index in column..<(column + times) {
            cells[index] = text
            if index < hiddenColumns.count, hiddenColumns[index] { marks.hiddenColumns.insert(index) }
        }
    }

    private func setSize(_ size: Int) throws {
        let limit = WorkbookBudget.tokenLimit
        guard size <= limit else { throw WorkbookProblem.textTooLong(limit: limit) }
        cellsSize = size
    }

    /// Spaces around a value are invisible in a spreadsheet, and are ignored as they are in a CSV file.
    private static func trimmed(_ text: String) -> String {
        guard text.utf8.first == 0x20 || text.utf8.last == 0x20 else { return text }
        return String(decoding: text.utf8.trimming { $0 == 0x20 }, as: UTF8.self)
    }

    func endRow(times: Int = 1) throws {
        defer {
            (row, column, cellsSize, isRowStruck) = (row + times, 0, 0, false)
            cells.removeAll(keepingCapacity: true)
        }
        if !cells.isEmpty { try applyAppearance(times: times) }
        guard !cells.isEmpty else { return }
        let skipped = row - 1 - lastFilledRow
        shape.width = max(shape.width, cells.count)
        lastFilledRow = row - 1 + times
        filledRows += times
        textSize += skipped + cellsSize * times
        try budget.checkText(textSize + filledRows * shape.width)
        guard lastFilledRow <= Self.rowLimit else { throw WorkbookProblem.tooManyRows(limit: Self.rowLimit) }
        guard pass == .write else { return }
        writer.write(cells + repeatElement("", count: shape.width - cells.count))
        if skipped > 0 { try buffer([0x0A], times: skipped) }
        // Copy the line, because the writer's buffer is as large as the longest line so far.
        try buffer(writer.take().withUnsafeBytes { Array($0) }, times: times)
    }

    /// Makes a row with values read as it looks, and notes where it can't.
    private func applyAppearance(times: Int) throws {
        if isRowHidden { marks.hiddenRows.add(row, times: times) }
        if isRowStruck { marks.struckRows.add(row, times: times) }
        if pass == .survey, times == 1, header.add(cells, row: row) { try budget.keep(cellsSize + 48 * cells.count) }
        if !shape.merged.isEmpty {
            if shape.merged.fill(&cells, row: row) { marks.coveredRows.add(row, times: times) }
            try setSize(cells.reduce(0) { $0 + $1.utf8.count })
        }
        if let headings = shape.header[row] { cells = headings }
    }

    private func buffer(_ line: [UInt8], times: Int) throws {
        bufferedSize += line.count
        try budget.checkMemory(bufferedSize)
        lines.append((line, times))
    }

    /// Removes and returns the next buffered rows. The result is empty if there are none.
    func take() -> [UInt8] {
        var output: [UInt8] = []
        while output.count < Self.pieceSize, let line = lines.first {
            output += line.text
            if line.times > 1 {
                lines[lines.startIndex].times -= 1
            } else {
                bufferedSize -= lines.removeFirst().text.count
            }
        }
        if lines.isEmpty { lines = [] }
        return output
    }
}
