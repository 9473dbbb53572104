import Compression
import Formats

/// A spreadsheet file whose sheets can be read as CSV.
protocol Workbook {
    var sheets: [Sheet] { get }
    var budget: WorkbookBudget { get }

    /// Returns the first rows of the sheet at `index` in `sheets`.
    func beginning(of index: Int) throws -> [UInt8]
    func open(_ index: Int, into rows: SheetRows) throws -> SheetStream
}

struct Sheet {
    static let countLimit = 200
    /// How much of a sheet is examined to find out whether it holds a list, in bytes of CSV.
    static let beginningLength = 8_192

    let name: String
    let isHidden: Bool

    init(name: String?, isHidden: Bool) {
        self.name = String(String.UnicodeScalarView((name ?? "").unicodeScalars.prefix(100)))
        self.isHidden = isHidden
    }
}

/// The rows of a sheet as CSV, converted as they are read.
struct SheetStream {
    let rows: SheetRows
    private let advance: () throws -> Bool

    init<Source>(_ rows: SheetRows, from part: WorkbookParts<Source>.Part) {
        self.rows = rows
        advance = part.advance
    }

    /// Returns the next complete rows, or `nil` at the end.
    func read() throws -> [UInt8]? {
        guard !Reading.isAbandoned else { throw CancellationError() }
        var hasMore = true
        while rows.bufferedSize == 0, hasMore { hasMore = try advance() }
        return rows.bufferedSize == 0 ? nil : rows.take()
    }
}

extension Workbook {
    /// Finds the sheet with the given name. Without a name, finds the only visible sheet that holds a list, so that
    /// cover pages and instructions are skipped but no list is ever left out silently.
    func sheet(named name: String?, isList: ([UInt8]) -> Bool) throws -> Int {
        if let name {
            let index = sheets.firstIndex { $0.name == name }
            guard let index = index ?? sheets.firstIndex(where: { $0.name.lowercased() == name.lowercased() }) else {
                throw WorkbookProblem.noSuchSheet(name, sheets: sheets.map(\.name))
            }
            return index
        }
        guard !sheets.isEmpty else { throw WorkbookProblem.damaged }
        let visible = sheets.indices.filter { !sheets[$0].isHidden }
        guard visible.count > 1 else { return visible.first ?? 0 }
        let filled = try visible.map { (index: $0, text: try beginning(of: $0)) }.filter { !$0.text.isEmpty }
        let lists = filled.filter { isList($0.text) }
        let candidates = (lists.isEmpty ? filled : lists).map(\.index)
        guard candidates.count <= 1 else { throw WorkbookProblem.severalSheets(candidates.map { sheets[$0].name }) }
        return candidates.first ?? visible[0]
    }

    /// Reads the whole sheet in advance, because every row is padded to the widest one, and an .xlsx sheet lists its merged
    /// cells last. A sheet that is corrupt or exceeds a limit is therefore refused before any of its rows is used.
    func open(_ index: Int, knows: (String) -> Bool) throws -> (stream: SheetStream, marks: SheetMarks) {
        func read(_ rows: SheetRows) throws -> SheetRows {
            _ = try open(index, into: rows).read()
            budget.renew()
            return rows
        }
        let first = try read(SheetRows(budget, pass: .survey))
        let shape = SheetRows.Shape(
            width: first.shape.width,
            merged: MergedCells(first.merges),
            header: first.header.joined(by: first.merges, knows: knows)
        )
        // Values that are merged down make the table larger.
        let checked = shape.merged.isEmpty ? first : try read(SheetRows(budget, shape, pass: .check))
        return (try open(index, into: SheetRows(budget, shape)), checked.marks)
    }
}
