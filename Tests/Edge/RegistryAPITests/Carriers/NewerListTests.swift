import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryHTTP
import RegistryTestSupport
import Replication
import Routing
import TestTiers
import Testing

@Suite("Splits, joins and newer lists")
struct NewerListTests: CountryFixture {
    let api: APIFixture
    private var limits = RegistryFixture.limits
    private let importing = "/v1/blocks/import?country=GB"

    init() async throws {
        // A lagging node never confirms a change of holder.
        limits.deactivationTimeout = .zero
        api = try await APIFixture(limits: limits)
        try await add(TestPlans.britain())
    }

    private func block(_ lines: ClosedRange<Int>) -> String {
        london(lines.lowerBound).dropFirst() + "-" + london(lines.upperBound).dropFirst()
    }

    private func route(_ line: Int) -> NumberRoute {
        api.core.registry.routes.route(of: RegistryFixture.number(london(line)))
    }

    /// The held blocks, each with its holder.
    private func held() async throws -> [String] {
        let path = "/v1/blocks?country=GB"
        return try await zip(list("block", path), list("ocn", path)).filter { $1 != "-" }.map { "\($0) \($1)" }
    }

    /// Gives Verizon a hundred numbers with an LRN, of which it uses two.
    private func serve() async throws {
        try await upload(importing, "block,ocn,routingNumber\n\(block(0...99)),9104,512345")
        try await take(5, 15)
    }

    private var split: [String] { [block(0...9) + " 9104", block(10...19) + " 073H", block(20...99) + " 9104"] }

    @Test(
        "A list that changes at random ends as if it were the first, and no call goes astray",
        arguments: Budget.chosenSeeds ?? 0..<12
    )
    func randomLists(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        let table = RouteTable(cluster: "")
        var routes: [Int: TelephoneNumber] = [:]
        let lrns = ["9104": "511111", "073H": "522222"]
        for week in 0..<4 {
            let cuts =
                [0] + stride(from: 5, to: 100, by: 5).filter { _ in Int.random(in: 0..<3, using: &random) == 0 } + [100]
            let rows = zip(cuts, cuts.dropFirst()).map {
                (lines: $0...$1 - 1, ocn: ["9104", "073H", ""].randomElement(using: &random) ?? "")
            }
            var rest = rows.shuffled(using: &random)[...]
            while !rest.isEmpty {
                let chunk = rest.prefix(Int.random(in: 1...8, using: &random))
                rest = rest.dropFirst(chunk.count)
                let csv =
                    "block,ocn,routingNumber"
                    + chunk.map { "\n\(block($0)),\($1),\(week == 0 ? lrns[$1] ?? "" : "")" }.joined()
                let before = try await list("version", "/v1/blocks?country=GB")
                let predicted = try await upload(importing + "&moveInService=true&dryRun=true", csv)
                #expect(try await list("version", "/v1/blocks?country=GB") == before)
                let done = try await upload(importing + "&moveInService=true", csv)
                #expect(done.text == predicted.text && done.tally.last == 0, "seed \(seed)")
                for (line, lrn) in routes { #expect(route(line).lrn == lrn, "line \(line), seed \(seed)") }
            }
            #expect(
                (0..<100).map { route($0).blockHolder } == rows.flatMap { row in row.lines.map { _ in OCN(row.ocn) } },
                "seed \(seed)"
            )
            let sizes = try await held().compactMap { BlockPrefix($0.dropLast(5))?.size }
            #expect(
                sizes.reduce(0, +) == (0..<100).count { route($0).blockHolder != nil },
                "blocks overlap with seed \(seed)"
            )
            for (lines, ocn) in rows where week == 0 && !ocn.isEmpty {
                try #require(
                    try await allocate(london(lines.lowerBound), as: ocn == "9104" ? verizon : telnyx).verdict == "ok"
                )
                routes[lines.lowerBound] = TelephoneNumber(digits: "44" + (lrns[ocn] ?? ""))
            }
        }
        try await follow(into: table)
        for line in 0..<100 {
            #expect(table.entry(of: route(line).number, at: api.core.clock.now).route == route(line))
        }
    }

    @Test("A part is transferred, and calls keep their route wherever its node fails", arguments: 0..<9)
    func partialTransfer(failing: Int) async throws {
        try await serve()
        let transfer = {
            try await api.ask(
                .post,
                "/v1/blocks/\(block(10...19))/transfer",
                as: root,
                #"{"ocn": "073H"}"#,
                key: "part"
            )
        }
        for _ in 0..<failing { api.core.registers.prepare(.unharmed) }
        api.core.registers.prepare(.unknown(isWritten: true), .refused(.noQuorum), .refused(.noQuorum))
        var status = 0
        for _ in 0..<4 where status != 200 {
            api.core.clock.advance(seconds: 1)
            status = try await transfer().status
            for line in [5, 15, 50] {
                #expect(route(line).routingPrefix?.text == "512345" && route(line).carrier == OCN("9104"))
            }
        }
        #expect(try await held() == split && status == 200)
    }

    @Test(
        "Calls keep their route in whatever order a node learns of splits and joins",
        arguments: Budget.chosenSeeds ?? 0..<6
    )
    func lateRecords(seed: UInt64) async throws {
        try await serve()
        let table = RouteTable(cluster: "")
        try await follow(into: table)
        let peer = await api.core.peer(NodeID(2), limits: limits)
        peer.registers.fallBehind()
        for row in [block(10...19) + ",073H", block(90...99) + ",", block(20...49) + ",9104", block(0...49) + ",9104"] {
            try #require(try await upload(importing + "&moveInService=true", "block,ocn\n" + row).tally == [1, 0, 0])
        }
        peer.registers.standAlone()
        func routes(_ line: Int) throws -> [NumberRoute] {
            let (number, restarted) = (route(line).number, RouteTable(cluster: ""))
            try table.writePages { restarted.apply(try $0.bytes.withUnsafeBytes { try RoutePage(bytes: $0) }) }
            return [peer.registry.routes.route(of: number)]
                + [table, restarted].map { $0.entry(of: number, at: api.core.clock.now).route }
        }
        var random = SplitMix64(seed: seed)
        for key in await api.core.registers.scan(prefix: "b44", after: nil, limit: 100).map(\.key).shuffled(
            using: &random
        ) {
            peer.registers.catchUp(on: key)
            try await follow(into: table, at: node(peer.registry))
            for found in try [5, 15, 30, 70].flatMap(routes) {
                #expect(
                    found.carrier == OCN("9104") && found.routingPrefix?.text == "512345",
                    "\(found.number) after \(key)"
                )
            }
        }
        #expect(try await api.must(.get, "/v1/blocks?country=GB&limit=1", as: root).column("block") == [block(0...49)])
        #expect(try routes(95).allSatisfy { $0.carrier == nil })
        #expect(try await list("block", "/v1/blocks?country=GB&limit=2") == [0...49, 50...89, 90...99].map(block))
    }

    @Test("The preview of a split says who keeps the rest")
    func splitPreview() async throws {
        try await serve()
        let preview = try await api.must(
            .post,
            "/v1/blocks/\(block(0...9))/transfer?preview=true&dryRun=true",
            as: root,
            #"{"ocn": "073H"}"#
        )
        #expect(!preview.text.contains("512345"), "The LRN is not lost: \(preview.text)")
        #expect(preview.text.contains("+44 2079460010 to 2079460099 (Verizon"), "\(preview.text)")
    }

    @Test("A part of a CO code can be transferred too")
    func thousandsBlock() async throws {
        try await grant("1212736")
        try await api.must(.post, "/v1/blocks/1212736-1/transfer", as: root, #"{"ocn": "073H"}"#)
        #expect(try await list("ocn", "/v1/blocks?country=US") == ["9104", "073H"])
    }

    @Test("A block that grows doesn't replace the LRN that its holder has kept next to it")
    func regained() async throws {
        try await upload(
            importing,
            "block,ocn,routingNumber\n\(block(0...49)),9104,511111\n\(block(50...99)),9104,522222"
        )
        try await take(5, 55)
        try await upload(importing + "&moveInService=true", "block,ocn\n\(block(50...99)),073H")
        for _ in 0..<2 {
            try await upload(importing, "block,ocn\n\(block(0...99)),9104")
            #expect([5, 55].map { route($0).routingPrefix?.text } == ["511111", "522222"])
        }
        #expect(try await held() == [block(0...49) + " 9104", block(50...99) + " 9104"])
    }

    @Test("A block that grows doesn't give its LRN to a number that its holder routes without one")
    func grownOverDefault() async throws {
        try await upload(importing, "block,ocn,routingNumber\n\(block(0...49)),9104,511111\n\(block(50...99)),9104,")
        try await take(5, 55)
        try await upload(importing + "&moveInService=true", "block,ocn\n\(block(50...99)),073H")
        let before = route(55).lrn
        for _ in 0..<2 {
            try await upload(importing, "block,ocn\n\(block(0...99)),9104")
            #expect(route(5).routingPrefix?.text == "511111" && route(55).lrn == before)
        }
        #expect(try await held() == [block(0...49) + " 9104", block(50...99) + " 9104"])
    }

    @Test("Blocks with different LRNs are joined only once they have the same")
    func join() async throws {
        try await upload(
            importing,
            "block,ocn,routingNumber\n\(block(0...49)),9104,511111\n\(block(50...99)),9104,522222"
        )
        try await take(5, 55)
        #expect(try await upload(importing, "block,ocn\n\(block(0...99)),9104").tally == [0, 1, 0])
        #expect([5, 6, 55, 56].map { route($0).routingPrefix?.text } == ["511111", "511111", "522222", "522222"])
        try await api.must(.patch, "/v1/blocks/" + block(50...99), as: root, #"{"routingNumber": "511111"}"#)
        try await upload(importing, "block,ocn\n\(block(0...99)),9104")
        #expect(try await held() == [block(0...99) + " 9104"] && route(56).routingPrefix?.text == "511111")
        try await api.must(.patch, "/v1/blocks/" + block(0...99), as: root, #"{"routingNumber": null}"#)
        #expect(route(5).lrn == nil)
    }

    @Test(
        "A list moves numbers in service only when it is told to",
        arguments: [
            ("GB", "block,ocn\n+4420794600xx,", "+442079460005"), ("US", "NPA,NXX,X,OCN\n212,736,0,", "+12127360005"),
        ]
    )
    func consent(country: String, csv: String, number: String) async throws {
        try await api.core.setBritishLRNs()
        let path = "/v1/blocks/import?country=" + country
        try await upload(path, csv + "9104")
        try #require(try await allocate(number).verdict == "ok")
        for query in ["&dryRun=true", ""] {
            #expect(try await upload(path + query, csv + "073H").column("field", of: "problems") == ["moveInService"])
        }
        #expect(try await upload(path + "&moveInService=true", csv + "073H").tally == [1, 0, 0])
    }

    @Test("A holder keeps its blocks under a new name if its ID stays, or if only its legal form is spelled out")
    func renames() async throws {
        func load(_ first: String, _ second: String) async throws -> [Int] {
            try await upload(importing, "block,holder,holderID\n\(block(0...9)),\(first),\n\(block(10...19)),\(second)")
                .tally
        }
        #expect(try await load("Example Ltd", "Sample,17") == [2, 0, 0])
        #expect(try await load("Example Limited", "Quite Different,17") == [0, 2, 0])
        #expect(try await load("Example plc", "Quite Different,18") == [2, 0, 0])
    }

    @Test(
        "Of two overlapping grants, one wins, even at a node that has heard nothing",
        arguments: ["+44 1366 3255xx", "+44 1366 3xxxxx", "+44 1366 32xxx"],
        [false, true]
    )
    func overlap(second: String, isFirstSlow: Bool) async throws {
        // Its read of a majority's logs succeeds, as if the first grant were chosen just after that.
        let peer = await api.core.peer(NodeID(2), limits: limits)
        peer.registers.catchUpSilently()
        let stale = APIFixture(api.core, registry: peer.registry, streams: StreamSettings())
        let key = RegisterKey("b441366320000-441366329999")
        // A read of the block passes before the claim, and then its write waits.
        let claim = RegisterKey("y1")
        api.core.registers.pause(claim)
        async let first = grant("+44 1366 32xxxx").verdict
        await api.core.registers.arrival(claim)
        if isFirstSlow { api.core.registers.pause(key) }
        api.core.registers.resume(claim)
        if isFirstSlow { await api.core.registers.arrival(key) } else { _ = try await first }
        api.core.registers.admitNewChanges(of: key)
        let rival = try await stale.ask(.post, "/v1/blocks", as: root, #"{"block": "\#(second)", "ocn": "073H"}"#)
        api.core.registers.resume(key)
        let verdicts = [try await first, rival.verdict]
        #expect(verdicts == (isFirstSlow ? ["B4", "ok"] : ["ok", "B4"]))
        #expect(try await held().count == 1)
    }

    @Test(
        "A split whose claim a rival ends while one of its writes waits starts over",
        arguments: [10...19, 0...9, 20...99, 0...99]
    )
    func endedClaim(waiting: ClosedRange<Int>) async throws {
        try await upload(importing, "block,ocn\n\(block(0...99)),9104")
        api.core.registers.beforeNextWrite(prefix: "b" + block(waiting)) {
            let rival = try? await upload(importing, "block,ocn\n\(block(50...59)),073H")
            #expect(rival?.tally == [1, 0, 0])
        }
        #expect(try await upload(importing, "block,ocn\n\(block(10...19)),073H").tally == [1, 0, 0])
        let rest: [String] = [block(20...49) + " 9104", block(50...59) + " 073H", block(60...99) + " 9104"]
        #expect(try await held() == Array(split.prefix(2)) + rest)
    }

    @Test("Blocks of two lengths change hands together, or not at all")
    func lengths() async throws {
        func load(_ long: String, _ short: String) async throws -> [Int] {
            try await upload(importing, "block,ocn\n+44136632xxxx,\(long)\n+44136632xxx,\(short)").tally
        }
        #expect(try await load("9104", "9104") == [2, 0, 0])
        #expect(try await load("9104", "073H") == [0, 1, 1])
        #expect(try await load("073H", "073H") == [2, 0, 0])
    }
}
