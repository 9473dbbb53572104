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
        }
    }

    private func rename(_ name: String) async throws {
        _ = try await registry.numbers.update(number(0), changes: NumberChanges(["cnam": name]), request)
    }

    private func search(until end: Timestamp = .latest) async throws -> AdministrationLog.Findings {
        try await registry.administration.acts(in: Timestamp.epoch...end, for: fixture.administrator)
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

    private func suspend(_ lines: Range<Int>) async throws {
        try await allocate(lines)
        for line in lines { _ = try await registry.numbers.suspend(number(line), request) }
    }

    @Test("Neither a new number nor a carrier's change gets a row")
    func noRows() async throws {
        let before = await rows()
        try await allocate(0..<1)
        _ = try await registry.numbers.reserve(number(1), for: RegistryFixture.verizon, request)
        _ = try await registry.numbers.suspend(number(0), RegistryFixture.request("own", fixture.verizonCaller))
        #expect(await rows() == before)
    }

    @Test("Rows that are too old for the log are removed, and not written again")
    func oldRows() async throws {
        try await allocate(0..<1)
        try await rename("OLD")
        let old = await rows()
        fixture.clock.advance(seconds: 3_600)
        try await rename("NEW")
        let recent = await rows().filter { !old.contains($0) }
        fixture.clock.advance(days: AdministrationLog.longestDays)
        await registry.administration.prune()
        #expect(await rows() == recent && recent.count == 1)
    }

    @Test("An account's address is not in the index, and leaves the log when the account is erased")
    func account() async throws {
        func values() async throws -> [String] {
            try await search().acts.flatMap(\.entries).flatMap(\.changes).compactMap(\.new)
        }
        let mail = SharedCluster.mail("jane@verizon.example")
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Jane", .carrier, RegistryFixture.verizon)
        _ = try await registry.accounts.make(mail, draft, request)
        #expect(try await values().contains(mail.text))
        #expect(await !rows().contains { String(decoding: $0, as: UTF8.self).contains("jane") })
        draft.isDisabled = true
        _ = try await registry.accounts.change(mail, draft, request)
        _ = try await registry.erasures.erase(account: mail, request)
        #expect(try await !values().contains { $0.lowercased().contains("jane") })
    }

    @Test("A bulk change writes a row for ten numbers, and a larger one neither costs a reader more nor hides an act")
    func rowsRead() async throws {
        func cost() async throws -> Int {
            let before = fixture.registers.indexRowCount + fixture.registers.lookUpCount
            #expect(try await names() == ["FIRST"])
            return fixture.registers.indexRowCount + fixture.registers.lookUpCount - before
        }
        try await suspend(0..<60)
        try await rename("FIRST")
        let (small, written) = (try await cost(), await rows().count)
        try await suspend(60..<300)
        #expect(try await cost() == small)
        #expect(small < 120 && fixture.registers.scanCount(prefix: "n") == 0)
        #expect(await rows().count == written + 24)
        let found = try await search()
        #expect(found.stoppedAt == nil && found.acts.filter(\.hasMore).map(\.count) == [30])
    }

    @Test("A search that stops early says where, and still has the other kinds of change")
    func budget() async throws {
        try await suspend(0..<1)
        for hour in 0..<40 {
            fixture.clock.advance(seconds: 3_600)
            try await rename("N\(hour)")
        }
        let found = try await search()
        let end = try #require(found.stoppedAt)
        #expect(found.acts.contains { $0.provenance?.operation == .suspendNumber })
        let (later, earlier) = (try await names(), try await names(until: end))
        #expect(later.count < 40 && later.union(earlier).count == 40)
    }

    @Test("An erasure under a hold is named, and what it erased is gone from the log")
    func erasure() async throws {
        try await allocate(0..<1)
        try await rename("JANE")
        _ = try await registry.numbers.release(number(0), request)
        _ = try await registry.numbers.lock(number(0), .legalHold, request)
        #expect(try await names() == ["JANE"])
        var overriding = request
        overriding.overridesHold = true
        _ = try await registry.erasures.erase(number(0), overriding)
        #expect(try await names().isEmpty)
        let acts = try await search().acts
        #expect(acts.contains { $0.effect == .erasedUnderHold })
        #expect(acts.contains { $0.provenance?.operation == .updateNumber })
    }
}
