import Formats
import Testing

/// Input that would take far more memory or time than its size suggests.
struct ParserLimitTests {
    private static func problem(_ json: String) -> String? {
        do throws(JSONError) {
            _ = try JSONParser.parse(json)
            return nil
        } catch {
            return error.detail
        }
    }

    @Test("JSON has limits on its values, strings and names")
    func json() {
        let values = "[" + String(repeating: "0,", count: 1_000_000) + "0]"
        #expect(Self.problem(values) == "a document can have at most 1000000 values")
        let text = { (count: Int) in "\"" + String(repeating: "x", count: count) + "\"" }
        #expect(Self.problem(text(1 << 20 + 1)) == "this string can have at most 1048576 bytes")
        #expect(Self.problem("{\(text(1_001)):0}") == "this string can have at most 1000 bytes")
    }

    @Test("A duplicate name is found in an object of any size", arguments: [1, 31, 32, 33, 999])
    func duplicates(count: Int) {
        let members = (0..<count).map { "\"é\($0)\":0," }.joined()
        #expect(Self.problem("{\(members)\"other\":0}") == nil)
        for name in [0, count - 1] {
            #expect(Self.problem("{\(members)\"\\u00e9\(name)\":0}") == "duplicate member name")
        }
    }

    @Test("An endless line of empty fields is not kept")
    func endlessLine() {
        var (reader, records) = (CSVReader(), [CSVRecord]())
        reader.read([UInt8](repeating: UInt8(ascii: ","), count: 300_000)) { records.append($0) }
        reader.finish { records.append($0) }
        #expect(records.map(\.problem) == [.tooLong])
        #expect(records.map(\.fields.count).allSatisfy { $0 < 70_000 })
    }

    @Test("A row keeps only the possible columns, and is reported if that loses a value")
    func wideRow() throws {
        var (reader, records) = (TableReader(TableVocabulary { $0 == "number" }), [CSVRecord]())
        let row = "1" + String(repeating: ",", count: 5_000)
        try reader.read(Array("number,name\n\(row)\n\(row)x\n".utf8)) { records.append($0) }
        try reader.finish { records.append($0) }
        #expect(records.map(\.fields.count) == [1_000, 1_000])
        #expect(records.map(\.problem) == [nil, .tooWide])
    }
}
