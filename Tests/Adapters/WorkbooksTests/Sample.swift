import Compression
import Workbooks

/// Builds and reads workbooks for tests.
enum Sample {
    static func zip(_ files: [(name: String, text: String)]) -> [UInt8] {
        let zip = ZipWriter()
        for (name, text) in files {
            zip.begin(name)
            zip.write(Array(text.utf8))
        }
        return zip.finish()
    }

    /// Styles 1 to 4 are a date, a ZIP code, a telephone number mask and a number with a plus sign. Style 5 is `format`.
    static func xlsxParts(
        _ sheets: [(attributes: String, rows: String)],
        settings: String = "",
        shared: String = "",
        format: String = ""
    )
        -> [(name: String, text: String)]
    {
        let links = sheets.indices.map { "<Relationship Id='s\($0)' Type='x/worksheet' Target='/xl/\($0).xml'/>" }
        let list = sheets.enumerated().map { "<sheet \($1.attributes) r:id='s\($0)'/>" }.joined()
        let relationships = """
            <Relationships>\(links.joined())<Relationship Id='a' Type='x/styles' Target='styles.xml'/>\
            <Relationship Id='b' Type='x/sharedStrings' Target='../xl/strings.xml'/></Relationships>
            """
        let styles = """
            <styleSheet><numFmts><numFmt numFmtId='164' formatCode='00000'/>\
            <numFmt numFmtId='165' formatCode='[&lt;=9999999]###\\-####;\\(###\\)\\ ###\\-####'/>\
            <numFmt numFmtId='166' formatCode='"+"0'/><numFmt numFmtId='167' formatCode='\(format)'/>\
            </numFmts><cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>\
            <cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='164'/><xf numFmtId='165'/><xf numFmtId='166'/>\
            <xf numFmtId='167'/></cellXfs></styleSheet>
            """
        let strings =
            "<sst><si><t>Number</t></si><si><r><t>Caf</t></r><r><t>é, Inc</t></r><rPh><t>x</t></rPh></si>\(shared)</sst>"
        return [
            ("[Content_Types].xml", "<Types/>"), ("xl/_rels/workbook.xml.rels", relationships),
            ("xl/workbook.xml", "<workbook>\(settings)<sheets>\(list)</sheets></workbook>"),
            ("xl/styles.xml", styles), ("xl/strings.xml", strings),
        ]
            + sheets.enumerated().map {
                ("xl/\($0).xml", "<x:worksheet><x:sheetData>\($1.rows)</x:sheetData></x:worksheet>")
            }
    }

    static func xlsx(
        _ sheets: [(attributes: String, rows: String)],
        settings: String = "",
        shared: String = "",
        format: String = ""
    ) -> [UInt8] {
        zip(xlsxParts(sheets, settings: settings, shared: shared, format: format))
    }

    static func ods(_ tables: String, prolog: String = "") -> [UInt8] {
        zip([
            (
                "content.xml",
                "\(prolog)<office:document><office:spreadsheet>\(tables)</office:spreadsheet></office:document>"
            )
        ])
    }

    static func read(_ file: [UInt8], sheet: String? = nil, limit: Int = 1 << 20) throws -> String {
        let contents = try TableContents(file, sizeLimit: limit, sheet: sheet) { $0.contains(UInt8(ascii: "5")) }
        return String(decoding: try contents.readAll(), as: UTF8.self)
    }
}
