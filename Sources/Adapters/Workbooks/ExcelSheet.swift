/// What the cells of an .xlsx workbook refer to.
struct ExcelValues {
    var strings: [String] = []
    /// The format of each cell style.
    var formats: [CellFormat] = []
    /// The indexes of the strings and of the cell styles that are struck through.
    var (struckStrings, struckStyles) = (Set<Int>(), Set<Int>())
    var is1904 = false
    /// Whether the workbook asks to be calculated when it is opened. Libraries that write formulas without calculating
    /// them set this flag and store 0 as each result.
    var awaitsCalculation = false
}

/// Collects a string that may consist of several formatted runs. Pronunciation hints are skipped.
struct ExcelText {
    private var bytes: [UInt8] = []
    private var isInText = false
    private var isInHint = false
    /// Whether any run is struck through.
    private(set) var isStruck = false

    mutating func start(_ name: String, _ attributes: XMLAttributes) {
        isStruck = isStruck || name == "strike" && attributes.isSwitchedOn
        isInHint = isInHint || name == "rPh"
        isInText = name == "t" && !isInHint
    }

    mutating func end(_ name: String) {
        isInText = false
        if name == "rPh" { isInHint = false }
    }

    mutating func add(_ text: UnsafeRawBufferPointer) throws {
        if isInText { try bytes.appendToCell(text) }
    }

    mutating func take() -> String {
        defer { bytes.removeAll(keepingCapacity: true) }
        isStruck = false
        return CellText.unescaped(bytes)
    }
}

extension XMLAttributes {
    /// Whether a font's property, such as `<strike/>`, is on.
    var isSwitchedOn: Bool { self["val"] == nil || isTrue("val") }

    /// Whether a row or column is hidden, or has no height or width.
    fileprivate func isHidden(size: String) -> Bool { isTrue("hidden") || self[size].flatMap { Double($0) } == 0 }
}

/// Reads the cells of one sheet of an .xlsx workbook.
final class ExcelSheet: XMLDelegate {
    private let rows: SheetRows
    private let values: ExcelValues
    private var isInData = false
    private var element = ""
    private var type: String?
    private var style = 0
    private var inline = ExcelText()
    private var stored: [UInt8] = []
    private var formula: [UInt8]?

    init(_ rows: SheetRows, _ values: ExcelValues) {
        self.rows = rows
        self.values = values
    }

    func start(_ name: String, _ attributes: XMLAttributes) throws {
        isInData = isInData || name == "sheetData"
        guard isInData else { return try readLayout(name, attributes) }
        element = name
        switch name {
        case "row":
            rows.skip(to: attributes["r"].flatMap { Int($0) } ?? 0)
            rows.isRowHidden = attributes.isHidden(size: "ht")
        case "c":
            if let column = attributes["r"].flatMap(CellName.column) { rows.column = column }
            (type, style, formula) = (attributes["t"], attributes["s"].flatMap { Int($0) } ?? 0, nil)
            stored.removeAll(keepingCapacity: true)
        case "f": formula = []
        default: inline.start(name, attributes)
        }
    }

    private func readLayout(_ name: String, _ attributes: XMLAttributes) throws {
        if name == "mergeCell", let range = attributes["ref"].flatMap(CellName.range) { try rows.merge(range) }
        guard name == "col", attributes.isHidden(size: "width"), let first = attributes["min"].flatMap({ Int($0) }),
            let last = attributes["max"].flatMap({ Int($0) }), 0 < first, first <= last
        else { return }
        rows.hide(columns: first - 1..<last)
    }

    func end(_ name: String) throws {
        guard isInData else { return }
        element = ""
        switch name {
        case "sheetData": isInData = false
        case "row": try rows.endRow()
        case "c":
            let isStruck = isStruck
            try rows.add(try cell(), isStruck: isStruck)
        default: inline.end(name)
        }
    }

    func text(_ bytes: UnsafeRawBufferPointer) throws {
        switch element {
        case "v": try stored.appendToCell(bytes)
        case "f": try formula?.appendToCell(bytes)
        default: try inline.add(bytes)
        }
    }

    private var isStruck: Bool {
        if inline.isStruck || values.struckStyles.contains(style) { return true }
        guard !values.struckStrings.isEmpty, type == "s" else { return false }
        return Int(CellText.unescaped(stored)).map(values.struckStrings.contains) ?? false
    }

    private func cell() throws -> String {
        let (inline, text) = (inline.take(), CellText.unescaped(stored))
        let format = values.formats.indices.contains(style) ? values.formats[style] : .plain
        if let formula, inline.isEmpty, text.isEmpty ? type != "str" : text == "0" && values.awaitsCalculation {
            // A formula such as ="00471" is a common way to keep digits as text.
            let parts = formula.split(separator: UInt8(ascii: "\""), maxSplits: 3, omittingEmptySubsequences: false)
            let isLiteral = parts.count == 3 && parts[0].isEmpty && parts[2].isEmpty
            return isLiteral ? format.text(string: String(decoding: parts[1], as: UTF8.self)) : SheetRows.uncalculated
        }
        guard !text.isEmpty else { return format.text(string: inline) }
        switch type {
        case "s":
            guard let index = Int(text), values.strings.indices.contains(index) else { throw WorkbookProblem.damaged }
            return format.text(string: values.strings[index])
        case "b": return text == "0" || text == "false" ? "false" : "true"
        case "str": return format.text(string: text)
        case nil, "n": return format.text(text, is1904: values.is1904)
        case "d": return CellFormat.text(isoDate: text)
        default: return text
        }
    }
}
