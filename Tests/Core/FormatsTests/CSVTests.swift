import Formats
import Testing

/// CSV as people and spreadsheets write it.
struct CSVTests {
    /// Parses a text in chunks of the given size.
    private static func records(_ text: String, piece: Int) -> [CSVRecord] {
        records(Array(text.utf8), piece: piece)
    }

    private static func records(_ bytes: [UInt8], piece: Int) -> [CSVRecord] {
        var reader = CSVReader()
        var records: [CSVRecord] = []
        for start in stride(from: 0, to: bytes.count, by: piece) {
            reader.read(Array(bytes[start..<min(start + piece, bytes.count)])) { records.append($0) }
        }
        reader.finish { records.append($0) }
        return records
    }

    @Test("Fields, quotes, line ends and line numbers", arguments: [1, 2, 3, 1000])
    func forms(piece: Int) {
        let text = "a,b\r\n\"1,2\",\"say \"\"hi\"\"\"\n\"two\nlines\",x\n,\rlast,one"
        let records = CSVTests.records(text, piece: piece)
        #expect(
            records.map(\.fields) == [
                ["a", "b"], ["1,2", "say \"hi\""], ["two\nlines", "x"], ["", ""], ["last", "one"],
            ]
        )
        #expect(records.map(\.line) == [1, 2, 3, 5, 6])
        #expect(records.allSatisfy { $0.problem == nil })
    }

    @Test("Whitespace around a field is trimmed, but whitespace inside quotes is kept", arguments: [1, 1000])
    func blanks(piece: Int) {
        let text = "a , b,\t c \n \"1,2\" , \" x \" ,\"y\"\t\n   \n"
        let records = CSVTests.records(text, piece: piece)
        #expect(records.map(\.fields) == [["a", "b", "c"], ["1,2", " x ", "y"], [""]])
        #expect(records.last?.fields == [""] && records.last?.problem == nil)
    }

    @Test("Every short text parses the same in one piece and byte by byte")
    func pieces() {
        let symbols = Array("a,\" =\n\r'".utf8)
        for seed in 0..<(symbols.count * symbols.count * symbols.count * symbols.count) {
            var rest = seed
            let begin = (0..<4).map { _ in
                defer { rest /= symbols.count }
                return symbols[rest % symbols.count]
            }
            let text = begin + Array(",b \r\n\tc,\n".utf8)
            let (whole, parts) = (CSVTests.records(text, piece: 100), CSVTests.records(text, piece: 1))
            #expect(whole == parts, "\(String(decoding: begin, as: UTF8.self).debugDescription)")
        }
    }

    @Test("A malformed row is reported with its line number, and parsing continues", arguments: [1, 1000])
    func malformed(piece: Int) {
        let records = CSVTests.records("h\na\"b,c\nok\n\"x\"y\nok\n", piece: piece)
        #expect(records.map(\.problem) == [nil, .quoteInsideField, nil, .textAfterQuote, nil])
        #expect(records.map(\.line) == [1, 2, 3, 4, 5])
    }

    @Test("A quotation mark that is never closed costs one line, not the rest of the file", arguments: [1, 4096])
    func openQuote(piece: Int) {
        let rows = (0..<20_000).map { "\($0),x" }.joined(separator: "\r\n")
        let records = CSVTests.records("a,b\r\n\"1,2\r\n" + rows + "\r\n", piece: piece)
        #expect(records.count == 20_002)
        #expect(records[1].problem == .quoteNotClosed)
        #expect(records[1].line == 2)
        #expect(records[2].fields == ["0", "x"])
        #expect(records.last?.line == 20_002)
    }

    @Test("An endless line is rejected as too long, and memory stays bounded")
    func endlessLine() {
        let bytes = Array(repeating: UInt8(ascii: "x"), count: 1_000_000) + Array("\nok,1\n".utf8)
        let records = CSVTests.records(bytes, piece: 4096)
        #expect(records.map(\.problem) == [.tooLong, nil])
        #expect(records.map(\.line) == [1, 2])
    }

    @Test("Many misplaced quotation marks do not slow down parsing", .timeLimit(.minutes(20)))
    func manyQuotes() {
        // Each line ends within quotation marks, if those after a mistake count. Quadratic parsing would hang.
        let text = String(repeating: "a\"b,\"c\n", count: 200_000)
        #expect(CSVTests.records(text, piece: 65_536).count == 200_000)
    }

    @Test("Invalid byte sequences make a row malformed")
    func notUTF8() {
        #expect(
            CSVTests.records([0x61, 0x0A, 0xFF, 0x0A, 0x62, 0x0A], piece: 10).map(\.problem) == [
                nil, .invalidText, nil,
            ]
        )
    }

    @Test("Written CSV can be read back")
    func roundTrip() {
        let rows = [["a", "b c", "d,e"], ["\"", "x\ny", ""], [""], [" lead", "trail ", "\ttab"], ["ü", "😀", "\r"]]
        var writer = CSVWriter()
        for row in rows { writer.write(row) }
        #expect(CSVTests.records(writer.bytes, piece: 3).map(\.fields) == rows)
    }

    @Test("A formula is escaped as text and round-trips; phone numbers and numeric values are not escaped")
    func formulas() {
        let row = [
            "=1+1", "+1 212 555", "-2+3", "@SUM(A1)", "\t=1", "'=1", "''", "'t was", "=\"1\"", "+12125550123", "-73.98",
            "+",
        ]
        var writer = CSVWriter()
        writer.write(row)
        let text = String(decoding: writer.bytes, as: UTF8.self)
        #expect(
            text
                == "'=1+1,'+1 212 555,'-2+3,'@SUM(A1),\"'\t=1\",''=1,'','t was,\"'=\"\"1\"\"\",+12125550123,-73.98,'+\n"
        )
        #expect(CSVTests.records(writer.bytes, piece: 1000).map(\.fields) == [row])
    }

    @Test("A field is quoted if a formula follows a semicolon or a tab in it")
    func innerFormulas() {
        var writer = CSVWriter()
        writer.write(["x;=1+1", "y\t@A1", "sip:1@a;user=phone"])
        #expect(String(decoding: writer.bytes, as: UTF8.self) == "\"x;=1+1\",\"y\t@A1\",sip:1@a;user=phone\n")
    }

    @Test("A numeric value that a spreadsheet wraps in a formula is read as that value")
    func textFormulas() {
        let records = CSVTests.records("=\"0341\",x\n\"=\"\"0341\"\"\",\"x\"\n", piece: 1000)
        #expect(records.map(\.fields) == [["0341", "x"], ["0341", "x"]])
        #expect(records.allSatisfy { $0.problem == nil })
    }

    @Test("The header finds columns by name, whatever the case and the spaces around")
    func header() {
        let header = CSVHeader(CSVRecord(line: 1, fields: ["NPA", " nxx ", "x"]))
        #expect(header.index(of: "npa") == 0)
        #expect(header.index(of: "nxx") == 1)
        #expect(header.index(of: "ocn") == nil)
    }
}
