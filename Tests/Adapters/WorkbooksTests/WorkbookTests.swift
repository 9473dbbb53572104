import Compression
import Formats
import Testing
import Workbooks

struct WorkbookTests {
    @Test(arguments: [
        ("<c t='s'><v>1</v></c>", "\"Café, Inc\""), ("<c t='inlineStr'><is><t> a_x0041_ </t></is></c>", "aA"),
        ("<c><v>2.385550100E9</v></c>", "2385550100"), ("<c s='3'><v>12385550100.0</v></c>", "(1238) 555-0100"),
        ("<c s='2'><v>2134</v></c>", "02134"), ("<c s='4'><v>442079460958</v></c>", "+442079460958"),
        ("<c><v>40.700000000000003</v></c>", "40.7"), ("<c t='b'><v>1</v></c>", "true"),
        ("<c s='1'><v>45322</v></c>", "2024-01-31"), ("<c s='1'><v>45322.50005787</v></c>", "2024-01-31 12:00:05"),
        ("<c t='d'><v>2024-01-31T00:00:00</v></c>", "2024-01-31"), ("<c t='e'><v>#N/A</v></c>", "#N/A"),
        ("<c><f>A1+1</f><v>2385550101</v></c>", "2385550101"), ("<c><f>A1+1</f><v/></c>", "#UNCALCULATED!"),
        ("<c><f>\"00471\"</f></c>", "00471"), ("<c t='str'><f>A1</f><v>=1</v></c>", "'=1"),
    ])
    func excelCell(xml: String, text: String) throws {
        #expect(try Sample.read(Sample.xlsx([("name='A'", "<row>\(xml)</row>")])) == text + "\n")
    }

    @Test func workbookSettings() throws {
        let rows = "<row><c s='1'><v>43860</v></c><c><f>A1</f><v>0</v></c></row>"
        let file = Sample.xlsx([("name='A'", rows)], settings: "<workbookPr date1904='1'/><calcPr fullCalcOnLoad='1'/>")
        #expect(try Sample.read(file) == "2024-01-31,#UNCALCULATED!\n")
    }

    @Test("Cells and rows keep their places, and formatted empty ones add nothing")
    func places() throws {
        let rows = """
            <row r='2'><c r='B2' t='s'><v>0</v></c><c r='D2'><v>1</v></c></row><row r='4'><c r='B4'><v>5</v></c>\
            <c r='XFD4' s='1'/></row><row r='1048576'><c r='A1048576' s='1'/></row>
            """
        #expect(try Sample.read(Sample.xlsx([("name='A'", rows)])) == "\n,Number,,1\n\n,5,,\n")
    }

    @Test("The only visible list is chosen, and several lists are named")
    func sheets() throws {
        let row = { (value: Int) in "<row><c><v>\(value)</v></c></row>" }
        let sheets = [("name='Cover'", row(1)), ("name='Old' state='hidden'", row(50)), ("name='East'", row(51))]
        #expect(try Sample.read(Sample.xlsx(sheets)) == "51\n")
        let file = Sample.xlsx(sheets + [("name='West'", row(52))])
        #expect(throws: WorkbookProblem.severalSheets(["East", "West"])) { try Sample.read(file) }
        #expect(try Sample.read(file, sheet: "west") == "52\n")
        #expect(throws: WorkbookProblem.noSuchSheet("North", sheets: ["Cover", "Old", "East", "West"])) {
            try Sample.read(file, sheet: "North")
        }
    }

    @Test func openDocument() throws {
        let tables = """
            <table name='Notes'><table-row><table-cell><p>Read me</p></table-cell></table-row></table>\
            <table name='List'><table-row number-rows-repeated='2'><table-cell number-columns-repeated='16384'/></table-row>\
            <table-row number-rows-repeated='2'><covered-table-cell/>\
            <table-cell value-type='float' value='2385550100'><p>2.39E+09</p></table-cell>\
            <table-cell value-type='float' value='2134' number-columns-repeated='2'><p>02134</p></table-cell>\
            <table-cell value-type='date' date-value='2024-01-31'><p>1/31/24</p></table-cell>\
            <table-cell value-type='string'><annotation><p>note</p></annotation><p>a<s c='2'/><span>b</span></p></table-cell>\
            </table-row><table-row number-rows-repeated='1048570'><table-cell/></table-row></table>
            """
        let row = ",2385550100,02134,02134,2024-01-31,a  b\n"
        #expect(try Sample.read(Sample.ods(tables)) == "\n\n" + row + row)
    }

    @Test("A small file can't expand without limit")
    func expansion() {
        let repeated =
            "<table><table-row number-rows-repeated='9999999'><table-cell><p>5</p></table-cell></table-row></table>"
        #expect(throws: UnpackingProblem.tooLarge(limit: 1 << 20)) { try Sample.read(Sample.ods(repeated)) }
        #expect(throws: UnpackingProblem.tooDense(limit: 250)) { try Sample.read(Sample.ods(repeated), limit: 1 << 30) }
        #expect(throws: WorkbookProblem.damaged) {
            try Sample.read(Sample.ods("<table/>", prolog: "<!DOCTYPE a [<!ENTITY b 'c'>]>"))
        }
        #expect(throws: WorkbookProblem.tooManyColumns(row: 1)) {
            try Sample.read(Sample.xlsx([("name='A'", "<row><c r='XFD1'><v>1</v></c></row>")]))
        }
    }

    @Test("Text that never reaches the table counts toward the limit")
    func discardedText() {
        let blank = "<si><t>\(String(repeating: " ", count: 20_000))</t></si>"
        let references = String(repeating: "<row><c t='s'><v>2</v></c></row>", count: 10)
        let spaces = String(repeating: "<table-cell value='5'><p><s c='20000'/></p></table-cell>", count: 10)
        let wide =
            "<table-cell number-columns-repeated='20'><p>\(String(repeating: "x", count: 5_000))</p></table-cell>"
        let files = [
            Sample.xlsx([("name='A'", references)], shared: blank),
            Sample.ods("<table name='A'><table-row>\(spaces)</table-row></table>"),
            Sample.ods(["A", "B"].map { "<table name='\($0)'><table-row>\(wide)</table-row></table>" }.joined()),
        ]
        for file in files {
            #expect(throws: UnpackingProblem.tooLarge(limit: 150_000)) {
                try Sample.read(file, sheet: "A", limit: 150_000)
            }
        }
    }

    @Test func otherFormatsAreNamed() {
        var old = [0xD0, 0xCF, 0x11, 0xE0] + [UInt8](repeating: 0, count: 508)
        old[30] = 9
        let named = { (name: String) in old + name.utf8.flatMap { [$0, 0] } }
        #expect(throws: WorkbookProblem.unsupported("an old Excel file (.xls)")) { try Sample.read(named("Workbook")) }
        #expect(throws: WorkbookProblem.encrypted) { try Sample.read(named("EncryptedPackage")) }
        #expect(throws: WorkbookProblem.encrypted) {
            try Sample.read(Sample.zip([("content.xml", "?"), ("META-INF/manifest.xml", "<m><encryption-data/></m>")]))
        }
        #expect(throws: WorkbookProblem.unsupported("a web page or an XML file")) {
            try Sample.read(Array("<html><table>".utf8))
        }
        #expect(throws: WorkbookProblem.damaged) { try Sample.read(Sample.xlsx([("name='A'", "<row>")])) }
    }

    @Test("A written workbook reads back like the same table as CSV")
    func writing() throws {
        let rows = (0..<3_000).map { ["+1238555\($0)", "00\($0)", "", "=1+1 <&> \"é\"\r\n"] }
        let files = TableWriter.Format.allCases.map { format in
            var writer = TableWriter(format, columns: ["number", "reference", "empty", "cnam"])
            var bytes: [UInt8] = []
            for row in rows {
                writer.write(row)
                bytes += writer.take()
            }
            return bytes + writer.finish()
        }
        #expect(try Sample.read(files[1]) == String(decoding: files[0], as: UTF8.self))
    }

    @Test func fullSheetContinuesOnTheNext() throws {
        let writer = WorkbookWriter(columns: ["n"], rowLimit: 3)
        for value in ["1", "2", "3"] { writer.write([value]) }
        let file = writer.finish()
        #expect(try ["Sheet1", "Sheet2"].map { try Sample.read(file, sheet: $0) } == ["n\n1\n2\n", "n\n3\n"])
    }
}
