import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Available numbers in a rate center")
struct RateCenterTests {
    private func row(_ block: String, _ ocn: OCN, _ center: RateCenter?) -> BlockImportRow {
        BlockImportRow(
            line: 1,
            prefix: RegistryFixture.block(block),
            ocn: ocn,
            companyType: nil,
            rateCenter: center
        )
    }

    /// Blocks of two carriers in three rate centers, two of which have the same name.
    private func fixture() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let rows = [
            row("1212220-1", RegistryFixture.verizon, RateCenter("Bellevue", state: "WA")),
            row("1212221", RegistryFixture.telnyx, RateCenter("BELLEVUE  ", state: "WA")),
            row("1415230-0", RegistryFixture.verizon, RateCenter("BELLEVUE", state: "OH")),
            row("1415231-0", RegistryFixture.verizon, RateCenter("BELLEVUEX")),
        ]
        let request = RegistryFixture.request("import", fixture.administrator)
        let report = try await fixture.registry.blocks.importRows(rows, addsOCNs: false, request)
        #expect(report.problems.isEmpty && report.changed == 4)
        return fixture
    }

    private func codes(_ fixture: RegistryFixture, _ center: String, _ caller: Caller?) async throws -> Set<String> {
        var query = AvailableQuery(place: .rateCenter(try #require(RateCenter(center))), limit: 1_000)
        var codes: Set<String> = []
        for _ in 0..<100 {
            let page = try await fixture.registry.freeNumbers.find(query, caller: caller)
            for number in page.items { codes.insert(String(number.digits.prefix(8))) }
            guard let next = page.next else { return codes }
            query.cursor = next
        }
        throw Unexpected()
    }

    @Test("A carrier finds its own blocks and the open pool in the rate center, but not other carriers' blocks")
    func search() async throws {
        let fixture = try await fixture()
        let pool = Set((0...9).filter { $0 != 1 }.map { "1212220\($0)" })
        #expect(try await codes(fixture, "Bellevue, WA", nil) == pool)
        #expect(try await codes(fixture, "Bellevue, WA", fixture.verizonCaller) == pool.union(["12122201"]))
        let own = Set((0...9).map { "1212221\($0)" })
        #expect(try await codes(fixture, "Bellevue, WA", fixture.telnyxCaller) == pool.union(own))
        #expect(try await codes(fixture, "Nowhere", nil).isEmpty)
    }

    @Test("Without a state, the search covers every rate center with that name")
    func states() async throws {
        let found = try await codes(try await fixture(), "bellevue", nil)
        #expect(Set(found.map { $0.prefix(7) }) == ["1212220", "1415230"])
    }

    @Test("A list with a rate center adds it to blocks that are already held; a list without one leaves it unchanged")
    func later() async throws {
        let fixture = try await fixture()
        let block = RegistryFixture.block("1212220-1")
        for (id, center, expected) in [("none", nil, "BELLEVUE, WA"), ("other", "KIRKLAND", "KIRKLAND")]
            as [(String, String?, String)]
        {
            let rows = [row("1212220-1", RegistryFixture.verizon, center.flatMap { RateCenter($0) })]
            let request = RegistryFixture.request(id, fixture.administrator)
            _ = try await fixture.registry.blocks.importRows(rows, addsOCNs: false, request)
            #expect(fixture.registry.blocks.show(block)?.record.rateCenter?.text == expected)
        }
    }
}
