import Numbering
import NumberingLists
import Testing

struct ListedPINsTests {
    private static let generated = PINText(bits: 37 * 0x12_3456_789A_BCDE)?.text ?? ""

    private func pins(_ listed: ListedPINs) throws -> [String?] {
        try listed.pins(of: RoutedNumbers(listed.text, limit: 100)).map { $0?.text }
    }

    @Test(
        arguments: [
            "2125550100-0101, @\n2125550102", "2125550100 2125550101\t@\r\n\r\n2125550102",
            "020 7946 0000;\"@\"\n020 7946 0001;@\n020 7946 0002",
            "Dental, Inc.\nNumber,Porting PIN\n2125550100-0101,@\n2125550102,",
            "Number,VM PIN,PortOutPIN\n2125550100-0101,111222,@\n2125550102,111222,",
            "PAC|Number\n@|2125550100-0101\n|2125550102",
            "Number;Name, first;PIN\n2125550100-0101;A, B;@\n2125550102;C;",
            "2125550100,Al,@\n2125550101,Bo,@\n2125550102,Cy,",
        ],
        [generated, generated.replacing("-", with: ""), "48203917"]
    )
    func found(list: String, pin: String) throws {
        let (listed, expected) = (ListedPINs(list.replacing("@", with: pin)), try PINText(pin).text)
        #expect(!(listed.text + listed.masked).contains(pin))
        #expect(try pins(listed) == [expected, expected, nil])
        #expect(try pins(ListedPINs(listed.masked, kept: listed.pins)) == [expected, expected, nil])
        #expect(throws: NumberTexts.Problem.self) { try pins(ListedPINs(listed.masked)) }
    }

    @Test(arguments: [
        "2125550100,2125550101", "1-212-555-0100", "2125550100,Reception 101", "2125550100,Room101",
        "Number,Account\n2125550100,482039", "2125550100,2026-12-24", "Number,VM PIN\n2125550100,482039",
    ])
    func none(list: String) {
        #expect(ListedPINs(list).masked == list)
    }

    @Test(
        "The PIN of an account is hidden, and is no porting PIN",
        arguments: ["Account PIN", "AcctPIN", "Acct. Passcode", "PIN/Password", "Losing Carrier PIN", "Kunden-PIN"],
        ["4821", "482193"]
    )
    func accountPIN(heading: String, pin: String) throws {
        let listed = ListedPINs("TN,Account Number,\(heading)\n2125550100,4711,\(pin)\n2125550101,4712,9\(pin)")
        #expect(!(listed.text + listed.masked).contains(pin))
        var mapping: ColumnMapping = ColumnMapping()
        mapping.listUse = .portIn(due: nil)
        let list = try RoutedNumbers(listed.text, limit: 9, mapping: mapping)
        #expect(try listed.pins(of: list) == [nil, nil])
        #expect(list.portRows.count == 2 && list.unusedColumns == [heading.lowercased()])
    }

    @Test("A generated PIN counts under any heading", arguments: [generated, generated.replacing("-", with: "")])
    func generatedUnderAccount(pin: String) throws {
        let listed = ListedPINs("Number,Account PIN\n2125550100,\(pin)\n2125550101,482193")
        #expect(try pins(listed) == [Self.generated, nil] && !listed.masked.contains(pin))
        #expect(try pins(ListedPINs(listed.masked, kept: listed.pins)) == [Self.generated, nil])
    }

    @Test func bothKindsOfPIN() throws {
        let listed = ListedPINs("Account PIN,Number,PIN\n4821,2125550100,48203917")
        #expect(try pins(listed) == ["48203917"] && !listed.masked.contains("4821"))
    }

    @Test func shortPINNamesItsColumn() {
        let problem = #expect(throws: NumberTexts.Problem.self) { try pins(ListedPINs("TN,Passcode\n2125550100,4821")) }
        #expect(problem?.description.contains("the column 'passcode'") == true && problem?.isAboutColumns == true)
    }

    @Test(arguments: [("07700900123,511111", "2=lrn"), ("Number,Door PIN\n2125550100,482039", "Door PIN=ignore")])
    func mapped(list: String, column: String) throws {
        #expect(ListedPINs(list).masked != list)
        #expect(ListedPINs(list, mapping: try ColumnMapping(columns: [column], states: [])).masked == list)
    }

    @Test(arguments: [
        "2125550100,7Q4M-K2X-9F3T-5", "2125550100\n7Q4M-K2XD-9F3T-5", "2125550100,482039,482040",
        "Number,PIN\n2125550100,7Q4M",
    ])
    func refused(list: String) {
        let problem = #expect(throws: NumberTexts.Problem.self) { try pins(ListedPINs(list)) }
        #expect(problem?.description.hasPrefix("line ") == true && !ListedPINs(list).masked.contains("7Q4M"))
    }
}
