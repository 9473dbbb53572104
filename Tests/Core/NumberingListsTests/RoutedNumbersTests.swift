import Numbering
import NumberingLists
import Testing

/// The routing that the rows of a port order's file give their numbers.
struct RoutedNumbersTests {
    private static func read(_ text: String, _ columns: [String] = []) throws -> RoutedNumbers {
        try RoutedNumbers(text, limit: 100, mapping: try ColumnMapping(columns: columns, states: []))
    }

    private static func problem(_ text: String, _ columns: [String] = []) -> String {
        #expect(throws: NumberTexts.Problem.self) { try read(text, columns) }?.description ?? ""
    }

    @Test(
        "An LRN column is the routing of its row",
        arguments: [
            ("number,LRN\n212-736-1001,212-739-0000", []),
            ("number,New LRN\n212-736-1001,212-739-0000", []),
            ("Location Routing Number;TN\n212-739-0000;212-736-1001\n", []),
            ("Line,LRN\n212-736-1001,212-739-0000", ["Line=number"]),
            ("Line,LRN\n212-736-1001,212-739-0000", ["1=number"]),
            ("number,Switch\n212-736-1001,212-739-0000", ["Switch=lrn"]),
            ("212-736-1001,212-739-0000", ["1=number", "2=routingNumber"]),
            ("212-736-1001,212-739-0000", ["2=lrn"]),
        ] as [(String, [String])]
    )
    func lrn(text: String, columns: [String]) throws {
        let list = try Self.read(text, columns)
        let expected = try PortRouting.Changes(routingNumber: "+12127390000")
        #expect(list.texts == ["212-736-1001"] && list.unusedColumns.isEmpty)
        #expect(list.groups.map(\.numbers) == [list.texts] && list.groups.map(\.changes) == [expected])
    }

    @Test("A range shares its row's routing, and a blank or missing cell leaves the order's value")
    func fields() throws {
        let list = try Self.read(
            """
            From,To,LRN,SIP address,Caller name,Customer
            2385550100,2385550102,2385550900,sip:sbc.example.net,FRONT DESK,A-1
            2385550110,, ,,SALES
            """
        )
        let full = try PortRouting.Changes(
            routingNumber: "+12385550900",
            reachability: "sip:sbc.example.net",
            cnam: "FRONT DESK",
            customer: "A-1"
        )
        let blank = try PortRouting.Changes(routingNumber: "", reachability: "", cnam: "SALES", customer: "")
        #expect(list.groups.map(\.numbers.count) == [3, 1] && list.groups.map(\.changes) == [full, blank])
    }

    @Test("Naming the LRN's column by its position keeps the ranges")
    func position() throws {
        let list = try Self.read("From,Count,Switch\n2385550100,50,2387770000", ["3=lrn"])
        #expect(list.groups.map(\.numbers.count) == [50] && list.unusedColumns.isEmpty)
    }

    @Test("A bad cell and a second routing name their lines")
    func mistakes() throws {
        #expect(Self.problem("number,LRN\n2385550100,2385550900\n2385550101,555").hasPrefix("line 3: lrn must"))
        #expect(Self.problem("number,cnam\n2385550100,#REF!").hasPrefix("line 2: cnam has a formula"))
        #expect(Self.problem("number,Switch\n2385550100,2385550900", ["Switch=lnr"]).contains("customer, lrn"))
        #expect(try Self.read("number,LRN\n").texts.isEmpty)
        let twice = "number,LRN\n2385550100-0102,2385550900\n+1 238 555 0101,"
        #expect(Self.problem(twice + "2385550901").hasPrefix("line 3: number has a different routing on line 2"))
        #expect(try Self.read(twice + "238-555-0900").groups.count == 1)
    }

    @Test("LRNs are never the numbers to port")
    func neverNumbers() {
        for text in ["LRN\n2385550900", "Site,New LRN\nBoston,2385550900\nAlbany,2385550901"] {
            #expect(Self.problem(text).contains("not numbers to port"), "\(text)")
        }
        for column in ["LRN=number", "2=number"] {
            #expect(Self.problem("Line,LRN\n2385550100,2385550900", [column]).contains("not numbers to port"))
        }
        #expect(Self.problem("2385550100,2387770000\n2385550101,2387770000").contains("several columns"))
    }

    @Test("Every column with data is read, ignored on request, or named")
    func unused() throws {
        let text = "number,Site,ZIP,Customer,Spare\n2385550100,Boston,02101,Acme,"
        #expect(try Self.read(text).unusedColumns == ["site", "zip"])
        let ignored = try Self.read(text, ["Site=ignore", "Customer=ignore"])
        #expect(ignored.unusedColumns == ["zip"] && ignored.groups.isEmpty)
        #expect(try Self.read("2385550100,Desk\n2385550101,Sales").unusedColumns == ["2"])
        #expect(try Self.read("number,order_id\n2385550100,9faae9a5-0de6-a075-c4f2-701c36e9f97e").doubt == nil)
        let plain = try Self.read("2385550100, 2385550101\n2385550102")
        #expect(plain.texts.count == 3 && plain.groups.isEmpty && plain.unusedColumns.isEmpty)
    }
}
