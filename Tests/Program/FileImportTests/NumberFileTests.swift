import Compression
import FileImport
import NumberingLists
import Testing

/// The lists of numbers that commands read.
struct NumberFileTests {
    /// More than one piece of a file.
    private static let rows = Array(
        ("number,notes\n" + (0..<6_000).map { "\(2_122_200_000 + $0),\(String(repeating: "x", count: 50))\n" }.joined())
            .utf8
    )

    @Test("A list of numbers is checked to its end before the first one is returned", arguments: [false, true])
    func list(hasHeader: Bool) async throws {
        try await withTemporaryDirectory { directory in
            let (path, start) = (directory + "/numbers", hasHeader ? Self.rows : Array("2122200000\n".utf8))
            // The last number has a no-break space.
            try write(start + "212".utf8 + [0xA0] + "2209999".utf8, to: path)
            let problem = #expect(throws: FileProblem.self) { try NumberFile(path: path) }
            #expect(problem?.description.contains("line \(hasHeader ? 6_002 : 2) is not valid UTF-8") == true)
            var mapping = ColumnMapping()
            mapping.encoding = "windows-1252"
            var file = try NumberFile(path: path, mapping: mapping)
            #expect(try file.next(atMost: 10_000).count == (hasHeader ? 6_001 : 2))
        }
    }

    @Test("A workbook that hides a row is not read as a list")
    func hiddenRow() async throws {
        try await withTemporaryDirectory { directory in
            let (path, zip): (String, ZipWriter) = (directory + "/numbers.ods", ZipWriter())
            let rows: String = """
                <table-row><table-cell><p>number</p></table-cell></table-row>\
                <table-row visibility='filter'><table-cell><p>2122200100</p></table-cell></table-row>
                """
            zip.begin("content.xml")
            zip.write(Array("<document><spreadsheet><table name='A'>\(rows)</table></spreadsheet></document>".utf8))
            try write(zip.finish(), to: path)
            let problem = #expect(throws: FileProblem.self) { try NumberFile(path: path) }
            #expect(problem?.description.contains("hides row 2; unhide") == true)
        }
    }

    @Test("An archive that breaks off inside a character is truncated, and not in another encoding")
    func truncatedArchive() async throws {
        try await withTemporaryDirectory { directory in
            try write(Array(gzip(Self.rows + "2122209999,".utf8 + [0xC3]).dropLast(8)), to: directory + "/numbers")
            let problem = #expect(throws: FileProblem.self) { try NumberFile(path: directory + "/numbers") }
            #expect(problem?.description.contains("corrupt or truncated") == true)
        }
    }

    @Test("A file beyond the limit is refused without reading it")
    func tooLarge() async throws {
        try await withTemporaryDirectory { directory in
            try writeHole(size: 1 << 30 + 1, to: directory + "/table")
            let problem = #expect(throws: FileProblem.self) { try NumberFile(path: directory + "/table") }
            #expect(problem?.description.contains("is larger than") == true)
        }
    }

    @Test("A list in a file takes a column, and says how to choose one")
    func listColumn() async throws {
        try await withTemporaryDirectory { directory in
            let path = directory + "/list.csv"
            try write(Array("Phone Number,Number to Port\n2122200100,2122200101\n".utf8), to: path)
            let problem = #expect(throws: FileProblem.self) { try NumberFile(path: path) }
            #expect(problem?.description.contains("--column") == true)
            for column in ["number to port=number", "2=number"] {
                var file = try NumberFile(path: path, mapping: try ColumnMapping(columns: [column], states: []))
                let texts = try file.next(atMost: 10)
                #expect(texts == ["2122200101"])
            }
        }
    }
}
