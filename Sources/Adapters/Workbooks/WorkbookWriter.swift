import Compression

/// Writes a table as an .xlsx workbook, in constant memory.
///
/// Every cell is text, so a spreadsheet keeps leading zeros and plus signs, and never evaluates a value as a formula.
/// A table with more rows than a sheet can hold continues on further sheets, each with the header row.
package final class WorkbookWriter {
    private let zip = ZipWriter()
    private let columns: [String]
    private let rowLimit: Int
    private var xml: [UInt8] = []
    private var sheetCount = 0
    private var rowCount = 0

    private static let declaration = #"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"# + "\n"
    private static let schemas = "http://schemas.openxmlformats.org"
    private static let namespace = #"xmlns="\#(schemas)/spreadsheetml/2006/main""#
    private static let relationships = "\(schemas)/officeDocument/2006/relationships"

    package init(columns: [String], rowLimit: Int = 1_048_576) {
        self.columns = columns
        self.rowLimit = rowLimit
        beginSheet()
    }

    package func write(_ fields: [String]) {
        if rowCount == rowLimit {
            endSheet()
            beginSheet()
        }
        write(fields, style: 1)
        if xml.count >= 65_536 { flush() }
    }

    func take() -> [UInt8] { zip.take() }

    package func finish() -> [UInt8] {
        endSheet()
        let sheets = 1...sheetCount
        let list = sheets.map { #"<sheet name="Sheet\#($0)" sheetId="\#($0)" r:id="rId\#($0)"/>"# }.joined()
        add(
            "xl/workbook.xml",
            #"<workbook \#(Self.namespace) xmlns:r="\#(Self.relationships)"><sheets>\#(list)</sheets></workbook>"#
        )
        add("xl/styles.xml", Self.styles)
        let parts = sheets.map { ("worksheet", "worksheets/sheet\($0).xml") } + [("styles", "styles.xml")]
        add("xl/_rels/workbook.xml.rels", Self.links(parts))
        add("_rels/.rels", Self.links([("officeDocument", "xl/workbook.xml")]))
        add("[Content_Types].xml", Self.types(parts + [("sheet.main", "workbook.xml")]))
        return zip.finish()
    }

    // MARK: - Sheets

    private func beginSheet() {
        (sheetCount, rowCount) = (sheetCount + 1, 0)
        zip.begin("xl/worksheets/sheet\(sheetCount).xml")
        // The columns are text as well, for the cells that the user fills in.
        xml +=
            """
            \(Self.declaration)<worksheet \(Self.namespace)><sheetViews><sheetView workbookViewId="0">\
            <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>\
            <cols><col min="1" max="\(max(columns.count, 1))" width="20" style="1" customWidth="1"/></cols><sheetData>
            """.utf8
        write(columns, style: 2)
    }

    private func endSheet() {
        // Without this, Excel marks every telephone number as a mistake.
        xml +=
            """
            </sheetData><ignoredErrors><ignoredError sqref="A1:\(CellName.letters(max(columns.count, 1) - 1))\(rowCount)" \
            numberStoredAsText="1"/></ignoredErrors></worksheet>
            """.utf8
        flush()
    }

    private func write(_ fields: [String], style: Int) {
        rowCount += 1
        xml += #"<row r="\#(rowCount)">"#.utf8
        let rest = #"\#(rowCount)" s="\#(style)" t="inlineStr"><is><t xml:space="preserve">"#
        for (index, field) in fields.enumerated() where !field.isEmpty {
            xml += #"<c r=""#.utf8
            xml += CellName.letters(index).utf8
            xml += rest.utf8
            CellText.append(field, to: &xml)
            xml += "</t></is></c>".utf8
        }
        xml += "</row>".utf8
    }

    private func flush() {
        zip.write(xml)
        xml.removeAll(keepingCapacity: true)
    }

    // MARK: - The other parts

    private func add(_ name: String, _ xml: String) {
        zip.begin(name)
        zip.write(Array((Self.declaration + xml).utf8))
    }

    /// Style 1 is text (format 49), and style 2 is bold text.
    private static let styles = """
        <styleSheet \(namespace)><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font>\
        <font><b/><sz val="11"/><name val="Calibri"/></font></fonts>\
        <fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>\
        </fills><borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
        <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
        <cellXfs count="3"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>\
        <xf numFmtId="49" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>\
        <xf numFmtId="49" fontId="1" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/></cellXfs>\
        <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>
        """

    private static func links(_ parts: [(type: String, path: String)]) -> String {
        let links = parts.enumerated().map { index, part in
            #"<Relationship Id="rId\#(index + 1)" Type="\#(relationships)/\#(part.type)" Target="\#(part.path)"/>"#
        }
        return #"<Relationships xmlns="\#(schemas)/package/2006/relationships">\#(links.joined())</Relationships>"#
    }

    private static func types(_ parts: [(type: String, path: String)]) -> String {
        let vendor = "application/vnd.openxmlformats"
        let types = parts.map { type, path in
            #"<Override PartName="/xl/\#(path)" ContentType="\#(vendor)-officedocument.spreadsheetml.\#(type)+xml"/>"#
        }
        return """
            <Types xmlns="\(schemas)/package/2006/content-types">\
            <Default Extension="rels" ContentType="\(vendor)-package.relationships+xml"/>\
            <Default Extension="xml" ContentType="application/xml"/>\(types.joined())</Types>
            """
    }
}
