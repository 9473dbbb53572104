import Formats
import Testing
import Workbooks

/// A workbook reads like the CSV file that a spreadsheet saves from it.
struct SavedAsCSVTests {
    private static func firstCell(_ file: [UInt8]) throws -> String? {
        var (reader, cell) = (CSVReader(), String?.none)
        reader.read(Array(try Sample.read(file).utf8)) { cell = cell ?? $0.fields.first }
        return cell
    }

    private static func cells(format: String, value: String, shown: String) throws -> [String?] {
        let code = format.split(separator: "<", omittingEmptySubsequences: false).joined(separator: "&lt;")
        let type = format.hasPrefix("[$") ? "currency" : "float"
        let cell = "<table-cell value-type='\(type)' value='\(value)'><p>\(shown)</p></table-cell>"
        return try [
            Sample.xlsx([("name='A'", "<row><c s='5'><v>\(value)</v></c></row>")], format: code),
            Sample.ods("<table><table-row>\(cell)</table-row></table>"),
        ].map(firstCell)
    }

    /// The shown texts are those of LibreOffice 7.4.
    @Test(
        "A whole number is read with the text that its format adds",
        arguments: [
            (#""+44 "0"#, "2079460000", "+44 2079460000"), (#"\+\4\4\ 0"#, "2079460000", "+44 2079460000"),
            (#""+44 "General"#, "2079460000", "+44 2079460000"), ("[$+44 -809]0", "2079460000", "+44 2079460000"),
            (#""(212) "000-0000"#, "5550100", "(212) 555-0100"), ("00000-0000", "21341234", "02134-1234"),
            ("[<=99999]00000;00000-0000", "2134", "02134"), ("[<=99999]00000;00000-0000", "21341234", "02134-1234"),
            ("[<=9999999]###-####;(###) ###-####", "5550100", "555-0100"), (#""INV-"0000"#, "42", "INV-0042"),
            (#"000"."000"."0000"#, "2385550100", "238.555.0100"), ("[Red]00000", "2134", "02134"),
            (#""Yes";;"No""#, "1", "Yes"), (#""Yes";;"No""#, "0", "No"), ("00000", "0", "00000"),
        ]
    )
    func shown(format: String, value: String, shown: String) throws {
        #expect(try Self.cells(format: format, value: value, shown: shown) == [shown, shown])
    }

    @Test(
        "A format that rounds or only decorates a quantity is ignored",
        arguments: [
            ("#,##0", "2385550100", "2,385,550,100"), ("0.00", "2385550100", "2385550100.00"), ("0", "40.7", "41"),
            ("0.00E+00", "2385550100", "2.39E+09"), ("0.00E+00", "2", "2.00E+00"), ("# ??/16", "5", "5"),
            (#"_(* #,##0_);_(* (#,##0);_(* "-"??_);_(@_)"#, "0", " - "), ("@", "2385550100", "2385550100"),
        ]
    )
    func decorated(format: String, value: String, shown: String) throws {
        #expect(try Self.cells(format: format, value: value, shown: shown) == [value, value])
    }

    @Test("A country code is kept next to thousands separators")
    func prefixedQuantity() throws {
        let cells = try Self.cells(format: "\"+44 \"#,##0", value: "2079460000", shown: "+44 2,079,460,000")
        #expect(cells == ["+44 2079460000", "+44 2,079,460,000"])
    }

    @Test("A format also adds to a cell that holds text", arguments: [#""+44 "@"#, #"0;0;0;"+44 "@"#])
    func text(format: String) throws {
        let row = "<row><c s='5' t='inlineStr'><is><t>2079460000</t></is></c></row>"
        #expect(try Self.firstCell(Sample.xlsx([("name='A'", row)], format: format)) == "+44 2079460000")
        let cell = "<table-cell value-type='string' string-value='2079460000'><p>+44 2079460000</p></table-cell>"
        #expect(try Self.firstCell(Sample.ods("<table><table-row>\(cell)</table-row></table>")) == "+44 2079460000")
    }

    @Test("Every row is padded to the widest one, even if that comes much later")
    func padding() throws {
        let rows = String(repeating: "<row><c><v>1</v></c></row>", count: 20_000)
        let xlsx = Sample.xlsx([("name='A'", rows + "<row><c><v>1</v></c><c r='C20001'><v>2</v></c></row>")])
        let one = "<table-cell><p>1</p></table-cell>"
        let ods = Sample.ods(
            """
            <table><table-row number-rows-repeated='20000'>\(one)</table-row>\
            <table-row>\(one)<table-cell/><table-cell><p>2</p></table-cell></table-row></table>
            """
        )
        let isPadded = try [xlsx, ods].map {
            try Sample.read($0) == String(repeating: "1,,\n", count: 20_000) + "1,,2\n"
        }
        #expect(isPadded == [true, true])
    }

    @Test("The names of the parts may have backslashes")
    func backslashes() throws {
        let reversed = { (text: String) in String(text.map { $0 == "/" ? "\\" : $0 }) }
        let root = #"<Relationships><Relationship Type='x/officeDocument' Target='\xl\workbook.xml'/></Relationships>"#
        let parts = Sample.xlsxParts([("name='A'", "<row><c t='s'><v>0</v></c></row>")]) + [("_rels/.rels", root)]
        #expect(try Sample.read(Sample.zip(parts.map { (reversed($0.name), $0.text) })) == "Number\n")
    }
}
