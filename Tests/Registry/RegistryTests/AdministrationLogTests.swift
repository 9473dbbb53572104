import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The administration log's index")
struct AdministrationLogTests {
    private let fixture: RegistryFixture
    private var registry: Registry { fixture.registry }
    private var request: RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: fixture.administrator)
    }

    init() async throws {
        var limits = RegistryFixture.limits
        limits.administrationBudget = 60
        fixture = try await RegistryFixture(limits: limits)
    }

    private func number(_ line: Int) -> TelephoneNumber { RegistryFixture.number("+1212220\(1_000 + line)") }

    private func allocate(_ lines: Range<Int>) async throws {
        for line in lines {
            _ = try await registry.numbers.allocate(number(line), to: RegistryFixture.verizon, changes: .none, request)
                .done()
        }
    }

    private func rename(_ name: String) async throws {
        _ = try await registry.numbers.update(number(0), changes: NumberChanges(["cnam": name]), request).done()
    }

    private func search(until end: Timestamp = .latest) async throws -> AdministrationLog.Findings {
        try await registry.administration.acts(in: Timestamp.epoch...end, for: fixture.administrator).done()
    }

    private func names(until end: Timestamp = .latest) async throws -> Set<String> {
        let changes = try await search(until: end).acts.flatMap(\.entries).flatMap(\.changes).filter {
            $0.field == "cnam"
        }
        return Set(changes.compactMap(\.old) + changes.compactMap(\.new))
    }

    private func rows() async -> [[UInt8]] {
        await fixture.registers.scanIndex(prefix: IndexPrefix.administrativeAct.bytes, after: nil, limit: 1_000)
    }

    @Test("An import writes a row for ten numbers, and a larger one neither costs a reader more nor hides an act")
    func rowsRead() async throws {
        func cost() async throws -> Int {
            let before = fixture.registers.indexRowCount + fixture.registers.lookUpCount
            #expect(try await names() == ["FIRST"])
            return fixture.registers.indexRowCount + fixture.registers.lookUpCount - before
        }
        try await allocate(0..<60)
        try await rename("FIRST")
        let (small, written) = (try await cost(), await rows().count)
        try await allocate(60..<600)
        #expect(try await cost() == small)
        #expect(small < 120 && fixture.registers.scanCount(prefix: "n") == 0)
        #expect(await rows().count == written + 54)
        let found = try await search()
        #expect(found.stoppedAt == nil && found.acts.filter(\.hasMore).map(\.count) == [50])
    }

    @Test("A search that stops early says where, and still has the other kinds of change")
    func budget() async throws {
        try await allocate(0..<1)
        for hour in 0..<40 {
            fixture.clock.advance(seconds: 3_600)
            try await rename("N\(hour)")
        }
        let found = try await search()
        let end = try #require(found.stoppedAt)
        #expect(found.acts.contains { $0.provenance?.operation == .allocateNumber })
        let (later, earlier) = (try await names(), try await names(until: end))
        #expect(later.count < 40 && later.union(earlier).count == 40)
    }

    @Test("An upgraded node indexes earlier acts and says so meanwhile, also after a downgrade")
    func upgrade() async throws {
        try await allocate(0..<500)
        for name in ["FIRST", "SECOND"] { try await rename(name) }
        let (all, backfill) = (await rows(), registry.administration.backfill)
        await fixture.registers.forgetIndex(all)
        _ = await backfill.catchUp { throw CancellationError() }
        #expect(try await search().isIndexing)
        _ = await backfill.catchUp {}
        #expect(await rows() == all)
        #expect(try await !search().isIndexing)

        try await rename("THIRD")
        await fixture.registers.forgetIndex(await rows().filter { !all.contains($0) })
        // A pause would mean that it has started over.
        _ = await backfill.catchUp { throw CancellationError() }
        #expect(try await names() == ["FIRST", "SECOND", "THIRD"])
    }

    @Test("An erasure under a hold is named, and what it erased is gone from the log")
    func erasure() async throws {
        try await allocate(0..<1)
        try await rename("JANE")
        _ = try await registry.numbers.release(number(0), request).done()
        _ = try await registry.numbers.lock(number(0), .legalHold, request).done()
        #expect(try await names() == ["JANE"])
        var overriding = request
        overriding.overridesHold = true
        _ = try await registry.erasures.erase(number(0), overriding).done()
        #expect(try await names().isEmpty)
        let acts = try await search().acts
        #expect(acts.contains { $0.effect == .erasedUnderHold })
        #expect(acts.contains { $0.provenance?.operation == .updateNumber })
    }
}
