import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Blocks outside +1")
struct ForeignBlockTests: CountryFixture {
    let api: APIFixture
    private let importing = "/v1/blocks/import?country=GB"
    private let regulatorsList = """
        Range,Status,Provider
        20 7946 1,Allocated,Example Mobile Ltd
        20 7946 2,Allocated,EXAMPLE MOBILE LTD.
        20 7946 3,Closed,Verizon New York Inc
        20 7946 4,Protected,
        20 7946 5,Reserved,Hopeful Ltd
        20 7946 6,Free,
        """

    init() async throws {
        api = try await APIFixture()
        try await addBritain()
    }

    private func block(_ digit: Int) -> String { "44207946\(digit)000-44207946\(digit)999" }

    // MARK: - Imports

    @Test("An import finds holders by name, adds each new one once, and changes nothing the second time")
    func imports() async throws {
        #expect(try await upload(importing, regulatorsList, as: verizon).status == 403)
        #expect(try await upload(importing + "&unknownOCNs=reject", regulatorsList).tally == [4, 0, 2])
        #expect(try await upload(importing, regulatorsList).tally == [2, 4, 0])
        let blocks = "/v1/blocks?country=GB&limit=3"
        let versions = try await list("version", blocks)
        #expect(try await upload(importing, regulatorsList).tally == [0, 6, 0])
        #expect(try await list("version", blocks) == versions)
        let added = try await show("/v1/blocks/" + block(1), "ocn")
        #expect(try await list("ocn", blocks) == ["9104", "9104", added, added, "9104", "-", "-", "-"])
        #expect(try await list("availability", blocks).suffix(4) == ["closed", "withheld", "withheld", "open"])
        #expect(try await list("ocn", "/v1/ocns?limit=10", as: root) == ["0341", "073H", "9104", added])
        #expect(
            try await list("block", "/v1/blocks?ocn=9104&areaCode=44-20&limit=1") == [
                firstBlock, secondBlock, block(3),
            ]
        )
        #expect(try await list("block", "/v1/blocks?country=US").isEmpty)
    }

    @Test("A list of ranges finds a carrier by its national code, and adds none for a rejected row")
    func ranges() async throws {
        try await add(TestPlans.mexico)
        try await api.must(.patch, "/v1/ocns/073H", as: root, #"{"listedAs": ["MX:9104"]}"#)
        let csv = """
            Desde,Hasta,Operador
            9999483312,9999484983,9104
            9999485983,9999485999,Overlapping
            9999485999,9999485999,Overlapped
            9999483312,9999484983,9104
            9999486000,9999485000,Backward
            5500000000,5500000999,Withheld
            """
        let reply = try await upload("/v1/blocks/import?country=MX", csv)
        #expect(reply.column("line", of: "problems") == ["3", "4", "5", "6", "7"], "\(reply.text)")
        #expect(try await list("ocn", "/v1/blocks?country=52") == ["073H"])
        #expect(try await list("ocn", "/v1/ocns?limit=10", as: root).count == 3)
    }

    @Test("A carrier that was found by its company name keeps its blocks under a new name")
    func renamedHolder() async throws {
        try await upload(importing, regulatorsList)
        try await api.must(.patch, "/v1/ocns/9104", as: root, #"{"company": "Frontier"}"#)
        #expect(try await upload(importing, regulatorsList).tally == [0, 6, 0])
        #expect(try await show("/v1/blocks/" + block(3), "ocn") == "9104")
    }

    @Test("A company is one carrier in all countries")
    func twoCountries() async throws {
        try await add(TestPlans.mexico)
        let british = "Range,Status,Provider\n20 7947 0,Free,\n20 7947 1,Allocated,Example Mobile Ltd"
        #expect(try await upload(importing, british).tally == [2, 0, 0])
        #expect(try await upload(importing, british).tally == [0, 2, 0])
        try await upload(
            "/v1/blocks/import?country=MX",
            "Desde,Hasta,Operador\n9999483312,9999484983,EXAMPLE MOBILE LTD"
        )
        let holder = try await show("/v1/blocks/442079471000-442079471999", "ocn")
        #expect(try await list("ocn", "/v1/blocks?country=MX") == [holder])
    }

    @Test("A free row stays unchanged after a part of it was granted")
    func grantedPart() async throws {
        try await upload(importing, regulatorsList)
        try await grant("+44 20 7946 61xx")
        #expect(try await upload(importing, regulatorsList).tally == [0, 6, 0])
    }

    @Test("A carrier's manager can't claim a name in the regulator's list")
    func claimedName() async throws {
        let manager = try await api.makeKey(#""ocn": "073H", "role": "ocnManager","#, as: root).token
        let claim = try await api.ask(.patch, "/v1/ocns/073H", as: manager, #"{"listedAs": ["GB:Example Mobile Ltd"]}"#)
        #expect(claim.status == 403)
    }

    // MARK: - Holders

    @Test("Closed, withheld and free blocks give out no numbers")
    func availability() async throws {
        try await api.core.setBritishLRNs()
        try await upload(importing, regulatorsList)
        for line in [3_000, 4_000, 5_000, 6_000] {
            #expect(try await allocate(london(line)).verdict == "B3")
            #expect(try await api.ask(.post, path(line) + "/reserve", as: verizon).verdict == "B3")
        }
        #expect(try await list("number", "/v1/available?country=GB") == (95...124).map(london))
        let rows = [3_000, 4_000].map { "\n\(london($0)),active,9104" }
        let migrated = try await upload("/v1/numbers/take-over", "number,status,ocn" + rows.joined())
        #expect(migrated.column("line", of: "problems") == ["3"], "\(migrated.text)")
        try await api.must(.post, "/v1/blocks/\(block(3))/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(try await show("/v1/blocks/" + block(3), "ocn", "availability") == "073H closed")

        #expect(try await grant(block(4)).verdict == "B3")
        try await api.must(.post, "/v1/blocks/\(block(4))/reclaim", as: root)
        for digit in [4, 6] {
            #expect(try await grant(block(digit)).verdict == "ok")
            try await take(digit * 1_000)
        }
    }

    @Test(
        "An update doesn't free a withheld block",
        arguments: [#"{"ocn": "9104"}"#, #"{"routingNumber": "+44512345"}"#]
    )
    func withheldUpdate(body: String) async throws {
        try await upload(importing, regulatorsList)
        _ = try await api.ask(.patch, "/v1/blocks/" + block(4), as: root, body)
        #expect(try await show("/v1/blocks/" + block(4), "ocn", "availability") == "- withheld")
    }

    @Test("A block needs a plan and one of its sizes, and can overlap only free blocks")
    func extent() async throws {
        try await api.core.setBritishLRNs()
        try await upload(importing, regulatorsList)
        try await add(TestPlans.france)
        let refused = [
            "+44 20 7946 0090 to 0095", "+44 20 7946 0124 to 0130", "+44 20 7946 0xxx", "+44 20 7946 31xx",
            "+44 20 7946 41xx", "+33 1 99 00 00 xx", "+34 910 000 xxx",
        ]
        for block in refused { #expect(try await grant(block).verdict == "B4", "\(block)") }
        for block in ["+44 20 7946 0090 to 0094", "+44 20 7946 61xx", "+33 1 99 00 0x xx"] {
            #expect(try await grant(block).verdict == "ok", "\(block)")
        }
        #expect(try await grant(block(6)).verdict == "B4")
        try await take(109, 110)
        let reclaimed = try await api.must(.post, "/v1/blocks/\(firstBlock)/reclaim", as: root)
        #expect(reclaimed["contaminated"] == .array([.string(london(109))]))
        #expect(try await grant("+44 20 7946 010x", to: "073H").verdict == "ok")
        #expect(try await allocate(london(100), as: telnyx).verdict == "ok")
    }

    @Test("A block request is offered the free blocks of its area, and can't get a withheld one")
    func request() async throws {
        try await upload(importing, regulatorsList)
        func ask(_ members: String) async throws -> Reply {
            try await api.ask(.post, "/v1/block-requests", as: telnyx, #"{\#(members), "purpose": "A hospital"}"#)
        }
        #expect(try await ask(#""areaCode": "34-91""#).verdict == "B4")
        #expect(try await ask(#""areaCode": "44-20", "wholeCode": true"#).verdict == "field")
        let path = "/v1/block-requests/" + (try #require(try await ask(#""areaCode": "44-20""#)["id"]?.string))
        #expect(try await api.must(.get, path, as: root)["free"] == .array([.string(block(6))]))
        for (block, verdict) in [(block(4), "B3"), (block(6), "ok")] {
            #expect(try await api.ask(.post, path + "/grant", as: root, #"{"block": "\#(block)"}"#).verdict == verdict)
        }
        #expect(try await show(path, "state", "areaCode", "block") == "granted 44-20 " + block(6))
        #expect(try await allocate(london(6_000), as: telnyx).verdict == "ok")
    }

    // MARK: - Searches

    @Test("A search pages through the carrier's ranges, and stays inside them")
    func search() async throws {
        try await take(95, 100, 110)
        let searches: [(String, [Int])] = [
            ("areaCode=44-20&limit=4", (96...124).filter { $0 != 100 && $0 != 110 }),
            ("block=\(secondBlock)&limit=7", Array(111...124)), ("country=GB&endsWith=5&limit=1", [105, 115]),
            ("areaCode=44-20&startsWith=7946012", Array(120...124)), ("country=44&contains=111", [111]),
            ("country=GB&consecutive=10", Array(111...120)), ("areaCode=44-121", []),
        ]
        for (query, lines) in searches {
            #expect(try await list("number", "/v1/available?" + query) == lines.map(london), "\(query)")
        }
        for query in ["country=ES", "areaCode=34-91", "country=GB&areaCode=212", "country=GB&zip=10025"] {
            #expect(try await api.ask(.get, "/v1/available?" + query, as: verizon).verdict == "field", "\(query)")
        }
    }

    @Test("A block can be used as soon as its grant is answered")
    func usableAtOnce() async throws {
        api.core.registers.leaveUnannounced { version in
            (try? RecordCodec.decodeBlockListing(version.content))?.isChanging == false
        }
        try #require(try await grant(block(1)).status == 201)
        api.core.registers.leaveUnannounced { _ in false }
        #expect(try await allocate("+442079461000").verdict == "ok")
    }

    @Test("Numbers of two lengths that start alike are kept apart")
    func lengths() async throws {
        for block in ["+44 1632 96000 to 96002", "+44 1632 960000 to 960002"] { try await grant(block) }
        for number in ["+44163296001", "+441632960001"] { #expect(try await allocate(number).verdict == "ok") }
        let free = ["+44163296000", "+44163296002", "+441632960000", "+441632960002"]
        #expect(try await list("number", "/v1/available?areaCode=44-1632&limit=1") == free)
        #expect(try await list("number", "/v1/numbers?block=44163296000-44163296002") == ["+44163296001"])
    }

    @Test("An open pool follows the carrier's own blocks, without what is withheld or another carrier's")
    func openPool() async throws {
        try await add(TestPlans.mexico)
        let csv = """
            block,ocn,availability
            +52 55 1000 0001 to 0003,073H,
            +52 55 1000 0005 to 0006,,withheld
            +52 55 1000 0008 to 0009,9104,
            """
        try await upload("/v1/blocks/import?country=MX", csv)
        let found = try await list("number", "/v1/available?areaCode=52-55&startsWith=1000000&limit=2")
        #expect(found == [8, 9, 0, 4, 7].map { "+52551000000\($0)" })
        #expect(
            try await api.ask(.get, "/v1/available?areaCode=52-55&limit=3").column("number") == Array(found.suffix(3))
        )
        for (line, verdict) in [(3, "block-held"), (4, "ok"), (5, "B3")] {
            #expect(try await allocate("+52551000000\(line)").verdict == verdict)
        }
    }

    // MARK: - Holdings

    @Test(
        "Orders and jobs take exactly the numbers of a range or a search",
        .timeLimit(.minutes(Hang.minutes)),
        arguments: [false, true]
    )
    func orders(isJob: Bool) async throws {
        func order(_ operation: String, _ members: String) async throws {
            let body = #"{"operation": "\#(operation)", \#(members), "job": \#(isJob)}"#
            var reply = try await api.must(.post, "/v1/orders", as: verizon, body)
            if reply.status == 202 {
                await api.core.registry.jobs.waitForJobs()
                reply = try await api.must(.get, "/v1/orders/" + (reply["id"]?.string ?? ""), as: verizon)
            }
            try #require(reply["state"]?.string == "done")
        }
        try await order("allocate", #""block": "\#(firstBlock)""#)
        try await order("allocate", #""matching": {"areaCode": "44-20", "count": 2}"#)
        #expect(try await list("number", "/v1/numbers?areaCode=44-20") == (95...111).map(london))
        try await order("update", #""where": {"block": "\#(firstBlock)"}, "fields": {"location_zip": "SW1A 1AA"}"#)
        let codes = try await list("location_zip", "/v1/numbers?areaCode=44-20")
        #expect(codes == Array(repeating: "SW1A 1AA", count: 15) + ["-", "-"])
    }

    @Test("A block that is too large for one order is refused")
    func largeOrder() async throws {
        let body = #"{"operation": "allocate", "block": "+44 77 xxxx xxxx"}"#
        #expect(try await api.ask(.post, "/v1/orders", as: verizon, body).verdict == "order-too-large")
    }

    @Test("Holdings are filtered by the ends of a range")
    func holdings() async throws {
        try await take(95, 109, 110, 124)
        api.core.clock.advance(seconds: 60)
        for filter in [
            "limit=1", "areaCode=44-20", "state=assigned", "q=7946", "q=020%207946", "asOf=\(api.core.clock.now)",
        ] {
            for (block, lines) in [(firstBlock, [95, 109]), (secondBlock, [110, 124])] {
                #expect(
                    try await list("number", "/v1/numbers?block=\(block)&\(filter)") == lines.map(london),
                    "\(filter)"
                )
            }
        }
        #expect(try await list("number", "/v1/numbers?block=\(firstBlock)&areaCode=212").isEmpty)
    }

    @Test("Reports count a range by its size")
    func reports() async throws {
        try await take(95, 109, 110)
        try await grant("1212736-0")
        let reports = [
            ("by=block&areaCode=44-20&limit=1", [[firstBlock, secondBlock], ["2", "1"], ["15", "15"]]),
            ("by=areaCode&areaCode=44-20", [["44-20"], ["3"], ["30"]]), ("by=ocn", [["9104"], ["3"], ["1030"]]),
        ]
        for (query, columns) in reports {
            for (member, values) in zip(["key", "assigned", "capacity"], columns) {
                #expect(try await list(member, "/v1/reports/utilisation?" + query) == values, "\(query)")
            }
        }
    }

    @Test("A report by area code includes an open pool")
    func poolReport() async throws {
        try await add(TestPlans.mexico)
        _ = try await allocate("+525512345678")
        let path = "/v1/reports/utilisation?by=areaCode"
        let rows = zip(try await list("key", path), try await list("assigned", path))
        #expect(rows.filter { $0.1 != "0" }.map(\.0) == ["52-5"])
    }
}
