import Compression
import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

/// Blank cells, status columns and the open pool in imports of numbers.
struct ImportSafetyTests {
    @discardableResult
    private func load(_ csv: String, _ api: APIFixture, _ query: String = "") async throws -> Reply {
        let path = "/v1/numbers/import" + query
        return try await api.ask(.post, path, as: api.core.verizonToken, csv, headers: [.contentType: "text/csv"])
    }

    @Test("A blank cell clears a value and is counted, unless blank cells keep their values")
    func blankCells() async throws {
        let api = try await APIFixture()
        let show = { try await api.ask(.get, "/v1/numbers/+12122200100", as: api.core.verizonToken) }
        try await load("number,cnam,reference\n2122200100,OLD,A-1\n2122200101,OLD,A-2", api)
        let file = "number,cnam,reference\n2122200100,NEW,\n2122200101,,\n2122200102,,"
        #expect(try await load(file, api, "?dryRun=true")["cleared"]?.integer == 3)
        let kept = try await load(file, api, "?blankCells=keep")
        #expect(kept["cleared"] == nil && kept["changed"]?.integer == 2 && kept["unchanged"]?.integer == 1)
        let number = try await show()
        #expect(number["cnam"] == "NEW" && number["reference"] == "A-1")
        #expect(try await load(file, api)["cleared"]?.integer == 3)
        #expect(try await show()["reference"]?.string == nil)
    }

    @Test("A workbook that hides a row is refused", arguments: ["numbers/import", "numbers/take-over"])
    func hiddenRow(path: String) async throws {
        let api: APIFixture = try await APIFixture()
        let rows: String = """
            <table-row><table-cell><p>number</p></table-cell><table-cell><p>ocn</p></table-cell></table-row>\
            <table-row visibility='filter'><table-cell><p>2122200100</p></table-cell>\
            <table-cell><p>9104</p></table-cell></table-row>
            """
        let zip: ZipWriter = ZipWriter()
        zip.begin("content.xml")
        zip.write(Array("<document><spreadsheet><table name='A'>\(rows)</table></spreadsheet></document>".utf8))
        let reply: Reply = try await api.ask(
            .post,
            "/v1/" + path,
            bytes: zip.finish(),
            headers: [.contentType: "text/csv", .authorization: "Bearer " + api.core.administratorToken]
        )
        #expect(reply["code"] == "malformed-csv" && reply.text.contains("hides row 2; unhide"), "\(reply.text)")
        #expect(try await api.items("/v1/numbers").isEmpty)
    }

    @Test("An import takes no number from the open pool in an area code where its carrier has a block", .inEachCountry)
    func openPool() async throws {
        let api = try await APIFixture()
        let (inBlock, mistyped, owned) = ("\(home)2127361015", "\(home)2127631015", "\(home)2127631016")
        #expect(try await load("number\n\(owned)", api)["changed"] == 1)
        let grant = #"{"block": "\#(home.block("212736-1"))", "ocn": "9104"}"#
        try await api.must(.post, "/v1/blocks", as: api.core.administratorToken, grant)
        let file = """
            number,state,cnam
            \(inBlock),assigned,A
            \(mistyped),assigned,B
            \(owned),assigned,C
            \(home)2127631017,reserved,
            \(home)2127631018,administrative,
            \(home)2127631019,aging,
            """
        for query in ["?dryRun=true", ""] {
            let reply = try await load(file, api, query)
            #expect(reply.rejectedLines == [3, 5, 6] && reply["changed"] == 2 && reply["unchanged"] == 1)
            #expect(reply.text.contains("outside your blocks"))
            #expect(reply["problems"]?.elements?.map { $0["remedy"] } == Array(repeating: "allocateFirst", count: 3))
        }
        #expect(try await api.items("/v1/numbers").compactMap { $0["number"]?.string } == [inBlock, owned])
        // Another carrier has no block there.
        let other = try await api.sync("number,ocn\n\(mistyped),073H", as: api.core.administratorToken)
        #expect(other["changed"] == 1)
    }

    @Test("Where a country records no area codes, the first digit stands for one")
    func openPoolWithoutAreaCodes() async throws {
        let api = try await APIFixture()
        let grant = #"{"block": "525512345000-525512345999", "ocn": "9104"}"#
        try await api.must(.post, "/v1/countries", as: api.core.administratorToken, TestPlans.mexico)
        try await api.must(.post, "/v1/blocks", as: api.core.administratorToken, grant)
        let reply = try await load("number\n+525512345678\n+525521345678\n+523312345678", api)
        #expect(reply.rejectedLines == [3] && reply["changed"] == 2)
    }

    @Test("A column that may be the status has to be mapped or ignored, even with one value in every row")
    func uniformStatus() async throws {
        let api = try await APIFixture()
        let file = "number,Status\n2122200100,W\n2122200101,W"
        #expect(try await load(file, api, "?unknownColumns=ignore").status == 422)
        #expect(try await load(file + "\n2122200102,D", api, "?unknownColumns=ignore").status == 422)
        let reply = try await load(file, api, "?columns=Status%3Dstate&statuses=W%3Dassigned")
        #expect(reply["changed"]?.integer == 2 && reply["warnings"] == nil)
    }
}
