import Numbering
import Replication
import Routing
import Testing

@Suite("The route table")
struct RouteTableTests {
    private static func decoded(_ bytes: [UInt8]) throws -> RoutePage {
        try bytes.withUnsafeBytes { try RoutePage(bytes: $0) }
    }

    @Test("A number is routed by its own record, then its thousands-block, then its CO code")
    func routes() {
        let table = Sample.table(Sample.full)
        #expect(table.route("+12127371001").isPorted && table.route("+12127371001").lrn?.digits == "13125550000")
        #expect(table.route("+12127371002").routedBy == .coCode && table.route("+12127371002").lrn == nil)
        #expect(table.route("+12127371005").routedBy == .coCode)
        #expect(table.route("+12127374002").lrn?.digits == "12127380000")
        #expect(table.route("+12127384002").routedBy == nil)
        #expect(table.route("+442079460958").ocn == Sample.ocn("9104"))
        var strict = RoutePage()
        strict.routesByBlock = false
        table.apply(strict)
        #expect(table.route("+12127374002").routedBy == nil && table.route("+12127371001").routedBy == .number)
    }

    @Test("A scheduled port switches at its due time without another page")
    func scheduled() {
        let table = Sample.table(Sample.full)
        #expect(table.route("+12127371003", at: 999).ocn == Sample.ocn("9104"))
        #expect(table.route("+12127371003", at: 1_000).lrn?.digits == "19175550000")
    }

    @Test("A node that lags cannot undo a change")
    func olderVersions() {
        var old = Sample.page([("+12127371001", 2, RouteProfile(nil)), ("+12127371005", 4, Sample.full.profiles[1])])
        old.blocks = [Sample.block("1212737-4", nil)]
        old.carriers = [.init(Sample.ocn("073H"), version: 2, company: "Former", routing: .none)]
        old.areas = [.init(AreaCode(nanp: 212), version: 1, isOpen: false, place: nil)]
        let (table, expected) = (Sample.table(Sample.full, old), Sample.table(Sample.full))
        for number in ["+12127371001", "+12127371005", "+12127374002"] {
            #expect(table.route(number) == expected.route(number))
        }
        #expect(table.company(of: Sample.ocn("073H")) == "Telnyx LLC")
        #expect(table.place(of: Sample.number("+12127371001")) == "NY")
    }

    @Test("A number keeps changing after its version no longer fits in an entry")
    func largeVersions() {
        let table = Sample.table()
        for (version, carrier) in [(70_000, "9104"), (70_002, "073H")] as [(UInt64, String)] {
            table.apply(Sample.page([("+12127371001", version, RouteProfile(Sample.destination(carrier)))]))
            #expect(table.route("+12127371001").ocn == Sample.ocn(carrier))
        }
    }

    @Test("After random pages, the table and its saved copy equal a dictionary", arguments: UInt64(1)...4)
    func model(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let table = Sample.table()
        var model: [String: (version: UInt64, carrier: String)] = [:]
        // Lines that are spread evenly, and lines that crowd at either end of a CO code.
        let ranges: [Range<Int>] = [
            2_000_000..<2_010_000, 2_010_000..<2_010_300, 2_029_700..<2_030_000, 3_000_000..<9_000_000,
        ]
        func anyNumber() -> String {
            "+1212\(Int.random(in: ranges[Int.random(in: 0..<4, using: &random)], using: &random))"
        }
        for _ in 0..<40 {
            var items = (0..<100).map { _ in
                (
                    anyNumber(), UInt64.random(in: 1...50, using: &random),
                    "\(Int.random(in: 1_000..<9_000, using: &random))"
                )
            }
            if Bool.random(using: &random) { items.sort { $0.0 < $1.0 } }
            for (number, version, carrier) in items where version > model[number]?.version ?? 0 {
                model[number] = (version, carrier)
            }
            table.apply(
                try Self.decoded(Sample.page(items.map { ($0, $1, RouteProfile(Sample.destination($2))) }).bytes)
            )
        }
        let copy = Sample.table()
        try table.writePages { copy.apply(try Self.decoded($0.bytes)) }
        let numbers = model.keys.sorted() + (0..<2_000).map { _ in anyNumber() }
        for table in [table, copy] {
            #expect(numbers.filter { table.route($0).ocn?.description != model[$0]?.carrier } == [])
            #expect(table.numberCount == model.count)
            #expect(table.profileCount == Set(model.values.map(\.carrier)).count, "unused profiles are freed")
        }
    }

    @Test("A saved table keeps its blocks, carriers, area codes and place in the feed")
    func saved() {
        let (table, copy) = (Sample.table(Sample.full), Sample.table())
        table.writePages { page in
            #expect(!copy.isComplete)
            copy.apply(page)
        }
        #expect(copy.isComplete && copy.cursor == "somewhere" && copy.currentAt == Sample.full.asOf)
        #expect(copy.place(of: Sample.number("+12127371001")) == "NY")
        for number in ["+12127371003", "+12127374002", "+12127371002", "+442079460958"] {
            #expect(copy.route(number, at: 2_000) == table.route(number, at: 2_000))
        }
    }

    @Test("A page survives encoding, with every line type")
    func encoding() throws {
        var page = Sample.full
        page.profiles += LineType.allCases.map { RouteProfile(.init(OwnRoute(ocn: Sample.ocn("9104"), type: $0))) }
        #expect(try Self.decoded(page.bytes) == page)
    }

    @Test("Numbers whose SIP addresses differ only in their own digits share a profile")
    func sharedAddresses() {
        let packed = ["+12127371003", "+13125550123"].map { number in
            SIPAddresses.pack(
                [ReachabilityEntry(service: "sip", uri: "sip:\(number)@a.example")],
                of: Sample.number(number)
            )
        }
        #expect(packed[0] == packed[1] && !packed[0].isEmpty)
    }

    @Test("A damaged page is rejected or applied, and never crashes")
    func damagedPages() {
        var random = SplitMix64(seed: 7)
        var sample = Sample.full
        sample.profiles[2] = RouteProfile(nil)
        let bytes = sample.bytes
        // Its last six parts have one byte each. Release 0.3.0 ends before them, and 0.4.0 before the last three.
        #expect(
            bytes.indices.filter { (try? Self.decoded(Array(bytes[..<$0]))) != nil } == [
                bytes.count - 6, bytes.count - 3,
            ]
        )
        for _ in 0..<5_000 {
            guard let page = try? Self.decoded(bytes.mutated(using: &random)) else { continue }
            Sample.table(page).writePages { _ = $0.bytes }
        }
    }
}
