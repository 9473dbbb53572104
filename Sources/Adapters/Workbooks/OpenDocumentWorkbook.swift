import Compression
import Formats

/// An .ods workbook, which keeps all its sheets in one file. Source: OASIS OpenDocument 1.3, part 3, section 9.
struct OpenDocumentWorkbook<Source: ByteSource>: Workbook {
    let sheets: [Sheet]

    private let parts: WorkbookParts<Source>
    private let styles: OpenDocumentStyles
    private let beginnings: [[UInt8]]

    var budget: WorkbookBudget { parts.budget }

    init(_ parts: WorkbookParts<Source>) throws {
        self.parts = parts
        try parts.elements(of: "META-INF/manifest.xml") { name, _ in
            guard name != "encryption-data" else { throw WorkbookProblem.encrypted }
        }
        styles = OpenDocumentStyles(parts.budget)
        try parts.read("styles.xml", into: styles)
        var samples: [SheetRows] = []
        let content = OpenDocumentContent(parts.budget, styles, rowsUpTo: Sheet.beginningLength) { _ in
            samples.append(SheetRows(parts.budget))
            return samples.last
        }
        try parts.read("content.xml", into: content)
        guard content.isSpreadsheet else { throw WorkbookProblem.unsupported("a document but not a workbook") }
        sheets = content.sheets
        beginnings = samples.map { Array($0.take().prefix(Sheet.beginningLength)) }
    }

    func beginning(of index: Int) -> [UInt8] { beginnings[index] }

    func open(_ index: Int, into rows: SheetRows) throws -> SheetStream {
        let content = OpenDocumentContent(budget, styles) { $0 == index ? rows : nil }
        return SheetStream(rows, from: try parts.open("content.xml", into: content))
    }
}

/// Reads the sheets in an .ods workbook's `content.xml`.
private final class OpenDocumentContent: XMLDelegate {
    private(set) var sheets: [Sheet] = []
    private(set) var isSpreadsheet = false

    private let budget: WorkbookBudget
    private let sampleSize: Int?
    /// Returns where the rows of a sheet go, or `nil` to skip the sheet.
    private let destination: (Int) -> SheetRows?
    private var rows: SheetRows?
    private let styles: OpenDocumentStyles
    /// Whether the default style of each column, and that of the row, is struck through.
    private var struckColumns: [Bool] = []
    private var isRowStruck: Bool?
    private var isCellStruck = false
    /// The nesting depth inside a collapsed group of rows or columns.
    private var collapsedDepth = 0
    /// The nesting depth inside a comment or drawing, whose text is not part of the cell.
    private var ignoredDepth = 0
    private var (rowRepeats, cellRepeats) = (1, 1)
    private var type: String?
    private var stored: String?
    private var hasFormula = false
    private var shown: [UInt8] = []
    private var paragraphs = 0
    private var isInParagraph = false
    /// The size of all runs of spaces and all full samples. A few bytes of markup can ask for megabytes of either.
    private var expandedSize = 0

    /// With `sampleSize`, the rest of a sheet is skipped once its rows reach that size, and no row is repeated.
    init(
        _ budget: WorkbookBudget,
        _ styles: OpenDocumentStyles,
        rowsUpTo sampleSize: Int? = nil,
        destination: @escaping (Int) -> SheetRows?
    ) {
        self.budget = budget
        self.styles = styles
        self.sampleSize = sampleSize
        self.destination = destination
    }

    func start(_ name: String, _ attributes: XMLAttributes) throws {
        guard ignoredDepth == 0 else { return ignoredDepth += 1 }
        if sheets.isEmpty { try styles.start(name, attributes) }
        if let rows { try readAppearance(name, attributes, into: rows) }
        switch name {
        case "spreadsheet": isSpreadsheet = true
        case "annotation", "frame", "custom-shape", "shapes", "tracked-changes", "dde-links": ignoredDepth = 1
        case "table":
            guard sheets.count < Sheet.countLimit else { throw WorkbookProblem.tooManySheets(limit: Sheet.countLimit) }
            rows = destination(sheets.count)
            (struckColumns, collapsedDepth) = ([], 0)
            sheets.append(Sheet(name: attributes["name"], isHidden: styles.hides(attributes["style-name"])))
        case _ where rows == nil: break
        case "table-row": rowRepeats = sampleSize == nil ? attributes.count("number-rows-repeated") : 1
        case "table-cell", "covered-table-cell":
            cellRepeats = attributes.count("number-columns-repeated")
            (type, hasFormula, shown, paragraphs) = (attributes["value-type"], attributes["formula"] != nil, [], 0)
            stored = attributes[["date", "boolean", "string"].contains(type) ? "\(type ?? "")-value" : "value"]
        case "p", "h":
            if paragraphs > 0 { try shown.appendToCell([0x0A]) }
            paragraphs += 1
            isInParagraph = true
        case "s":
            let spaces = attributes.count("c")
            try expand(by: spaces)
            try shown.appendToCell(repeatElement(0x20, count: spaces))
        case "tab": try shown.appendToCell([0x09])
        case "line-break": try shown.appendToCell([0x0A])
        default: break
        }
    }

    /// Notes what is hidden, merged or struck through.
    private func readAppearance(_ name: String, _ attributes: XMLAttributes, into rows: SheetRows) throws {
        var isHidden: Bool { collapsedDepth > 0 || (attributes["visibility"] ?? "visible") != "visible" }
        var strikesCells: Bool? { styles.strikes(attributes["default-cell-style-name"]) }
        switch name {
        case "table-cell":
            let (height, width) = (attributes.count("number-rows-spanned"), attributes.count("number-columns-spanned"))
            if height > 1 || width > 1 {
                try rows.merge(
                    MergedRange(rows: rows.row...rows.row + height - 1, columns: rows.column...rows.column + width - 1)
                )
            }
            guard styles.hasStruck else { break }
            isCellStruck =
                styles.strikes(attributes["style-name"]) ?? isRowStruck ?? struckColumns.dropFirst(rows.column).first
                ?? false
        case "p", "span": if styles.strikes(attributes["style-name"]) == true { isCellStruck = true }
        case "table-row": (rows.isRowHidden, isRowStruck) = (isHidden, strikesCells)
        case "table-column":
            let first = struckColumns.count
            let count = min(attributes.count("number-columns-repeated"), TableReader.maximumColumns - first)
            struckColumns += repeatElement(strikesCells ?? false, count: count)
            if isHidden { rows.hide(columns: first..<first + count) }
        case "table-row-group", "table-column-group":
            if collapsedDepth > 0 || attributes["display"] == "false" { collapsedDepth += 1 }
        default: break
        }
    }

    func end(_ name: String) throws {
        guard ignoredDepth == 0 else { return ignoredDepth -= 1 }
        if sheets.isEmpty { styles.end(name) }
        switch name {
        case "p", "h": isInParagraph = false
        case "table-cell", "covered-table-cell":
            try rows?.add(cell(), times: cellRepeats, isStruck: isCellStruck)
            (stored, shown, isCellStruck) = (nil, [], false)
        case "table-row":
            try rows?.endRow(times: rowRepeats)
            if let sampleSize, let size = rows?.bufferedSize, size >= sampleSize {
                try expand(by: size)
                try budget.keep(size)
                rows = nil
            }
        case "table-row-group", "table-column-group": collapsedDepth = max(collapsedDepth - 1, 0)
        case "table": rows = nil
        default: break
        }
    }

    func text(_ bytes: UnsafeRawBufferPointer) throws {
        if isInParagraph, ignoredDepth == 0 { try shown.appendToCell(bytes) }
    }

    private func expand(by size: Int) throws {
        expandedSize += size
        try budget.checkText(expandedSize)
    }

    private func cell() -> String {
        let shown = String(decoding: shown, as: UTF8.self)
        guard let stored, !stored.isEmpty else {
            return hasFormula && type == nil && paragraphs == 0 ? SheetRows.uncalculated : shown
        }
        switch type {
        case "date": return CellFormat.text(isoDate: stored)
        case "boolean": return stored
        case "string": return shown.isEmpty ? stored : shown
        case "percentage": return CellFormat.plain.text(stored)
        default: return ShownNumber.text(shown, of: CellFormat.plain.text(stored))
        }
    }
}

extension XMLAttributes {
    /// How often something repeats, or how many cells it spans.
    fileprivate func count(_ name: String) -> Int { min(max(self[name].flatMap { Int($0) } ?? 1, 1), 1 << 24) }
}
