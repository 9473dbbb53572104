import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("Numbering plans and the home country")
struct CountryTests: CountryFixture {
    let api: APIFixture

    init() async throws { api = try await APIFixture() }

    // MARK: - Plans

    @Test("Anybody reads a plan, only an administrator changes it, and each change is in its history")
    func history() async throws {
        let (path, plan) = ("/v1/countries", TestPlans.britain())
        #expect(try await api.ask(.post, path, plan).status == 401)
        #expect(try await api.ask(.post, path, as: verizon, plan).status == 403)
        try await api.must(.post, path + "?dryRun=true", as: root, plan)
        #expect(try await api.ask(.get, path + "/GB").status == 404)
        for _ in 0..<2 { try await add(plan) }
        for name in ["GB", "gb", "44"] { #expect(try await api.ask(.get, path + "/" + name)["version"]?.text == "1") }
        #expect(try await list("country", path + "?limit=1") == ["US", "GB"])

        let changed = TestPlans.britain(agingDays: 10)
        #expect(try await api.ask(.post, path, as: root, changed, headers: [.ifMatch: #""0""#]).status == 412)
        #expect(try await api.ask(.post, path, as: root, changed, headers: [.ifMatch: #""1""#]).verdict == "ok")
        let history = try await api.must(.get, path + "/GB/history?verify=true", as: root)
        #expect(history.column("version", of: "versions") == ["1", "2"])
        #expect(history["verified"]?.bool == true)
        let changes = history["versions"]?.elements?.last?["changes"]?.elements
        #expect(changes?.compactMap { $0["field"]?.string } == ["aging"])
        #expect(try await api.ask(.get, path + "/GB/history", as: verizon).status == 403)
    }

    @Test(
        "A wrong plan is refused with its cause",
        arguments: [
            ("Europe/London", "Europe/Londres", "tz database"), ("holidays", "holiday", "did you mean holidays?"),
            ("44", "1", "built in"), ("GB", "US", "already names"),
        ]
    )
    func wrongPlan(right: String, wrong: String, cause: String) async throws {
        let reply = try await api.ask(
            .post,
            "/v1/countries",
            as: root,
            TestPlans.britain().replacing(right, with: wrong)
        )
        #expect(reply.status == 422 && reply.text.contains(cause), "\(reply.text)")
    }

    @Test("A plan refuses wrong lengths, withheld ranges and fictional numbers, also after the policy changes")
    func rules() async throws {
        try await add(TestPlans.britain())
        try await grant("+44 7700 9xxxxx")
        let verdicts = [
            ("+44770091000", "N1"), ("+445700910000", "N1"), ("+447000000000", "N8"), ("+447700900123", "N7"),
            ("+447700800000", "B3"), ("+447700910000", "ok"),
        ]
        for (number, verdict) in verdicts { #expect(try await allocate(number).verdict == verdict, "\(number)") }
        try await set("fictionalNumbers", "true")
        #expect(try await allocate("+447700900123").verdict == "ok")
        #expect(try await allocate("+447000000000").text.contains("070 is kept for later use"))
    }

    @Test("Numbers, reservations and area codes from before the plan keep working")
    func earlierRecords() async throws {
        try await api.core.setBritishLRNs()
        let (short, area) = ("+44207946001", "/v1/area-codes/44-20")
        try await api.must(.post, "/v1/area-codes", as: root, #"{"areaCode": "44-20", "status": "open"}"#)
        try await take(1, 2)
        #expect(try await allocate(short).verdict == "ok")
        try await api.must(.post, path(2) + "/release", as: verizon)
        try await api.must(.post, path(3) + "/reserve", as: verizon)
        try await addBritain()

        for number in [london(1), short] {
            try await api.must(.patch, "/v1/numbers/" + number, as: verizon, #"{"cnam": "JANE DOE"}"#)
            let imported = try await upload("/v1/numbers/import", "number,notes\n\(number),old", as: verizon)
            #expect(imported.tally == [1, 0, 0], "\(imported.text)")
            try await handOver(number)
            #expect(try await show("/v1/numbers/\(number)/route", "ocn") == "073H")
            try await api.must(.post, "/v1/numbers/\(number)/release", as: telnyx)
        }
        #expect(try await api.ask(.post, path(2) + "/reclaim", as: verizon).verdict == "ok")
        #expect(try await allocate(london(3)).verdict == "ok")
        #expect(try await allocate(london(4)).verdict == "B3")
        #expect(try await api.ask(.patch, area, as: root, #"{"aging": {"residentialDays": 60}}"#).verdict == "field")
        try await api.must(.patch, area, as: root, #"{"status": "closed"}"#)
        #expect(try await allocate(london(100)).verdict == "area-code-closed")
        #expect(try await list("number", "/v1/available?country=GB").isEmpty)
    }

    @Test(
        "A number ages as its plan says, and returns to the block's holder",
        arguments: [("residential", 30), ("business", 400)]
    )
    func aging(businessClass: String, days: Int) async throws {
        try await api.core.setBritishLRNs()
        try await addBritain()
        try await take(100)
        try await handOver(london(100))
        try await api.must(.patch, path(100), as: telnyx, #"{"business_class": "\#(businessClass)"}"#)
        try await api.must(.post, path(100) + "/release", as: telnyx)
        api.core.clock.advance(days: days - 1)
        #expect(try await allocate(london(100)).verdict == "aging")
        api.core.clock.advance(days: 1)
        #expect(try await allocate(london(100), as: telnyx).verdict == "block-held")
        #expect(try await allocate(london(100)).verdict == "ok")
    }

    // MARK: - Other nodes

    @Test(
        "A lagging node asks for a plan and a prefix block, and refuses a range until it hears of it",
        arguments: [false, true]
    )
    func lagging(isOrder: Bool) async throws {
        let peer = await api.core.peer(NodeID(2))
        peer.registers.fallBehind()
        let stale = node(peer.registry)
        try await add(TestPlans.britain())
        let blocks = ["+44 20 7946 1xxx", "+44 20 7946 2xxx", firstBlock].map { "\n\($0),9104" }
        try await upload("/v1/blocks/import?country=GB", "block,ocn" + blocks.joined())
        if isOrder {
            let body = #"{"operation": "allocate", "range": {"first": "\#(london(1_999))", "count": 2}}"#
            let order = try await stale.must(.post, "/v1/orders", as: verizon, body)
            #expect(order["counts"]?["done"]?.text == "2", "\(order.text)")
        }
        #expect(try await stale.ask(.post, path(1_000) + "/allocate", as: telnyx).verdict == "block-held")
        #expect(try await stale.ask(.post, path(2_001) + "/allocate", as: verizon).verdict == "ok")
        #expect(try await stale.ask(.post, path(100) + "/allocate", as: telnyx).verdict == "B3")
        peer.registers.catchUp()
        #expect(try await stale.ask(.post, path(100) + "/allocate", as: verizon).verdict == "ok")
    }

    @Test("A node that starts loads the plans, the home country and the blocks")
    func restart() async throws {
        try await addBritain()
        try await set("homeCountry", "GB")
        try await upload("/v1/blocks/import?country=GB", "block,ocn,availability\n\(secondBlock),9104,closed")
        let started = node(await api.core.peer(NodeID(2)).registry)
        #expect(
            try await started.must(.get, "/v1/available?limit=50", as: verizon).column("number")
                == (95...109).map(london)
        )
        #expect(try await started.must(.get, "/v1/numbers/02079460109", as: telnyx)["block_holder"]?.string == "9104")
    }

    // MARK: - Reading numbers

    @Test("National numbers are read in the home country, which must have a plan")
    func homeCountry() async throws {
        #expect(try await set("homeCountry", "GB").verdict == "field")
        try await addBritain()
        #expect(try await allocate("+44 (0)20 7946 0100")["number"]?.string == london(100))
        #expect(try await allocate("212 736 0001")["number"]?.string == "+12127360001")
        #expect(try await set("homeCountry", "gb").verdict == "ok")
        #expect(try await api.ask(.get, "/v1/countries/GB")["isHome"]?.bool == true)
        for (text, line) in [
            ("020 7946 0124", 124), ("2079460101", 101), ("442079460102", 102), ("0044 20 7946 0103", 103),
        ] {
            #expect(try await allocate(text)["number"]?.string == london(line))
        }
        #expect(try await allocate("+12127360002").verdict == "ok")
        for text in ["020 7946 012", "415 736 0001"] {
            let refused = try await allocate(text)
            #expect(refused.code == "number" && refused.text.contains("United Kingdom"), "\(refused.text)")
        }
    }

    @Test("Other letters in the home country's plan don't stop national numbers from being read")
    func renamedHome() async throws {
        try await addBritain()
        try await set("homeCountry", "GB")
        _ = try await api.ask(.post, "/v1/countries", as: root, TestPlans.britain().replacing("GB", with: "UK"))
        #expect(try await allocate("020 7946 0124").verdict == "ok")
    }

    @Test(
        "An import's country decides whether 55 1234 5678 is in Mexico City or New Jersey",
        arguments: ["import", "take-over"]
    )
    func importCountry(verb: String) async throws {
        try await add(TestPlans.mexico)
        try await api.must(.post, "/v1/area-codes", as: root, #"{"areaCode": "551", "status": "open"}"#)
        let imports = [("US", "?country=MX", 5678), ("US", "", 5679), ("MX", "", 5680), ("MX", "?country=US", 5681)]
        for (home, query, line) in imports {
            try await set("homeCountry", home)
            let reply = try await upload(
                "/v1/numbers/" + verb + query,
                "number,ocn,state\n55 1234 \(line),9104,assigned"
            )
            #expect(reply.tally == [1, 0, 0], "\(reply.text)")
        }
        let numbers = ["+15512345679", "+15512345681", "+525512345678", "+525512345680"]
        #expect(try await list("number", "/v1/numbers?limit=3") == numbers)
        #expect(try await upload("/v1/numbers/\(verb)?country=ES", "number,ocn\n5512345682,9104").verdict == "field")
    }

    @Test("An order for all of a carrier's numbers reads its fields as the home country does")
    func fieldsOfInventory() async throws {
        try await addBritain()
        try await take(100)
        try await set("homeCountry", "GB")
        for (fields, verdict) in [
            (#"{"routingNumber": "2079460000"}"#, "field"), (#"{"location_zip": "W1 1AA"}"#, "ok"),
        ] {
            let order = #"{"operation": "update", "where": {"state": "assigned"}, "fields": \#(fields)}"#
            #expect(try await api.ask(.post, "/v1/orders", as: verizon, order).verdict == verdict)
        }
    }

    @Test("An area code can't be added with its trunk prefix")
    func trunkPrefixInAreaCode() async throws {
        try await addBritain()
        let reply = try await api.ask(.post, "/v1/area-codes", as: root, #"{"areaCode": "44-020", "status": "open"}"#)
        #expect(reply.verdict == "field")
    }

    @Test("A filter with a trunk prefix is refused instead of matching nothing", arguments: ["020", "44-020"])
    func trunkPrefixInFilter(code: String) async throws {
        try await addBritain()
        try await api.must(.patch, "/v1/policy", as: root, #"{"settings": {"homeCountry": "GB"}}"#)
        for path in ["/v1/numbers", "/v1/numbers/export", "/v1/reports/utilisation"] {
            let reply = try await api.ask(.get, path + "?areaCode=" + code, as: root)
            #expect(reply.text.contains("as in 44-20"), "\(path): \(reply.text)")
        }
    }

    @Test("RDAP and whois name the carrier of a foreign number")
    func directory() async throws {
        try await addBritain()
        try await take(124)
        try await set("homeCountry", "GB")
        let name = "4.2.1.0.6.4.9.7.0.2.4.4.e164.arpa"
        for path in ["number/" + london(124), "number/020-7946-0124", "domain/" + name] {
            let reply = try await api.ask(.get, "/rdap/" + path)
            #expect(reply["handle"]?.string == london(124), "\(reply.text)")
            #expect(reply.column("handle", of: "entities").first == "9104")
        }
        let configuration = APIConfiguration().following(api.core.registry)
        let whois = WhoisAnswer(directory: api.core.registry.directory, configuration: configuration)
        for question in ["+44 (0)20 7946 0124", "020 7946 0124", name] {
            #expect(whois.text(question, from: nil).hasPrefix("number:     +442079460124\r\ncarrier:    9104\r\n"))
        }
    }

    /// The test's directory knows 10025 as New York, as the real one knows 75001 as a town in Texas.
    @Test(
        "A foreign postal code is kept as it is, and is never looked up as a ZIP code",
        arguments: ["SW1A 1AA", "75001", "10025", "1010"]
    )
    func postalCodes(code: String) async throws {
        try await add(TestPlans.france)
        let fields = #"{"location_zip": "\#(code)"}"#
        _ = try await (allocate("+33199000001", fields), allocate("+33199000002"))
        try await api.must(.patch, "/v1/numbers/+33199000002", as: verizon, fields)
        try await api.must(
            .post,
            "/v1/orders",
            as: verizon,
            #"{"operation": "allocate", "numbers": ["+33199000003"], "fields": \#(fields)}"#
        )
        for (verb, number) in [
            ("import", "+33199000004"), ("take-over", "+33199000005"), ("take-over?country=FR", "0199000006"),
        ] {
            let reply = try await upload(
                "/v1/numbers/" + verb,
                "number,ocn,state,location_zip\n\(number),9104,assigned,\(code)"
            )
            try #require(reply.tally == [1, 0, 0], "\(verb): \(reply.text)")
        }
        for line in 1...6 {
            let shown = try await show("/v1/numbers/+3319900000\(line)", "location_zip", "location", "latitude")
            #expect(shown == code + " - -", "\(line)")
        }
        #expect(try await allocate("+12127360001", fields).verdict == (code.count == 5 ? "ok" : "field"))
    }
}
