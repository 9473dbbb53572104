import Formats
import Numbering
import NumberingLists
import Testing

/// Lists of area codes and of carriers.
struct AreaCodeAndCarrierListTests {
    private static func entries<List: NumberingList>(_ text: String, of kind: List.Type) throws -> [List.Entry?] {
        let table = try ListTable<List>(Array(text.utf8))
        return table.records.map { record in
            switch table.list.read(record) {
            case .entry(let entry): return entry
            case .nothing: return nil
            case .malformed(let problem):
                Issue.record("\(problem)")
                return nil
            case .wrong(let error):
                Issue.record("\(error)")
                return nil
            }
        }
    }

    @Test("NANPA's NPA report: a date above the header, codes not in service, and non-geographic services")
    func report() throws {
        let text = """
            File Date,03/04/2020
            NPA_ID,type_of_code,ASSIGNABLE,USE,LOCATION,COUNTRY,IN_SERVICE,STATUS,OVERLAY,OVERLAY_COMPLEX,SERVICE,TIME_ZONE
            200,Easily Recognizable Code,Yes,N,,,N,,,,,
            201,General Purpose Code,Yes,G,NJ,US,Y,,Yes,201/551,,E
            204,General Purpose Code,Yes,G,MANITOBA,CANADA,Y,Active,Yes,204/431,,C
            500,Easily Recognizable Code,Yes,N,NANP AREA,,Y,,,500/533,Non-Geographic Services,E
            """
        let entries = try Self.entries(text, of: AreaCodeList.self)
        #expect(entries.map { $0?.areaCode.description } == [nil, "1-201", "1-204", "1-500"])
        #expect(entries.map { $0?.status } == [nil, .open, .open, .open])
        #expect(entries.map { $0?.kind } == [nil, .geographic, .geographic, .nongeographic])
        #expect(entries.map { $0?.place } == [nil, "NJ", "MANITOBA", "Non-Geographic Services"])
        #expect(entries.map { $0?.country } == [nil, "US", "CA", nil])
        #expect(entries.map { $0?.overlay } == [nil, "201/551", "204/431", "500/533"])
    }

    @Test("A list of area codes with the registry's own columns")
    func own() throws {
        let text =
            "areaCode,status,kind,place,latitude,longitude,version\n1-212,closed,non-geographic,NY,40.75,-73.98,3\n44-20,,,,,,\n"
        let entries = try Self.entries(text, of: AreaCodeList.self)
        let position = GeographicPosition(latitudeMicrodegrees: 40_750_000, longitudeMicrodegrees: -73_980_000)
        #expect(entries.first??.position == position)
        #expect(entries.first??.status == .closed)
        #expect(entries.first??.kind == .nongeographic)
        #expect(entries.last??.areaCode == AreaCode("44-20"))
    }

    @Test("Carriers are read from a carrier list or a CO code list, whose state column is not the holder's state")
    func carriers() throws {
        let own = try Self.entries(
            "ocn,company,state,companyType,status,routing_number\n555A,\"Example, Inc.\",ny,clec,inactive,2385550000\n",
            of: CarrierList.self
        )
        #expect(own.first??.company == "Example, Inc.")
        #expect(own.first??.state == "NY")
        #expect(own.first??.companyType == .clec)
        #expect(own.first??.isActive == false)
        #expect(own.first??.routingNumber?.description == "+12385550000")
        let codes = "State\tNPA-NXX\tOCN\tCompany\tUse\nNY\t238-320\t555A\tEXAMPLE\tAS\nNY\t238-321\tNONE\tNONE\tUA\n"
        let holders = try Self.entries(codes, of: CarrierList.self)
        #expect(holders.map { $0?.company } == ["EXAMPLE", nil])
        #expect(holders.first??.state == nil)
    }
}
