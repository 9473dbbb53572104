import Compression
import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

/// Carrier 9104 holds the block +1 212 220 0xxx in every test.
@Suite("NPAC download files")
struct NPACFileTests {
    private static let number = "/v1/numbers/+12122200001"

    private static func row(
        _ reason: Int,
        line: String = "0001",
        ocn: String = "073H",
        lrn: String = "3125550000",
        year: Int = 2021
    ) -> String {
        "\(year)|212220\(line)|\(lrn)|\(ocn)|\(year)0305142211|||||||||||\(ocn)|0|\(reason)\r"
    }

    private static func fileName(day: Int) -> String {
        "212220-212220.\(day)-06-2025120000.00-00-0000000000.99-99-9999999999"
    }

    private func registry() async throws -> APIFixture {
        let api = try await APIFixture()
        try await api.core.setDefaultLRNs(false)
        let block = #"{"block": "1212220-0", "ocn": "9104"}"#
        try #require(try await api.ask(.post, "/v1/blocks", as: api.core.administratorToken, block).status == 201)
        return api
    }

    @discardableResult
    private func load(_ text: String, into api: APIFixture, query: String = "") async throws -> Reply {
        let path = "/v1/numbers/take-over" + query
        let reply = try await api.ask(
            .post,
            path,
            as: api.core.administratorToken,
            text,
            headers: [.contentType: "text/csv"]
        )
        try #require(reply.status == 200, "\(reply.text)")
        return reply
    }

    private func route(_ api: APIFixture, _ path: String = number) async throws -> [JSONValue?] {
        let reply = try await api.ask(.get, path + "/route", as: api.core.verizonToken)
        return [reply["ocn"], reply["routingNumber"], reply["isPorted"]]
    }

    private func reason(_ reply: Reply) -> String { reply["problems"]?.elements?.first?["detail"]?.string ?? "" }

    @Test("A deletion makes a number route by its block, and an older file does not bring the route back")
    func deletion() async throws {
        let api = try await registry()
        let byBlock = try await route(api)
        try await load(Self.row(0), into: api)
        let ported = try await route(api)
        #expect(ported[0] == "073H" && ported[1] == "+13125550000")
        #expect(try await load(Self.row(1), into: api, query: "?dryRun=true")["changed"]?.integer == 1)
        #expect(try await route(api) == ported)
        let deleted = try await load(Self.row(1), into: api)
        let standing = try #require(deleted["standing"]?.elements?.first)
        #expect(deleted["changed"]?.integer == 1 && standing["state"] == "available" && standing["count"]?.integer == 1)
        #expect(try await load(Self.row(1), into: api)["unchanged"]?.integer == 1)
        #expect(reason(try await load(Self.row(0), into: api)).contains("newer data"))
        #expect(try await route(api) == byBlock)
        try await load(Self.row(0, year: 2023), into: api)
        #expect(reason(try await load(Self.row(1), into: api)).contains("newer data"))
        #expect(try await route(api) == ported)
        try await load("2023|2122200001||||||||||||||||1\r", into: api)
        #expect(try await route(api) == byBlock)
    }

    @Test(
        "Files give the same routes in any order, and so do the rows of one file",
        arguments: [[0, 1, 2, 3], [3, 2, 1, 0], [1, 0, 3, 2], [2, 3, 0, 1]]
    )
    func anyOrder(order: [Int]) async throws {
        let api = try await registry()
        func changes(_ line: String) -> [String] {
            [
                Self.row(0, line: line), Self.row(1, line: line),
                Self.row(0, line: line, ocn: "9104", lrn: "2125550000", year: 2023),
                Self.row(2, line: line, ocn: "9104", lrn: "2125560000", year: 2023),
            ]
        }
        for index in order + order { try await load(changes("0001")[index], into: api) }
        try await load(order.map { changes("0002")[$0] }.joined(), into: api)
        for path in [Self.number, "/v1/numbers/+12122200002"] {
            #expect(try await route(api, path).prefix(2) == ["9104", "+12125560000"])
        }
    }

    @Test("The dates in file names put changes of an LRN in order")
    func fileDates() async throws {
        let api = try await registry()
        let steps = [
            (day: 11, reason: 0, lrn: "3125550000", expected: "3125550000"),
            (day: 13, reason: 2, lrn: "3125560000", expected: "3125560000"),
            (day: 12, reason: 2, lrn: "3125570000", expected: "3125560000"),
            (day: 14, reason: 0, lrn: "3125550000", expected: "3125550000"),
        ]
        for step in steps {
            try await load(
                Self.row(step.reason, lrn: step.lrn),
                into: api,
                query: "?source=" + Self.fileName(day: step.day)
            )
            #expect(try await route(api)[1]?.string == "+1" + step.expected)
        }
    }

    @Test("A number that was changed in the registry is not ported, rerouted or deleted", arguments: [0, 1, 2])
    func managed(downloadReason: Int) async throws {
        let api = try await registry()
        try await load(Self.row(0), into: api)
        let before = try await route(api)
        #expect(try await api.ask(.patch, Self.number, as: api.core.telnyxToken, #"{"cnam": "ANNA"}"#).status == 200)
        let ocn = downloadReason == 0 ? "9104" : "073H"
        let reply = try await load(Self.row(downloadReason, ocn: ocn, lrn: "2125550000", year: 2023), into: api)
        #expect(reason(reply).contains("managed in this registry"))
        #expect(reply["standing"]?.elements?.first?["ocn"] == "073H")
        #expect(try await route(api) == before)
        #expect(try await load(Self.row(0), into: api)["unchanged"]?.integer == 1)
    }

    @Test("A number from a carrier's inventory is not deleted, keeps its lock, and loses the carrier's data in a port")
    func inventory() async throws {
        let api = try await registry()
        let table = """
            number,ocn,created_at,reference,lock
            2122200001,9104,2019-01-01,ACCOUNT-7,no
            2122200002,9104,2019-01-01,,yes
            """
        try await load(table, into: api)
        #expect(reason(try await load(Self.row(1), into: api)).contains("inventory"))
        let reply = try await load(Self.row(0) + Self.row(0, line: "0002"), into: api)
        #expect(reply["changed"]?.integer == 1 && reply["problems"]?.elements?.first?["line"]?.integer == 2)
        let ported = try await api.ask(.get, Self.number, as: api.core.telnyxToken)
        #expect(ported["ocn"] == "073H" && ported["ported_from"] == "9104" && !ported.text.contains("ACCOUNT-7"))
    }

    @Test("The export has each number that does not route by its block, and gives another registry the same routes")
    func roundTrip() async throws {
        let api = try await registry()
        let token = api.core.verizonToken
        let routing = #"{"routingNumber": "+13125550000"}"#
        #expect(try await api.ask(.patch, "/v1/ocns/073H", as: api.core.telnyxToken, routing).status == 200)
        let paths = (1...4).map { "/v1/numbers/+1212220000\($0)" }
        for path in paths { #expect(try await api.ask(.post, path + "/allocate", as: token, "{}").status == 201) }
        for path in paths[..<2] {
            #expect(try await api.ask(.post, path + "/port/hand-over", as: token, #"{"ocn": "073H"}"#).status == 200)
        }
        #expect(try await api.ask(.patch, paths[2], as: token, #"{"routingNumber": "+12125560000"}"#).status == 200)
        let export = try await api.ask(.get, "/v1/snapshots/latest?format=npac", as: token)
        let text = String(decoding: try Unpacker.contents(of: export.bytes, sizeLimit: 1 << 20), as: UTF8.self)
        let rows = text.split(separator: "\r").map { $0.split(separator: "|", omittingEmptySubsequences: false) }
        #expect(rows.map { $0[0] } == ["1", "2", "3"])
        #expect(rows.map { "\($0[1]) \($0[16])" }.sorted() == ["2122200001 0", "2122200002 0", "2122200003 1"])
        #expect(try await load(text, into: api)["unchanged"]?.integer == 3)
        let other = try await registry()
        #expect(try await load(text, into: other)["changed"]?.integer == 3)
        for path in paths[..<3] { #expect(try await route(other, path) == route(api, path)) }
    }
}
