import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Pages about other countries") struct CountryPageTests {
    private let web: WebFixture
    private let block = "/blocks/442079460000-442079460119"
    private let number = "/numbers/+442079460012"

    init() async throws {
        web = try await WebFixture()
        let plan: PlanValue = [
            "country": "GB", "name": "Britain", "code": "44", "trunkPrefix": "0", "timeZone": "Europe/London",
            "numbers": [["prefix": "2", "digits": "10", "kind": "geographic"]], "porting": ["otherDays": "7"],
            "withheld": [["prefix": "20 7946 005"], ["prefix": "29", "unless": "areaOpen"]],
            "kinds": ["mobile": ["routing": "9XX"]], "routing": "7XXX",
            "words": ["pin": "PAC", "postalCode": "postcode"],
        ]
        let request = RegistryFixture.request("plan", web.core.administrator)
        _ = try await web.core.registry.countries.put(plan, request)
        for block in ["+44 20 7946 0000 to 0119", "+44 20 7947 xxxx"] {
            let reply = try await web.post("/blocks", as: .systemAdministrator, ["block": block, "ocn": "9104"])
            try #require(reply.status == 303)
        }
    }

    private func page(_ path: String) async throws -> String { try await web.ask(.get, path, as: .carrier).text }

    @Test("A small block has a grid without its withheld numbers, a large one has links, and a reclaimed one is free")
    func blocks() async throws {
        #expect(try await page(block).ranges(of: "name=\"number\"").count == 110)
        #expect(try await page("/blocks/442079470000-442079479999").contains("/find?block="))
        _ = try await web.post(block + "/change", as: .systemAdministrator, ["change": "reclaim"])
        #expect(try await !web.ask(.get, block, as: .systemAdministrator).text.contains(" pool"))
        let list = try await page("/blocks?all=1&country=GB")
        #expect(list.contains(">free<") && !list.contains("open pool"))
    }

    @Test(
        "A search abroad has no map",
        arguments: ["country=GB", "country=GB&areaCode=020", "areaCode=44-20", "like=%2B442079460001"]
    )
    func find(query: String) async throws {
        let text = try await page("/find?" + query)
        #expect(text.contains(number) && !text.contains("id=\"map\"") && !text.contains("Rate center"))
    }

    @Test("Blocks and routing prefixes are printed and read as the country writes them")
    func notation() async throws {
        _ = try await web.core.registry.policies.set(
            ["homeCountry": "GB"],
            RegistryFixture.request("home", web.core.administrator)
        )
        for (text, path) in [
            ("020 7946 0000 to 020 7946 0119", block), ("020 7946 0000 to 0119", block),
            ("+442079460000-442079460119", block),
            ("020 7947 XXXX", "/blocks/442079470000-442079479999"),
        ] {
            #expect(
                try await web.ask(.get, "/lookup?q=" + WebFixture.encoded(text), as: .carrier).location == path,
                "\(text)"
            )
        }
        #expect(
            try await web.post("/blocks", as: .systemAdministrator, ["block": "020 7948 x1xx", "ocn": "9104"]).status
                == 422
        )
        #expect(try await web.post(number + "/allocate", as: .carrier).status == 303)
        #expect(
            try await web.post(number + "/update", as: .carrier, ["routingNumber": "7612", "version": "1"]).status
                == 303
        )
        let text = try await page(number)
        #expect(text.contains(#"value="7612""#) && !text.contains("+447612"))
        #expect(try await web.ask(.get, "/lookup?q=212-555-1xxx", as: .carrier).location == "/blocks/1212555-1")
        #expect(
            try await web.post("/ocns/9104/routing", as: .ocnManager, ["routing": "020 912"]).text.contains("form 7XXX")
        )
        #expect(try await web.post("/ocns/9104/routing", as: .ocnManager, ["routing": "020 7613"]).status == 303)
        #expect(try await web.ask(.get, "/ocns/9104", as: .ocnManager).text.contains("44-20 7613"))
    }

    @Test("The page of a block that was split lists its parts, and doesn't call it free")
    func split() async throws {
        let fields = ["change": "transfer", "ocn": "073H", "part": "020 7946 001x"]
        #expect(try await web.post(block + "/change", as: .systemAdministrator, fields).status == 303)
        let text = try await page(block)
        #expect(
            text.contains("/blocks/442079460010-442079460019") && text.contains("Telnyx") && !text.contains(", free")
        )
    }

    @Test("A number's page has its country's words and postal codes")
    func words() async throws {
        #expect(try await web.post(number + "/allocate", as: .carrier, ["location_zip": "SW1A 1AA"]).status == 303)
        let text = try await page(number)
        #expect(text.contains("PAC") && text.contains("Postcode") && text.contains(block))
        #expect(!text.contains(" PIN") && !text.contains("ZIP code"))
        #expect(try await page("/numbers/\(WebFixture.number)").contains(" PIN"))
        let rules = try await page("/countries/GB")
        #expect(rules.contains("<td>7</td>") && rules.contains("Its area code is open"))
    }

    @Test("Previews say which country a national number was read in")
    func readings() async throws {
        let order = try await web.post("/numbers/actions", as: .carrier, ["operation": "lock", "csv": "55 1234 5678"])
        #expect(order.text.contains("read as North America (+1): 55 1234 5678 is +15512345678"))
        for mode in [[:], ["kind": "migration"]] {
            let form = mode.merging(["csv": "number,ocn\n020 7946 0012,9104", "country": "GB"]) { $1 }
            #expect(try await web.post("/import", as: .systemAdministrator, form).text.contains("is +442079460012"))
        }
    }

    @Test(
        "A pasted list needs no heading, whatever the home country is",
        arguments: [("US", "(212) 736-0001", "+12127360001"), ("GB", "020 7946 0012", "+442079460012")]
    )
    func pastedList(home: String, national: String, number: String) async throws {
        let request = RegistryFixture.request("home", web.core.administrator)
        _ = try await web.core.registry.policies.set(["homeCountry": home], request)
        for text in [national, number] {
            let lookUp = try await web.post("/lookup", as: .carrier, ["csv": text])
            #expect(lookUp.status == 200 && lookUp.text.contains("/numbers/" + number), "\(text)")
            let order = try await web.post("/numbers/actions", as: .carrier, ["operation": "lock", "csv": text])
            #expect(order.status == 200 && !order.text.contains("Which column"), "\(text)")
        }
    }

    @Test(
        "With a home country abroad, no page has an American term or date",
        arguments: [WebFixture.Visitor.carrier, .systemAdministrator]
    )
    func neutralPages(visitor: WebFixture.Visitor) async throws {
        try await web.core.setBritishLRNs()
        let registry = web.core.registry
        _ = try await registry.policies.set(
            ["homeCountry": "GB"],
            RegistryFixture.request("home", web.core.administrator)
        )
        #expect(try await web.post(number + "/allocate", as: .carrier).status == 303)
        let asked = RegistryFixture.request("ask", web.core.telnyxCaller)
        _ = try await registry.ports.request(of: RegistryFixture.number("+442079460012"), to: nil, pin: nil, asked)
        let paths = """
            / /home /help /find /numbers /lookup /import /ports /ports/new /blocks /block-requests \
            /customers /ocns /ocns/9104 /people /keys /mergers /reports /reports/disconnected /policy /countries/GB /activity /me \
            \(block) \(number) \(number)/history \(number)/port
            """
        let american =
            /\b(LRNs?|OCNs?|FOC|CSR|LOA|FCC|CFR|CNAM|SPID|RAO|OTC|NPAC?|ZIP|[AP]M|UNKNOWN<\/td|federal|Collect calls|(Jan|Feb) \d\d?,)\b/
        for path in paths.split(separator: " ") {
            let text = try await web.ask(.get, String(path), as: visitor).text
            let found = text.matches(of: american.wordBoundaryKind(.simple)).map {
                text[$0.range.lowerBound...].prefix(30)
            }
            #expect(found == [], "\(path)")
        }
    }

    @Test("A part of a block can be transferred")
    func partialTransfer() async throws {
        let form = ["change": "transfer", "ocn": "073H", "part": "+44 20 7946 001x"]
        #expect(
            try await web.post("/blocks/442079470000-442079479999/change", as: .systemAdministrator, form).status == 422
        )
        #expect(
            try await web.post(block + "/change", as: .systemAdministrator, form).location
                == "/blocks/442079460010-442079460019"
        )
    }

    @Test("The dashboard names the area of a block request")
    func blockRequest() async throws {
        let form = ["areaCode": "44-20", "purpose": "A hospital"]
        #expect(try await web.post("/block-requests", as: .carrier, form).status == 303)
        #expect(try await web.ask(.get, "/home", as: .systemAdministrator).text.contains("A block in 44-20"))
    }

    @Test("A carrier needs no OCN and is added once, and a merger's blocks can have spaces")
    func carriers() async throws {
        let form = ["company": "Sample", "listedAs": "GB:Sample Ltd"]
        let path = try #require(try await web.post("/ocns", as: .systemAdministrator, form).location)
        #expect(try await page(path).contains("Listed as GB:Sample Ltd"))
        #expect(try await web.post("/ocns", as: .systemAdministrator, form).text.contains("already in the registry"))
        let merger = ["from": "9104", "to": "073H", "blocks": "+44 20 7947 xxxx"]
        #expect(try await web.post("/mergers/review", as: .systemAdministrator, merger).status == 200)
    }

    @Test("LRNs by area code are read as the API reads them")
    func areaRouting() async throws {
        func save(_ line: String) async throws -> Int {
            try await web.post("/ocns/9104/routing", as: .carrier, ["routing": line]).status
        }
        #expect(try await save("44-20 2079460000") == 422)
        #expect(try await save("+44 +44 7612") == 303)
        #expect(try await page("/ocns/9104").contains("44-2 +447612"))
    }

    @Test("An area code with its trunk prefix is refused", arguments: ["/blocks", "/reports", "/numbers"])
    func trunkPrefix(path: String) async throws {
        #expect(try await page(path + "?areaCode=44-020").contains("without the leading 0"))
    }
}
