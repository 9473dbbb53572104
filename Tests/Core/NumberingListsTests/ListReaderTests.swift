import Formats
import NumberingLists
import Testing

/// When a reader stops.
struct ListReaderTests {
    @Test func stopsAtItsLimit() {
        var pieces = 0
        let endless = TableRows(TableReader(NumberList.vocabulary(ColumnMapping()))) {
            pieces += 1
            return Array((pieces == 1 ? "number\n" : String(repeating: "2385550100\n", count: 1_000)).utf8)
        }
        #expect(throws: ListProblem.tooManyRows(limit: 10)) {
            var reader = try ListReader<NumberList>(endless, limit: .rows(10), mapping: ColumnMapping())
            while try reader.next() != nil {}
        }
        #expect(pieces < 10)
    }

    @Test(
        "A table with a known heading is streamed, and its last row can still stop it",
        arguments: ["", "2385559999"]
    )
    func streams(lastCell: String) throws {
        var pieces: Int = 0
        let open = { (reader: TableReader) -> TableRows in
            pieces = 0
            return TableRows(reader) {
                pieces += 1
                let rows: String = pieces == 1 ? "Number,Other\n" : String(repeating: "2385550100,\n", count: 1_000)
                return pieces > 40 ? nil : Array((pieces == 40 ? "2385550101,\(lastCell)\n" : rows).utf8)
            }
        }
        var rows: NumberRows = try NumberRows(limit: .numbersInRanges(9), mapping: ColumnMapping(), open: open) {
            throw CancellationError()
        }
        guard lastCell.isEmpty else {
            let problem = #expect(throws: NumberTexts.Problem.self) { try rows.checkAhead() }
            #expect(problem?.isAboutColumns == true)
            return
        }
        try rows.checkAhead()
        #expect(try rows.next(atMost: 1).map(\.record.line) == [2] && pieces < 30)
        #expect(try rows.next(atMost: .max).count == 38_000)
    }

    @Test(arguments: [",\n", ",", ",48203917\r\n"])
    func overlongListIsNotParsed(ending: String) {
        let text = String(repeating: "2385550100" + ending, count: 30_000)
        // Any parsing would end with another problem.
        Reading.$client.withValue(Reading.Client { true }) {
            let pins = ListedPINs(text, limit: 20_000)
            #expect(pins.problem == .tooMany(limit: 20_000) && pins.masked.isEmpty)
            #expect(throws: NumberTexts.Problem.tooMany(limit: 20_000)) { try RoutedNumbers(text, limit: 20_000) }
        }
    }

    @Test func stopsWhenItsClientLeaves() {
        Reading.$client.withValue(Reading.Client { true }) {
            #expect(throws: ListProblem.table(.abandoned)) { try ListTable<NumberList>(Array("tn\n2385550100".utf8)) }
            #expect(throws: NumberTexts.Problem.abandoned) { try NumberTexts.read("2385550100", limit: 9) }
            #expect(ListedPINs("2385550100,48203917").problem == .abandoned)
        }
    }
}
