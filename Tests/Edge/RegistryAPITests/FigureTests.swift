import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Utilization and forecasts follow the FCC's rules")
struct FigureTests {
    private let api: APIFixture
    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    init() async throws {
        api = try await APIFixture()
        try await grant("1212220-0", in: "HARLEM, NY")
    }

    private func grant(_ block: String, to ocn: OCN = RegistryFixture.verizon, in center: String? = nil) async throws {
        _ = try await api.core.registry.blocks.change(
            RegistryFixture.block(block),
            .grant(ocn),
            rateCenter: center.flatMap { RateCenter($0) },
            RegistryFixture.request(block, api.core.administrator)
        )
    }

    private func sell(_ count: Int, from first: String, by caller: Caller? = nil) async throws {
        let order = JobSpec(operation: .allocate, selection: .range(first: RegistryFixture.number(first), count: count))
        let request = RegistryFixture.request(first, caller ?? api.core.verizonCaller)
        _ = try await api.core.registry.jobs.place(order, request)
    }

    private func handOver(_ number: String, as token: String, to ocn: String) async throws {
        try await api.must(.post, "/v1/numbers/\(number)/port/hand-over", as: token, #"{"ocn": "\#(ocn)"}"#)
    }

    private func figures(_ names: String, of report: String, as token: String? = nil) async throws -> [String?] {
        let reply = try await api.must(.get, "/v1/reports/\(report)&areaCode=212", as: token ?? verizon)
        let row = try #require(reply["items"]?.elements?.first)
        return names.split(separator: " ").map { row[String($0)]?.text }
    }

    private func growth() async throws -> String? { try await figures("monthlyGrowth", of: "exhaust?by=ocn")[0] }

    @Test("A ported-out number is assigned in its block until it comes back", arguments: ["ocn", "areaCode", "block"])
    func portedOut(grouping: String) async throws {
        let (names, report) = ("assigned aging available utilisationPercent", "utilisation?by=" + grouping)
        try await sell(2, from: "+12122200000")
        // Verizon then has no number left in the thousand.
        for number in ["+12122200000", "+12122200001"] { try await handOver(number, as: verizon, to: "073H") }
        #expect(try await figures(names, of: report) == ["2", "0", "998", "0.2"])
        try await api.must(.post, "/v1/numbers/+12122200000/release", as: telnyx)
        #expect(try await figures(names, of: report) == ["2", "0", "998", "0.2"])
        #expect(try await figures("aging outsideBlocks", of: "utilisation?by=ocn", as: telnyx) == ["1", "2"])
        api.core.clock.advance(days: 50)
        #expect(try await figures(names, of: report) == ["1", "0", "999", "0.1"])
    }

    @Test("The first load is no growth, and the lines that a later file adds are")
    func firstLoad() async throws {
        func file(_ count: Int) -> String { "number\n" + (0..<count).map { "+12122200\(100 + $0)\n" }.joined() }
        try await sell(6, from: "+12122200000")
        api.core.clock.advance(days: 10)
        #expect(try await api.sync(file(48))["changed"] == 48)
        api.core.clock.advance(days: 2)
        #expect(try await api.sync(file(60))["changed"] == 12)
        try await api.must(.patch, "/v1/numbers/+12122200100", as: verizon, #"{"cnam": "EDITED"}"#)
        #expect(try await growth() == "1.0")
        api.core.clock.advance(days: 30)
        #expect(try await api.sync(file(72))["changed"] == 12)
        #expect(try await growth() == "3.0")
    }

    @Test("A migration's numbers are growth only if it dates them to the last six months")
    func migration() async throws {
        try await grant("1212220-1")
        let rows = (0..<6).flatMap {
            ["+1212220000\($0),9104,", "+1212220100\($0),9104,2015-07-01", "+1212220101\($0),9104,2026-01-02"]
        }
        let reply = try await api.ask(
            .post,
            "/v1/numbers/take-over",
            as: api.core.administratorToken,
            "number,ocn,created_at\n" + rows.joined(separator: "\n"),
            headers: [.contentType: "text/csv"]
        )
        #expect(reply["changed"] == 18, "\(reply.text)")
        #expect(try await growth() == "1.0")
    }

    @Test("A port-in is no growth")
    func portIn() async throws {
        try await grant("1212221-0", to: RegistryFixture.telnyx)
        try await sell(1, from: "+12122210000", by: api.core.telnyxCaller)
        try await handOver("+12122210000", as: telnyx, to: "9104")
        #expect(try await growth() == "0.0")
    }

    @Test("A block request is judged in the rate center that it names, and otherwise in the area code")
    func blockRequest() async throws {
        try await grant("1212220-1", in: "CHELSEA, NY")
        try await grant("1212330-0", to: RegistryFixture.telnyx, in: "INWOOD, NY")
        try await grant("1415330-0", in: "HARLEM, CA")
        try await sell(950, from: "+12122200000")
        let cases: [(String, [JSONValue?])] = [
            ("Harlem", ["HARLEM, NY", 950, 1_000, true]), ("chelsea, ny", ["CHELSEA, NY", 0, 1_000, false]),
            ("Inwood", ["INWOOD, NY", 0, 0, false]), ("Uptown", [.none, 950, 2_000, false]),
        ]
        for (place, expected) in cases {
            let body = #"{"areaCode": "212", "place": "\#(place)", "purpose": "Growth"}"#
            let id = try #require(try await api.must(.post, "/v1/block-requests", as: verizon, body)["id"]?.string)
            let use = try await api.must(.get, "/v1/block-requests/" + id, as: api.core.administratorToken)["use"]
            #expect(["rateCenter", "assigned", "capacity", "justifiesGrowth"].map { use?[$0] } == expected, "\(place)")
        }
    }
}
