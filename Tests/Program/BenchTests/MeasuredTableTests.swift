import Bench
import Formats
import Testing

struct MeasuredTableTests {
    @Test("A table produces valid JSON for any cell contents")
    func json() throws {
        let table = MeasuredTable(columns: ["a", "b", "c", "d"], rows: [["3", "all change", "7.80", "inf"]])
        let expected = try JSONParser.parse(#"[{"a": "3", "b": "all change", "c": 7.80, "d": "inf"}]"#)
        #expect(try JSONParser.parse(table.json.bytes) == expected)
    }
}
