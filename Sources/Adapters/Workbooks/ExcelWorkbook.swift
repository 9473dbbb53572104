import Compression

/// An .xlsx workbook. Source: ECMA-376, part 1, section 18, and part 2 for the relationships between its files.
struct ExcelWorkbook<Source: ByteSource>: Workbook {
    let sheets: [Sheet]

    private let parts: WorkbookParts<Source>
    private let paths: [String]
    private let values: ExcelValues

    var budget: WorkbookBudget { parts.budget }

    init(_ parts: WorkbookParts<Source>) throws {
        self.parts = parts
        let main = try Self.links(of: "", in: parts).first { $0.type.hasSuffix("/officeDocument") }?.path
        let path = main ?? "xl/workbook.xml"
        guard !path.hasSuffix(".bin") else { throw WorkbookProblem.unsupported("a binary Excel workbook (.xlsb)") }
        let links = try Self.links(of: path, in: parts)
        var (sheets, paths, values) = ([Sheet](), [String](), ExcelValues())
        var (isWorkbook, count) = (false, 0)
        try parts.elements(of: path) { name, attributes in
            switch name {
            case "workbook": isWorkbook = true
            case "workbookPr": values.is1904 = values.is1904 || attributes.isTrue("date1904")
            case "calcPr": values.awaitsCalculation = attributes.isTrue("fullCalcOnLoad")
            case "sheet":
                count += 1
                guard count <= Sheet.countLimit else { throw WorkbookProblem.tooManySheets(limit: Sheet.countLimit) }
                let id = attributes["id"]
                guard let link = links.first(where: { $0.id == id }), link.type.hasSuffix("/worksheet") else { return }
                let isHidden = (attributes["state"] ?? "visible") != "visible"
                sheets.append(Sheet(name: attributes["name"], isHidden: isHidden))
                paths.append(link.path)
            default: break
            }
        }
        guard isWorkbook else { throw WorkbookProblem.unsupported("an Office document but not a workbook") }
        if let link = links.first(where: { $0.type.hasSuffix("/styles") }) {
            let styles = ExcelStyles(parts.budget)
            try parts.read(link.path, into: styles)
            (values.formats, values.struckStyles) = (styles.formats, styles.struck)
        }
        if let link = links.first(where: { $0.type.hasSuffix("/sharedStrings") }) {
            // Markup rarely takes more room than the strings, so a part that can't fit is refused without reading it.
            try parts.budget.checkMemory(parts.size(of: link.path) / 2)
            let strings = ExcelStrings(parts.budget)
            try parts.read(link.path, into: strings)
            (values.strings, values.struckStrings) = (strings.strings, strings.struck)
        }
        (self.sheets, self.paths, self.values) = (sheets, paths, values)
    }

    func open(_ index: Int, into rows: SheetRows) throws -> SheetStream {
        SheetStream(rows, from: try parts.open(paths[index], into: ExcelSheet(rows, values)))
    }

    func beginning(of index: Int) throws -> [UInt8] {
        let stream = try open(index, into: SheetRows(budget))
        var text: [UInt8] = []
        while text.count < Sheet.beginningLength, let more = try stream.read() { text += more }
        return Array(text.prefix(Sheet.beginningLength))
    }

    private struct Link {
        let id: String?
        let type: String
        let path: String
    }

    /// Returns the files that a part refers to. The empty path stands for the workbook as a whole.
    private static func links(of path: String, in parts: WorkbookParts<Source>) throws -> [Link] {
        let folder = path.split(separator: "/").dropLast()
        let name = (path.split(separator: "/").last ?? "") + ".rels"
        var links: [Link] = []
        try parts.elements(of: (folder + ["_rels", name[...]]).joined(separator: "/")) { _, attributes in
            guard let type = attributes["Type"], let target = attributes["Target"] else { return }
            guard links.count < 10 * Sheet.countLimit else {
                throw WorkbookProblem.tooManySheets(limit: Sheet.countLimit)
            }
            // Splitting a path takes many times its size.
            try parts.budget.keep(16 * (path.utf8.count + target.utf8.count))
            let isSeparator = { (character: Character) in character == "/" || character == "\\" }
            var steps = target.first.map(isSeparator) == true ? [] : Array(folder)
            for step in target.split(whereSeparator: isSeparator) where step != "." {
                if step == ".." { _ = steps.popLast() } else { steps.append(step) }
            }
            let id = attributes["Id"]
            try parts.budget.keep(type.utf8.count + (id?.utf8.count ?? 0))
            links.append(Link(id: id, type: type, path: steps.joined(separator: "/")))
        }
        return links
    }
}

/// The formats of an .xlsx workbook's cell styles.
private final class ExcelStyles: XMLDelegate {
    private(set) var formats: [CellFormat] = []
    private(set) var struck: Set<Int> = []
    /// Whether each font is struck through.
    private var fonts: [Bool] = []
    private var custom: [Int: CellFormat] = [:]
    /// Other sections use the same element names for named styles and conditional formatting.
    private var section = ""
    private let budget: WorkbookBudget

    init(_ budget: WorkbookBudget) { self.budget = budget }

    func start(_ name: String, _ attributes: XMLAttributes) throws {
        let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
        switch (section, name) {
        case (_, "numFmts"), (_, "fonts"), (_, "cellXfs"): section = name
        case ("fonts", "font"):
            try budget.keep(2)
            fonts.append(false)
        case ("fonts", "strike") where !fonts.isEmpty: fonts[fonts.count - 1] = attributes.isSwitchedOn
        case ("numFmts", "numFmt"):
            let code = attributes["formatCode"] ?? ""
            try budget.keep(512 + 8 * code.utf8.count)
            custom[id] = CellFormat(code: code)
        case ("cellXfs", "xf"):
            try budget.keep(2 * MemoryLayout<CellFormat>.stride)
            if let font = attributes["fontId"].flatMap({ Int($0) }), fonts.indices.contains(font), fonts[font] {
                try budget.keep(32)
                struck.insert(formats.count)
            }
            formats.append(custom[id] ?? CellFormat(builtIn: id))
        default: break
        }
    }

    func end(_ name: String) {
        if name == section { section = "" }
    }
}

/// The shared strings of an .xlsx workbook, which its cells refer to by index.
private final class ExcelStrings: XMLDelegate {
    private(set) var strings: [String] = []
    private(set) var struck: Set<Int> = []
    private let budget: WorkbookBudget
    private var text = ExcelText()

    init(_ budget: WorkbookBudget) { self.budget = budget }

    func start(_ name: String, _ attributes: XMLAttributes) { text.start(name, attributes) }

    func end(_ name: String) throws {
        text.end(name)
        guard name == "si" else { return }
        if text.isStruck {
            try budget.keep(32)
            struck.insert(strings.count)
        }
        let string = text.take()
        // Up to 15 bytes are stored in the array itself. A longer string has its own allocation, with a header.
        try budget.keep(MemoryLayout<String>.stride + (string.utf8.count > 15 ? 32 + string.utf8.count : 0))
        strings.append(string)
    }

    func text(_ bytes: UnsafeRawBufferPointer) throws { try text.add(bytes) }
}
