import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A store that an earlier release wrote")
struct IndexBackfillTests {
    private let fixture: RegistryFixture
    private let number = RegistryFixture.number("+12122200001")

    init() async throws {
        fixture = try await RegistryFixture()
    }

    private func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }

    /// Starts a node on a copy of the store that lacks the rows that `isNew`.
    private func upgraded(without isNew: (String) -> Bool) async -> (Registry, MemoryRegisters) {
        let registers = fixture.registers.restarted()
        let rows = await registers.scanIndex(prefix: [], after: nil, limit: .max).filter {
            isNew(String(decoding: $0, as: UTF8.self))
        }
        #expect(!rows.isEmpty)
        await registers.forgetIndex(rows)
        let registry = fixture.registry(on: registers)
        await registry.start()
        return (registry, registers)
    }

    @Test("Its legal holds are found once, and then come from the index")
    func holds() async throws {
        let administrator = fixture.administrator
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request("a"))
        _ = try await fixture.registry.numbers.lock(number, .legalHold, RegistryFixture.request("h", administrator))
        let (registry, registers) = await upgraded { $0.hasPrefix(IndexPrefix.legalHold.rawValue) }
        #expect(try await registry.erasures.holds.list(caller: administrator).map(\.number) == [number])
        let restarted = fixture.registry(on: registers)
        await restarted.start()
        let before = registers.rowCount
        #expect(try await restarted.erasures.holds.list(caller: administrator).map(\.number) == [number])
        #expect(registers.rowCount - before < 10)
    }

    @Test("A full disk keeps holds from being listed only if their rows are missing", arguments: [true, false])
    func fullDisk(lacksRows: Bool) async throws {
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request("a"))
        _ = try await fixture.registry.numbers.lock(
            number,
            .legalHold,
            RegistryFixture.request("h", fixture.administrator)
        )
        _ = await fixture.registry.administration.backfill.catchUp {}
        let missing = [IndexPrefix.backfilledThrough] + (lacksRows ? [.pastHold] : [])
        let (registry, registers) = await upgraded { row in missing.contains { row.hasPrefix($0.rawValue) } }
        registers.setDiskFull(true)
        var turns = 0
        let isDone = await registry.administration.backfill.catchUp {
            turns += 1
            if turns > 20 { throw CancellationError() }
        }
        #expect(isDone == !lacksRows)
    }

    @Test("Its removed customers can be erased by reference")
    func customers() async throws {
        var draft = CustomerDraft()
        (draft.name, draft.reference) = ("Acme", "A-1")
        let id = try await fixture.registry.customers.add(draft, request("add")).record.id
        _ = try await fixture.registry.customers.remove(id, request("remove"))
        let (registry, _) = await upgraded { $0.hasPrefix(IndexPrefix.erasableCustomer.rawValue) }
        let erasure = RegistryFixture.request("erase", Caller(role: .ocnManager, ocn: id.ocn, actor: "manager"))
        #expect(try await registry.erasures.erase(.reference("A-1"), erasure).subjects == [.customer])
    }

    @Test("A tag for which the word index had no room is found before and after the upgrade")
    func manyWords() async throws {
        let tags = (0..<13).map { "a\($0)-b\($0)" } + ["last"]
        let changes = try NumberChanges(["tags": tags.joined(separator: ",")])
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: changes, request("a"))
        var query = HoldingsQuery(limit: 9)
        query.tag = "last"
        let (upgraded, _) = await upgraded { $0.hasPrefix("w9104*") }
        for (registry, catchesUp) in [(fixture.registry, false), (upgraded, false), (upgraded, true)] {
            if catchesUp { _ = await registry.administration.backfill.catchUp {} }
            for caller in [fixture.verizonCaller, fixture.administrator] {
                #expect(
                    try await registry.numbers.list(query, caller: caller).items.map(\.record.number) == [number]
                )
            }
        }
    }
}
