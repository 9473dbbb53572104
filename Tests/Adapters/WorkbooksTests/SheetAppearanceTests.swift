import Compression
import Testing
import Workbooks

/// A sheet is read as it looks, or a warning says where it isn't.
struct SheetAppearanceTests {
    /// `warnings` has the first sentence of each.
    private func expect(_ files: [[UInt8]], _ lines: [String], warnings: [Substring] = []) throws {
        for file in files {
            let knows = { (heading: String) in
                ["Number", "Status", "Customer", "Customer Name", "Order Status"].contains(heading)
            }
            let contents = try TableContents(file, sizeLimit: 1 << 20, sheet: nil, knows: knows) { _ in true }
            #expect(String(decoding: try contents.readAll(), as: UTF8.self) == lines.joined(separator: "\n") + "\n")
            #expect(contents.warnings.map { $0.prefix { $0 != "." } } == warnings)
            #expect(((try? contents.refuseAmbiguity()) != nil) == warnings.isEmpty)
        }
    }

    @Test("No reader can take a cell's punctuation for the sheet's delimiter")
    func delimitersInCells() throws { try expect(DrawnSheet(["1;2", "3|4"]).files, ["\"1;2\"", "\"3|4\""]) }

    @Test("A value that is merged down belongs to each row that has values, and to no later row")
    func mergedDown() throws {
        let sheet = DrawnSheet(["Customer,Number,Status", "Acme,1,On", "^,2,Off", "^,,^", "^,3,^", ",4,", "Total,<,4"])
        try expect(
            sheet.files,
            ["Customer,Number,Status", "Acme,1,On", "Acme,2,Off", "", "Acme,3,Off", ",4,", "Total,,4"]
        )
    }

    @Test(
        "A header of several rows becomes one row, and titles and data stay as they are",
        arguments: [
            (["Number,Customer,<", "^,Name,City"], ["", "Number,Customer Name,City"]),
            (["Line,<,Old,<", "Number,Status,Status,Day"], ["", "Number,Line Status,Old Status,Day"]),
            (["Line,<,Order,<", "Number,Status,Reference,Day"], ["", "Number,Status,Order Reference,Day"]),
            (["Number,Order,<", "^,Day,Status"], ["", "Number,Day,Order Status"]),
            (["Number,Status", "^,(A or D)"], ["", "Number,Status"]),
            (["Number,Billing,<", "^,Customer,<", "^,Name,City"], ["", "", "Number,Customer Name,City"]),
            (["Customer,<", "Number,Name"], ["Customer,", "Number,Name"]),
            (["Number,Customer,<", "(238) 555-0100,Ann,Lee"], ["Number,Customer,", "(238) 555-0100,Ann,Lee"]),
            (["Number,Status", "^,^", "1,On"], ["Number,Status", "", "1,On"]),
        ]
    )
    func headers(drawn: [String], read: [String]) throws { try expect(DrawnSheet(drawn).files, read) }

    @Test("Hidden and struck-through values count, with a warning, and empty cells raise none")
    func marks() throws {
        let lines = ["1,a,~", "!,,", "~2,,"] + (3...9).map { "!\($0),," }
        try expect(
            DrawnSheet(lines, hiddenColumns: [1, 2]).files,
            ["1,a", ""] + (2...9).map { "\($0)," },
            warnings: [
                "The sheet hides rows 4, 5, 6, 7, 8 and 2 more", "The sheet hides column B",
                "The sheet has struck-through text in row 3",
            ]
        )
    }

    @Test("A collapsed row and a partly struck-through cell are reported too")
    func otherMarks() throws {
        let xlsx = Sample.xlsx(
            [("name='A'", "<row ht='0'><c><v>1</v></c></row><row><c t='s'><v>2</v></c></row>")],
            shared: "<si><r><rPr><strike/></rPr><t>a</t></r><r><t>b</t></r></si>"
        )
        let ods = Sample.ods(
            """
            <style name='a'><text-properties text-line-through-style='solid'/></style><style name='b' parent-style-name='a'/>\
            <table><table-row-group display='false'><table-row><table-cell><p>1</p></table-cell></table-row></table-row-group>\
            <table-row><table-cell><p><span style-name='b'>a</span>b</p></table-cell></table-row></table>
            """
        )
        try expect(
            [xlsx, ods],
            ["1", "ab"],
            warnings: ["The sheet hides row 1", "The sheet has struck-through text in row 2"]
        )
    }

    @Test func valueBeneathMergedCell() throws {
        let ods = Sample.ods(
            """
            <table><table-row><table-cell number-rows-spanned='2'><p>1</p></table-cell></table-row>\
            <table-row><covered-table-cell><p>2</p></covered-table-cell></table-row></table>
            """
        )
        try expect([ods], ["1", "1"], warnings: ["The sheet has other values beneath the merged cells in row 2"])
    }

    @Test("Merged values count toward the limit before any row is used")
    func limit() {
        for file in DrawnSheet([String(repeating: "x", count: 5_000) + ",1"] + (0..<30).map { "^,\($0)" }).files {
            #expect(throws: UnpackingProblem.tooLarge(limit: 100_000)) {
                _ = try TableContents(file, sizeLimit: 100_000) { _ in true }
            }
        }
    }

    @Test func cancellation() async {
        for file in DrawnSheet(["1"]).files {
            let task = Task {
                withUnsafeCurrentTask { $0?.cancel() }
                _ = try TableContents(file, sizeLimit: 1_000) { _ in true }
            }
            await #expect(throws: CancellationError.self) { try await task.value }
        }
    }
}
