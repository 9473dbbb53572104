import Compression
import Testing
import Workbooks

/// Small files that would take a lot of time or memory are refused, and the message names the limit.
struct WorkbookLimitTests {
    /// Half a megabyte that compresses well, but not so well that its compression ratio is refused.
    private static let filler = (0..<500).map { "\($0 * 7_919_113)" + String(repeating: "x", count: 990) }.joined()
    private static let long = String(repeating: filler, count: 4)

    private static func sheet(_ rows: String, shared: String = "") -> [UInt8] {
        Sample.xlsx([("name='A'", rows)], shared: shared)
    }

    private static func table(_ cells: String, repeats: Int = 1) -> [UInt8] {
        Sample.ods("<table><table-row number-rows-repeated='\(repeats)'>\(cells)</table-row></table>")
    }

    @Test(arguments: [("<row a='", "'/>"), ("<", "/>"), ("<!--", "-->"), ("<?a ", "?>")])
    func longTag(start: String, end: String) {
        #expect(throws: WorkbookProblem.tagTooLong(limit: 1 << 20)) {
            try Sample.read(Self.sheet(start + "x" + Self.long + end))
        }
    }

    @Test func longText() {
        let runs = String(repeating: "<r><t>\(Self.filler)</t></r>", count: 3)
        let files = [
            Self.sheet("<row><c><v>\(Self.long)</v></c></row>"), Self.sheet("<row><c><f>\(Self.long)</f></c></row>"),
            Self.sheet("<row><c><is>\(runs)</is></c></row>"), Self.sheet("", shared: "<si>\(runs)</si>"),
            Self.table("<table-cell><p>\(Self.long)</p></table-cell>"),
            Self.table("<table-cell><p><s c='2000000'/></p></table-cell>"),
            Self.table("<table-cell number-columns-repeated='3'><p>\(Self.filler)</p></table-cell>"),
        ]
        for file in files {
            #expect(throws: WorkbookProblem.textTooLong(limit: 1 << 20)) { try Sample.read(file, limit: 1 << 30) }
        }
    }

    @Test func unusedSharedStrings() {
        let file = Self.sheet("", shared: String(repeating: "<si><t>\(Self.filler)</t></si>", count: 70))
        #expect(throws: WorkbookProblem.tooMuchMemory(limit: 32 << 20)) { try Sample.read(file, limit: 8 << 20) }
    }

    @Test("Shared strings that declare a size that can't fit are not read")
    func declaredSharedStrings() throws {
        var file = Self.sheet("")
        // The archive's directory has a part's size 22 bytes before its name. This adds 800 MB.
        let name = try #require(file.indices.last { file[$0...].starts(with: "xl/strings.xml".utf8) })
        file[name - 19] = 50
        #expect(throws: WorkbookProblem.tooMuchMemory(limit: 256 << 20)) { try Sample.read(file, limit: 1 << 30) }
    }

    @Test("The XML parser's own tables are limited")
    func differentNames() {
        let file = Self.sheet((0..<400_000).map { "<a\($0) b\($0)=''/>" }.joined())
        #expect(throws: WorkbookProblem.tooMuchMemory(limit: 32 << 20)) { try Sample.read(file, limit: 1 << 30) }
    }

    @Test func structure() {
        #expect(throws: WorkbookProblem.tooDeep(limit: 100)) {
            try Sample.read(Self.sheet(String(repeating: "<a>", count: 100)))
        }
        #expect(throws: WorkbookProblem.tooManyElements(limit: 1 << 20)) {
            try Sample.read(Sample.xlsx([], settings: String(repeating: "<a/>", count: 1 << 20)))
        }
        let row = "<row r='16777217'><c><v>1</v></c></row><!--\((0..<40_000).map { "\($0 * 7_919_113)" }.joined())-->"
        #expect(throws: WorkbookProblem.tooManyRows(limit: 1 << 24)) {
            try Sample.read(Self.sheet(row), limit: 1 << 30)
        }
        let names = (0..<1_100).map { (name: "\($0)" + String(repeating: "x", count: 1_000), text: "") }
        #expect(throws: UnpackingProblem.directoryTooLarge(limit: 1 << 20)) { try Sample.read(Sample.zip(names)) }
    }

    @Test("Repeated rows arrive in pieces")
    func pieces() throws {
        let file = Self.table("<table-cell><p>\(String(repeating: "x", count: 999))</p></table-cell>", repeats: 10_000)
        let contents = try TableContents(file, sizeLimit: 1 << 30) { _ in true }
        var sizes: [Int] = []
        while let piece = try contents.read() { sizes.append(piece.count) }
        #expect(sizes.reduce(0, +) == 10_000_000 && sizes.allSatisfy { $0 < 300_000 })
    }
}
