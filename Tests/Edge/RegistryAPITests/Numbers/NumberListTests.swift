import Formats
import HTTPTypes
import RegistryTestSupport
import Testing
import Workbooks

/// Ranges, workbooks and files that went through a spreadsheet.
struct NumberListTests {
    @discardableResult
    private func load(_ csv: String, _ api: APIFixture, query: String = "") async throws -> Reply {
        try await api.ask(
            .post,
            "/v1/numbers/import" + query,
            as: api.core.verizonToken,
            csv,
            headers: [.contentType: "text/csv"]
        )
    }

    private func details(_ reply: Reply) -> [String] {
        reply["problems"]?.elements?.compactMap { $0["detail"]?.string } ?? []
    }

    @Test("An order takes ranges, and a lookup keeps one row per entry unless it is asked to expand them")
    func ranges() async throws {
        let api = try await APIFixture()
        let (token, numbers) = (api.core.verizonToken, #""numbers": ["+12122200100-0104", "+121222002XX"]"#)
        let order = try await api.ask(.post, "/v1/orders", as: token, #"{"operation": "allocate", \#(numbers)}"#)
        #expect(order["results"]?.elements?.count == 105, "\(order.text)")
        let kept = try await api.ask(.post, "/v1/numbers/lookup", as: token, "{\(numbers)}")
        #expect(kept["items"]?.elements?.count == 2)
        let all = try await api.ask(.post, "/v1/numbers/lookup", as: token, #"{\#(numbers), "expandRanges": true}"#)
        #expect(all["items"]?.elements?.count { $0["state"] == "assigned" } == 105)
        let large = #"{"operation": "allocate", "numbers": ["+12122200000 to +12122219999"]}"#
        #expect(try await api.ask(.post, "/v1/orders", as: token, large).status == 422)
    }

    @Test("A lookup as CSV has the rows of one as JSON, and no formula")
    func lookUpAsCSV() async throws {
        let api = try await APIFixture()
        try await load("number,type\n2122200101,voip", api)
        let asked = #""numbers": ["212-220-0101", "+12122200102", "+12129110000", "=1+1"], "since": "2020-01-01""#
        let json = try await api.must(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, "{\(asked)}")
        let csv = try await api.must(
            .post,
            "/v1/numbers/lookup",
            as: api.core.telnyxToken,
            #"{\#(asked), "csv": true}"#
        )
        var (reader, rows) = (CSVReader(), [[String]]())
        reader.read(Array(csv.text.utf8)) { rows.append($0.fields) }
        #expect(rows[0] == ["number", "state", "ocn", "assignee", "type", "obstacles", "disconnected", "detail"])
        let wanted = json["items"]?.elements?.map { item in
            rows[0].map { item[$0]?.text ?? item[$0]?.elements?.compactMap(\.text).joined(separator: ", ") ?? "" }
        }
        #expect(Array(rows.dropFirst()) == wanted && rows[1].prefix(3) == ["+12122200101", "assigned", "9104"])
        #expect(
            csv.text.contains("\n'=1+1,") && csv.headers.contains { $0.name.rawName == "E164-Count" && $0.value == "2" }
        )
    }

    @Test("A dry run of an import lists old and new values and writes nothing")
    func dryRun() async throws {
        let api = try await APIFixture()
        try await load("number,cnam\n2122200101,OLD", api)
        for _ in 0..<2 {
            let reply = try await load("number,cnam\n2122200100-02,NEW", api, query: "?dryRun=true")
            #expect(reply["changed"]?.integer == 3 && reply.headers[.dryRun] == "true")
            let change: JSONValue = ["field": "cnam", "old": "OLD", "new": "NEW"]
            #expect(reply["overwrites"] == [["line": 2, "number": "+12122200101", "changes": [change]]])
        }
    }

    @Test("Values that only lost digits in a spreadsheet stay as they are, and edits apply")
    func leadingZeros() async throws {
        let api = try await APIFixture()
        let header = "number,reference,location_zip,otc,cnam\n"
        try await load(header + "2122200100,000471,02134,000123,A\n2122200101,12345678901234567,,,A", api)
        let saved = try await load(header + "2122200100,471,2134,123,A\n2122200101,12345678901234500,,,A", api)
        #expect(saved["unchanged"]?.integer == 2, "\(saved.text)")
        try await load(header + "2122200100,471.0,2134,123,EDITED\n2122200101,472,,,A", api)
        let export = try await api.ask(.get, "/v1/numbers/export?format=xlsx", as: api.core.verizonToken)
        let text = String(
            decoding: try TableContents(export.bytes, sizeLimit: 1 << 20) { _ in true }.readAll(),
            as: UTF8.self
        )
        for value in ["000471", "02134", "000123", "EDITED", "472"] { #expect(text.contains(",\(value),")) }
        let rows = "2122200100,000471,2116,123,A\n2122200102,,2116,,A\n2122200101,1.23457E+16,,,A"
        let rejected = details(try await load(header + rows, api))
        #expect(rejected.count == 3 && rejected.prefix(2).allSatisfy { $0.contains("leading zero of 02116") })
        #expect(rejected.last?.contains("rounded by a spreadsheet") == true)
    }

    @Test("An OCN that lost its leading zero is found")
    func shortOCN() async throws {
        let api = try await APIFixture()
        let admin = api.core.administratorToken
        try #require(
            try await api.ask(.post, "/v1/ocns", as: admin, #"{"ocn": "0341", "company": "Rural", "status": "active"}"#)
                .status == 201
        )
        for (path, line) in [("import", "0100"), ("take-over", "0101")] {
            let csv = "number,ocn\n212220\(line),341"
            let reply = try await api.ask(
                .post,
                "/v1/numbers/" + path,
                as: admin,
                csv,
                headers: [.contentType: "text/csv"]
            )
            #expect(try await api.ask(.get, "/v1/numbers/+1212220" + line, as: admin)["ocn"] == "0341", "\(reply.text)")
        }
    }

    @Test(arguments: ["/v1/blocks", "/v1/reports/utilisation"])
    func foreignAreaCodeIsRefused(path: String) async throws {
        let api = try await APIFixture()
        let reply = try await api.ask(.get, path + "?areaCode=44-20", as: api.core.administratorToken)
        #expect(reply.status == 422 && reply.text.contains("under +1"))
    }
}
