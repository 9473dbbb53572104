import Formats
import Replication
import Testing

/// Tables in all the ways in which people save them.
struct TableReaderTests {
    private static let vocabulary = TableVocabulary { ["number", "ocn", "notes"].contains($0.lowercased()) }

    private struct Result {
        var header: [String]?
        var headingLine: Int?
        var records: [CSVRecord] = []

        var rows: [[String]] { records.filter { !$0.isEmpty }.map(\.fields) }
    }

    private static func read(
        _ bytes: [UInt8],
        piece: Int = 1_000_000,
        _ vocabulary: TableVocabulary = vocabulary
    ) throws(TableProblem) -> Result {
        var result = Result()
        var reader = TableReader(vocabulary)
        for start in stride(from: 0, to: bytes.count, by: piece) {
            try reader.read(Array(bytes[start..<min(start + piece, bytes.count)])) { result.records.append($0) }
        }
        try reader.finish { result.records.append($0) }
        (result.header, result.headingLine) = (reader.header?.columns, reader.headingLine)
        return result
    }

    private static func read(_ text: String) throws(TableProblem) -> Result { try read(Array(text.utf8)) }

    @Test("Empty lines are counted, but make no records", arguments: ["\n", "\r\n", "\r"], [1, 1_000_000])
    func emptyLines(lineEnd: String, piece: Int) throws {
        let gap = String(repeating: lineEnd, count: 70_000)
        let text = "number,ocn" + lineEnd + "1,a" + gap + "2,b" + gap
        let records = try Self.read(Array(text.utf8), piece: piece).records
        #expect(records.map(\.line) == [2, 70_002])
    }

    @Test("Any table that is saved in any way reads back as itself", arguments: 0..<40)
    func anyWay(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let words = [
            "", "x", "+12125550123", "a,b", "a;b", "a|b", "say \"hi\"", "two\nlines", " lead", "trail ",
            "Trois-Rivières",
            "10 €", "naïve", "😀", "Łódź", "'", "a\tb",
        ]
        for _ in 0..<25 {
            let way = SavedTable.random(using: &random)
            let rows = (0..<Int.random(in: 0...30, using: &random)).map { _ in
                ["+1"] + (0..<2).map { _ in words.randomElement(using: &random) ?? "" }
            }
            let bytes = way.bytes([["Number", "OCN", "Notes"]] + rows)
            let result = try Self.read(bytes, piece: Int.random(in: 1...bytes.count, using: &random))
            #expect(result.header == ["number", "ocn", "notes"], "\(way)")
            #expect(result.rows == rows, "\(way)")
        }
    }

    @Test(
        "A preamble longer than the header detection window is still read",
        arguments: [100, 70_000]
    )
    func long(piece: Int) throws {
        let rows = (0..<10_000).map { ["+\($0)", "9104", "ü"] }
        let way = SavedTable(
            separator: ";",
            lineEnd: "\r",
            extra: .title,
            quotesAll: false,
            padding: "",
            endsLastLine: true
        )
        let result = try Self.read(way.bytes([["number", "ocn", "notes"]] + rows), piece: piece)
        #expect(result.rows == rows)
        #expect(result.headingLine == 3)
        #expect(result.records.first?.line == 4)
        #expect(result.records.last?.line == 10_003)
    }

    @Test("Lines above the header are not rows, even if they mention a column or have a stray quotation mark")
    func titles() throws {
        let result = try Self.read("OCN,9104\nList \"of today\n\nid,number,ocn\n1,+1,9104\n")
        #expect(result.header == ["id", "number", "ocn"])
        #expect(result.rows == [["1", "+1", "9104"]])
    }

    @Test("A table without a header is read where that is allowed, with any delimiter")
    func noHeading() throws {
        let agreed = TableVocabulary(columnsWithoutHeading: ["number", "ocn"]) { ["number", "ocn"].contains($0) }
        for text in ["+1,9104\n+2,9104\n", "+1;9104\r\n+2;9104", "number|ocn\n+1|9104\n+2|9104\n"] {
            let result = try Self.read(Array(text.utf8), agreed)
            #expect(result.header == ["number", "ocn"])
            #expect(result.rows == [["+1", "9104"], ["+2", "9104"]], "\(text)")
        }
        let open = TableVocabulary(columnsWithoutHeading: ["number", "ocn", "x"], optionalColumnCount: 1) { _ in false }
        #expect(try Self.read(Array("+1|9104\r+2|9104|\r".utf8), open).rows.map(\.count) == [2, 3])
        #expect(throws: TableProblem.self) { try Self.read(Array("+1\n+2\n".utf8), open) }
        // A heading in the middle is a row like the others.
        #expect(try Self.read(Array("+1,9104\nnumber,ocn\n".utf8), agreed).rows.count == 2)
    }

    @Test(
        "Input that is not a table is rejected with the reason",
        arguments: [
            ("", TableProblem.empty), ("\r\n  \r\n", .empty), ("PK\u{3}\u{4}\0\0", .notText),
            ("\nname,tel\n1,2\n", .noHeading(line: 2, text: "name tel")),
            (String(repeating: "x", count: 100_000), .lineTooLong(line: 1)),
            ("number" + String(repeating: ",a", count: 1_000), .tooManyColumns(1_001, line: 1)),
            (String(repeating: ",a", count: 10_000), .tooManyColumns(10_001, line: 1)),
        ]
    )
    func refused(text: String, problem: TableProblem) {
        #expect(throws: problem) { try Self.read(text) }
    }

    @Test("An endless first line is refused before it has been read")
    func endless() {
        var reader = TableReader(Self.vocabulary)
        #expect(throws: TableProblem.lineTooLong(line: 1)) {
            try reader.read(Array(repeating: UInt8(ascii: "x"), count: 66_000)) { _ in }
        }
    }

    @Test("One Windows-1252 character in UTF-8 text makes only its own row malformed")
    func strayByte() throws {
        let bytes = Array("number,notes\n1,é\n2,".utf8) + [0xE9] + Array("\n3,é\n".utf8)
        #expect(try Self.read(bytes).records.map(\.problem) == [nil, .invalidText, nil])
    }
}
