import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Reports")
struct ReportTests {
    /// Verizon holds the CO code 212-220, except for block 212-220-3, which Telnyx holds. Verizon has 750 numbers in
    /// the code, 50 of them aging, and one from the open pool. Telnyx has 10 numbers in its block.
    private func fixture() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        for (id, block, holder) in [
            ("b1", "1212220", RegistryFixture.verizon), ("b2", "1212220-3", RegistryFixture.telnyx),
        ] {
            let request = RegistryFixture.request(id, fixture.administrator)
            _ = try await registry.blocks.change(RegistryFixture.block(block), .correct(holder), request)
        }
        for (id, first, count, caller) in [
            ("o1", "+12122200000", 750, fixture.verizonCaller), ("o2", "+12122203000", 10, fixture.telnyxCaller),
            ("o3", "+12122210000", 1, fixture.verizonCaller),
        ] {
            let order = JobSpec(
                operation: .allocate,
                selection: .range(first: RegistryFixture.number(first), count: count)
            )
            _ = try await registry.jobs.place(order, RegistryFixture.request(id, caller))
        }
        fixture.clock.advance(days: 30)
        let release = JobSpec(
            operation: .release,
            selection: .range(first: RegistryFixture.number("+12122200000"), count: 50)
        )
        _ = try await registry.jobs.place(release, RegistryFixture.request("r", fixture.verizonCaller))
        return fixture
    }

    private func rows(_ fixture: RegistryFixture, _ query: ReportQuery, _ caller: Caller) async throws
        -> [UtilizationRow]
    {
        try await fixture.registry.reports.utilization(query, caller: caller).items
    }

    @Test("By carrier: the numbers it holds, and what remains in its blocks")
    func byOCN() async throws {
        let fixture = try await fixture()
        let own = try await rows(fixture, ReportQuery(grouping: .ocn, limit: 10), fixture.verizonCaller)
        let row = try #require(own.first)
        #expect(own.count == 1 && row.key == "9104")
        #expect(row.utilization.assigned == 701 && row.utilization.aging == 50)
        #expect(row.utilization.capacity == 9_000 && row.utilization.outsideBlocks == 1)
        #expect(row.utilization.available == 9_000 - 750)
        #expect(abs(row.utilization.percent - 700 * 100 / 9_000) < 0.3)
        #expect(abs(row.monthlyGrowth - 700.0 / 6) < 0.01)
        #expect(abs((row.monthsToExhaust ?? 0) - 8_250 / (700.0 / 6)) < 0.1)
        #expect(!row.justifiesGrowth)
        let all = try await rows(fixture, ReportQuery(grouping: .ocn, limit: 10), fixture.administrator)
        #expect(all.map(\.key) == ["0341", "073H", "9104"])
        #expect(all[1].utilization.assigned == 10 && all[1].utilization.capacity == 1_000)
    }

    @Test("By block: a thousands-block with its own holder is not counted in the enclosing CO code")
    func byBlock() async throws {
        let fixture = try await fixture()
        let found = try await rows(fixture, ReportQuery(grouping: .block, limit: 10), fixture.administrator)
        #expect(found.map(\.key) == ["1212220", "1212220-3"])
        #expect(found[0].utilization.assigned == 700 && found[0].utilization.capacity == 9_000)
        #expect(found[1].utilization.assigned == 10 && found[1].utilization.available == 990)
    }

    @Test("By area code: pages are contiguous")
    func byAreaCode() async throws {
        let fixture = try await fixture()
        var query = ReportQuery(grouping: .areaCode, limit: 1)
        var keys: [String] = []
        var assigned = 0
        repeat {
            let page = try await fixture.registry.reports.utilization(query, caller: fixture.administrator)
            keys += page.items.map(\.key)
            assigned += page.items.reduce(0) { $0 + $1.utilization.assigned }
            query.after = page.next
        } while query.after != nil
        #expect(keys == ["212", "226", "415", "800", "907"])
        #expect(assigned == 711)
    }

    @Test("Each released number appears once, with its latest release time and the carrier that held it")
    func disconnected() async throws {
        let fixture = try await fixture()
        let registry = fixture.registry
        let day = fixture.clock.now
        fixture.clock.advance(days: 100)
        let again = RegistryFixture.number("+12122200007")
        _ = try await registry.numbers.allocate(
            again,
            to: nil,
            changes: .none,
            RegistryFixture.request("again", fixture.verizonCaller)
        )
        var query = DisconnectionQuery(limit: 7)
        var found: [Disconnection] = []
        repeat {
            let page = try await registry.reports.disconnections(query, caller: fixture.administrator)
            found += page.items
            query.after = page.next
        } while query.after != nil
        #expect(found.count == 50)
        #expect(Set(found.map(\.number)).count == 50)
        #expect(found.allSatisfy { $0.time == day && $0.ocn == RegistryFixture.verizon })
        #expect(found.filter(\.isReassigned).map(\.number) == [again])
        query = DisconnectionQuery(limit: 100)
        query.since = day.adding(days: 1)
        let none = try await registry.reports.disconnections(query, caller: fixture.verizonCaller)
        let others = try await registry.reports.disconnections(
            DisconnectionQuery(limit: 100),
            caller: fixture.telnyxCaller
        )
        #expect(none.items.isEmpty && others.items.isEmpty)
    }

    @Test(
        "A number reclaimed while aging does not count as disconnected until it is released again"
    )
    func reclaimed() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let number = RegistryFixture.number("+12122200123")
        let caller = fixture.verizonCaller
        func disconnections() async throws -> [Disconnection] {
            let query = DisconnectionQuery(limit: 10)
            return try await registry.reports.disconnections(query, caller: caller).items
        }
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, RegistryFixture.request("1", caller))
        _ = try await registry.numbers.release(number, RegistryFixture.request("2", caller))
        #expect(try await disconnections().map(\.number) == [number])
        _ = try await registry.numbers.reclaim(number, for: nil, RegistryFixture.request("3", caller))
        #expect(try await disconnections().isEmpty)
        fixture.clock.advance(days: 1)
        _ = try await registry.numbers.release(number, RegistryFixture.request("4", caller))
        #expect(try await disconnections().map(\.time) == [fixture.clock.now])
    }
}
