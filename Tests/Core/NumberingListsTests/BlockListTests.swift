import Formats
import Numbering
import NumberingLists
import Testing

/// CO code and block lists in the formats that numbering administrators publish, with made-up data.
struct BlockListTests {
    /// The holder of each block, such as "1238310-4 555B", with "-" for none, and the errors for the other rows.
    private static func read(_ text: String) throws -> [String] {
        let table = try ListTable<BlockList>(Array(text.utf8))
        return table.records.map { record in
            switch table.list.read(record) {
            case .entry(let entry): "\(entry.prefix) \(entry.ocn)"
            case .nothing: "-"
            case .malformed(let problem): problem
            case .wrong(let error): "\(error.field) '\(error.value)'"
            }
        }
    }

    @Test("NANPA's CO code assignment records: tabs, padded cells, and one extra heading")
    func officeCodes() throws {
        let text = """
            State\tNPA-NXX\tOCN \tCompany                 \tRateCenter\tEffectiveDate\tUse\tAssignDate   \tInitial/Growth\tPooled Code \tIn Service  \tFile Updated 12/18/2026
            NY   \t238-320\t555A\t"EXAMPLE TELEPHONE, INC."\tEXAMPLEVL \t             \tAS  \t03/02/1998   \tI             \tN           \tYes
            NY   \t238-321\t555B\t"SAMPLE WIRELESS LLC"   \tEXAMPLEVL \t             \tAS  \t             \t              \tY           \tNo
            NY   \t238-322\t    \t                        \t          \t             \tUA  \t             \t              \tN           \tNo
            """
        #expect(try Self.read(text) == ["1238320 555A", "1238321 555B", "-"])
        let unused = try ListTable<BlockList>(Array(text.utf8)).list.unusedColumns
        #expect(!unused.contains("ratecenter") && unused.contains("in service") && !unused.contains("ocn"))
    }

    @Test("NANPA's assignment records of thousands-blocks, without a company type")
    func thousandsBlocks() throws {
        let text = """
            Region,State,NPA,NXX,X,STATUS,Contaminated (Y or N),Rate Center,Assigned To,OCN,Date Assigned
            4,NY,238,340,0,AS,N,EXAMPLEVL,"EXAMPLE TELEPHONE, INC.",555A,09/12/2023
            4,NY,238,340,1,RT,N,EXAMPLEVL,SAMPLE WIRELESS LLC,555B,02/01/2020
            4,NY,238,340,2,AV,Y,EXAMPLEVL,,,
            """
        #expect(try Self.read(text) == ["1238340-0 555A", "1238340-1 555B", "-"])
    }

    @Test("Canada's CO code status, with a row that has only the date")
    func canada() throws {
        let text = """
            "NPA","CO Code (NXX)","Status","Pooled","Exchange Area","Province","Company","OCN","Date Assigned","Remarks"
            "","","","","","","","","","2026-12-18"
            "238","200","In Service","N","Exempleville","QC","Exemple Mobilité","555A","2001-02-03",""
            "238","201","Assigned","N","Exempleville","QC","Exemple Mobilité","555A","",""
            "238","202","Available","N","","","","","",""
            "238","211","For Special Use","N","","","Everybody","555A","",""
            "238","212","Being Recovered","N","","","","555A","",""
            """
        #expect(try Self.read(text) == ["-", "1238200 555A", "1238201 555A", "-", "-", "-"])
    }

    @Test("LERG extracts: block A means the entire CO code, and future-dated changes are not applied")
    func lerg() throws {
        let text = """
            LATA|LATA_NAME|STATUS|EFF_DATE|NPA|NXX|BLOCK_ID|COC_TYPE|AOCN|OCN|SWITCH|BLK_1000_POOL
            132|EXAMPLE||  |238|345|A|EOC|555Z|555A|EXMPNYXXDS0|Y
            132|EXAMPLE||  |238|345|7|EOC|555Z|555B|EXMPNYXXDS0|Y
            132|EXAMPLE|D|01/31/2027|238|345|8|EOC|555Z|555B|EXMPNYXXDS0|Y
            """
        #expect(try Self.read(text) == ["1238345 555A", "1238345-7 555B", "status 'D'"])
    }

    @Test("A row without a heading is npa, nxx, x, ocn and company type")
    func plain() throws {
        #expect(try Self.read("238,310,,555A,CLEC\n238,310,4,555b,\n") == ["1238310 555A", "1238310-4 555B"])
    }

    @Test("A CO code shared by several carriers has no holder, and each carrier holds its own blocks")
    func sharedCode() throws {
        #expect(try Self.read("238,310,,MULT,\n238,310,4,555B,\n238,311,,NONE,\n") == ["-", "1238310-4 555B", "-"])
    }

    @Test("A title as wide as the table is not a row, and spreadsheet-formatted numbers are read as codes")
    func titleRow() throws {
        let text = "Blocks of 2026,,,,\n,,,,\nnpa,nxx,x,ocn,company_type\n238.0,３１０,4.0,555B,ＣＬＥＣ\n"
        #expect(try Self.read(text) == ["1238310-4 555B"])
    }

    @Test(
        "A block is never read as an entire CO code, whatever its column's name or its digit's position",
        arguments: [
            "NPA-NXX,Blk,OCN\n238-310,4,555B", "NPA,NXX,Thousands Block,OCN\n238,310,4,555B",
            "NPA-NXX,OCN\n238-310-4,555B",
            "npanxx;ocn\n2383104;555B", "NPA-NXX-X,OCN\n238-310-4XXX,555B", "block,ocn\n1238310-4,555B",
            "npa,nxx,block,ocn\n238,310,238-310-4,555B", "NPA-NXX,x,OCN\n238-310-4,4,555B",
            "NPA-NXX,x,OCN\n238-310-4,,555B",
        ]
    )
    func blocks(text: String) throws {
        #expect(try Self.read(text) == ["1238310-4 555B"])
    }

    @Test("An invalid cell is reported with its value")
    func wrongCells() throws {
        let text = """
            npa,nxx,x,ocn,company_type,status
            238,3104,,555A,CLEC,AS
            238.5,310,,555A,CLEC,AS
            238,310,44,555A,CLEC,AS
            238,310,4,341,CLEC,AS
            238,310,4,555A,PIGEON,AS
            238,310,4,555A,CLEC,perhaps
            238,310,4
            238,310,4,555A,CLEC,AS,more
            238,310,4,555A,Wireless,In Service,
            """
        #expect(
            try Self.read(text) == [
                "nxx '3104'", "npa '238.5'", "x '44'", "ocn '341'", "company_type 'PIGEON'", "status 'perhaps'",
                "has 3 fields instead of 6", "has 7 fields instead of 6", "1238310-4 555A",
            ]
        )
        #expect(try Self.read("npa-nxx,x,ocn\n238-310-4,5,555A\n238310.0,,555A") == ["x '5'", "npa-nxx '238310.0'"])
    }

    @Test(
        "A header with a missing or ambiguous column is rejected with the column's name",
        arguments: [
            ("npa,nxx,x\n", "ocn"), ("npa,ocn\n", "nxx"), ("npa,nxx,ocn,OCN\n", "ocn"),
            ("npa,nxx,ocn,company code\n", "ocn"),
            ("npa,nxx,ocn,th. blk no\n", "th. blk no"), ("npa,nxx,ocn,use,status\n", "use"),
        ]
    )
    func headings(text: String, column: String) {
        let problem = #expect(throws: ListProblem.self) { try Self.read("Blocks of today\n" + text) }
        guard case .heading(let error, 2) = problem else {
            Issue.record("\(problem.map { "\($0)" } ?? "no problem")")
            return
        }
        #expect(error.field == column)
    }

    @Test("A block's LRN is parsed, and so is the list that this program prints")
    func routing() throws {
        let text = """
            block,ocn,companyType,status,version,updatedAt,routingNumber
            1212736-1,9104,RBOC,settled,1,2026-01-31T12:00:00.000Z,+12125550000
            1212737,073H,,changing,2,2026-01-31T12:00:00.000Z,
            """
        let table = try ListTable<BlockList>(Array(text.utf8))
        let entries = table.records.compactMap { record -> BlockList.Entry? in
            if case .entry(let entry) = table.list.read(record) { entry } else { nil }
        }
        #expect(entries.map(\.prefix.description) == ["1212736-1", "1212737"])
        #expect(entries.map { $0.routingNumber?.description } == ["+12125550000", nil])
        #expect(try Self.read("npa-nxx,ocn,lrn\n238-310,555A,12") == ["lrn '12'"])
    }
}
