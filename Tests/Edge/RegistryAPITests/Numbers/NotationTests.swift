import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Routing
import Testing

@Suite("Numbers and routing prefixes as a country writes them")
struct NotationTests: CountryFixture {
    let api: APIFixture

    init() async throws {
        api = try await APIFixture()
        try await addBritain()
        try await take(100)
    }

    @Test("A route server reads a number as a node does", arguments: ["US", "GB"])
    func routeServer(home: String) async throws {
        try await set("homeCountry", home)
        let table = RouteTable(cluster: "")
        try await follow(into: table)
        let texts = [
            ("442079460100", london(100)), ("12127361001", "+12127361001"), ("00442079460100", london(100)),
            ("020-7946-0100", home == "GB" ? london(100) : nil), ("+3758104157129", "+3758104157129"),
            ("+4420794601001", nil),
        ]
        for (text, number) in texts {
            #expect(try await api.ask(.get, "/v1/numbers/\(text)/route")["number"]?.string == number, "\(text)")
            #expect((try? table.reader(in: nil).number(toLookUp: text))?.description == number, "\(text)")
        }
    }

    @Test("A program can pin its country, and a new home country's preview says who should")
    func pinning() async throws {
        let preview = try await api.must(
            .patch,
            "/v1/policy?preview=true&dryRun=true",
            as: root,
            #"{"settings": {"homeCountry": "JE"}}"#
        )
        #expect(preview.text.contains("E164-Country: US") && preview.text.contains("Verizon"), "\(preview.text)")
        try await set("homeCountry", "JE")
        for (country, number) in [(nil, "+442127360001"), ("us", "+12127360001"), ("44", "+442127360001"), ("FR", nil)]
        {
            let reply = try await api.ask(
                .get,
                "/v1/numbers/2127360001/route",
                headers: country.map { [.known("E164-Country"): $0] } ?? [:]
            )
            #expect(reply["number"]?.string == number)
        }
        let headers: HTTPFields = [.known("E164-Country"): "US", .contentType: "text/csv"]
        _ = try await api.ask(.post, "/v1/numbers/import", as: verizon, "number\n2127360001\n", headers: headers)
        #expect(try await show("/v1/numbers/+12127360001", "ocn") == "9104")
    }

    @Test("A routing prefix can be typed as it is printed", arguments: ["D451", "d 451", "+44 D451", "+44451"])
    func prefixes(text: String) async throws {
        try await set("homeCountry", "GB")
        let body = #"{"routingNumber": "\#(text)"}"#
        for path in [path(100), "/v1/blocks/" + firstBlock, "/v1/ocns/073H"] {
            #expect(try await api.must(.patch, path, as: root, body)["routingNumber"] == "+44451")
            #expect(try await api.ask(.patch, path, as: root, #"{"routingNumber": "C451"}"#).verdict == "field")
        }
        try await api.must(.post, path(100) + "/port", as: telnyx, #"{"routing": \#(body)}"#)
        #expect(try await show("/api/2.2/lrn?tn=442079460100", "LRN") == "44D4512079460100")
    }

    @Test("A number and its prefix outlast a plan that drops their forms, and the preview counts them")
    func stricterPlan() async throws {
        try await add(TestPlans.britain().replacing("[9, 10]", with: "[9, 10, 12]"))
        try await grant("+44 1632 960000xx")
        let number = "+44163296000001"
        try #require(try await allocate(number, #"{"routingNumber": "D451"}"#).verdict == "ok")
        let stricter = TestPlans.britain().replacing(#", "DXXX""#, with: "")
        let preview = try await api.must(.post, "/v1/countries?preview=true&dryRun=true", as: root, stricter)
        #expect(preview.text.contains("1 block and 1 number in service fall outside"), "\(preview.text)")
        let relettered = TestPlans.britain().replacing("DXXX", with: "EXXX")
        #expect(
            try await api.must(.post, "/v1/countries?preview=true&dryRun=true", as: root, relettered).text.contains(
                "another route"
            )
        )
        try await add(stricter)
        #expect(try await show("/v1/numbers/\(number)/route", "rn") == "D451")
        #expect(try await allocate(london(101), #"{"routingNumber": "D451"}"#).verdict == "field")
        try await api.core.setBritishLRNs()
        try await handOver(number)
    }

    @Test("Searches take a number as the pages print it", arguments: ["020", "020 7946 0100"])
    func searches(text: String) async throws {
        try await api.core.setBritishLRNs()
        #expect(try await list("number", "/v1/numbers?q=" + text.replacing(" ", with: "%20")) == [london(100)])
        try await api.must(.post, path(100) + "/port", as: telnyx, "{}")
        let query = PortQueueQuery(view: .all, text: text == "020" ? "020 7" : text, limit: 5)
        let page = try await api.core.registry.portQueue.list(query, caller: api.core.verizonCaller)
        #expect(page.entries.count == 1)
    }

    @Test("A country's existing ports load with options alone")
    func existingPorts() async throws {
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"listedAs": ["GB:Carrier B"]}"#)
        let reply = try await upload(
            "/v1/numbers/take-over?country=GB&ported=true&columns=1%3Docn,2%3DroutingNumber,3%3Dnumber",
            "Carrier B,D451,442079460101,,2024-03-01,,0,0\nCarrier C,D452,442079460102,,2024-03-01,,0,0"
        )
        #expect(reply.tally == [1, 0, 1], "\(reply.text)")
        #expect(try await show(path(101) + "/route", "ocn", "rn") == "073H D451")
    }

    @Test("A country's blocks have their holders' names, and its report only its carriers")
    func publishing() async throws {
        #expect(try await list("company", "/v1/blocks?country=GB").map { $0.prefix(7) } == ["Verizon", "Verizon"])
        #expect(try await list("key", "/v1/reports/utilisation?areaCode=44-20&by=ocn&limit=1", as: root) == ["9104"])
    }
}
