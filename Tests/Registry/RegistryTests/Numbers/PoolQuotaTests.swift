import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("A carrier's monthly quota for the open pool")
struct PoolQuotaTests {
    private func fixture(_ limit: Int) async throws -> RegistryFixture {
        var policy = NumberingPolicy()
        policy.monthlyFromPool = limit
        return try await RegistryFixture(policy: policy)
    }

    private func take(
        _ registry: Registry,
        _ index: Int,
        _ caller: Caller
    ) async -> Numbering.Refusal? {
        let number = RegistryFixture.number("+1212220\(1_000 + index)")
        let request = RegistryFixture.request("take-\(index)-\(caller.actor.suffix(4))", caller)
        return await refusal { try await registry.numbers.allocate(number, to: nil, changes: .none, request) }
    }

    @Test("The quota is exact across nodes and concurrent requests")
    func limit() async throws {
        let fixture = try await fixture(30)
        let other = await fixture.peer(NodeID(2))
        let caller = fixture.verizonCaller
        let refusals: [Numbering.Refusal] = await withTaskGroup(of: Numbering.Refusal?.self) { group in
            for index in 0..<60 {
                let registry = index % 2 == 0 ? fixture.registry : other.registry
                group.addTask { await take(registry, index, caller) }
            }
            return await group.reduce(into: []) { if let refusal = $1 { $0.append(refusal) } }
        }
        let limits = refusals.map { refusal -> Int? in
            if case .poolLimit(let limit, _) = refusal { limit } else { nil }
        }
        #expect(limits == Array(repeating: 30, count: 30))
        #expect(await take(fixture.registry, 70, fixture.telnyxCaller) == nil, "another carrier has its own")
        fixture.clock.advance(days: 31)
        #expect(await take(fixture.registry, 71, caller) == nil, "another month")
    }

    @Test("Numbers from the carrier's own block, numbers assigned by the registry, and retries do not count")
    func uncounted() async throws {
        let fixture = try await fixture(1)
        let registry = fixture.registry
        let caller = fixture.verizonCaller
        #expect(await take(registry, 0, caller) == nil)
        #expect(await take(registry, 0, caller) == nil, "the same request")
        #expect(await take(registry, 1, caller) != nil)
        let grant = RegistryFixture.request("grant", fixture.administrator)
        _ = try await registry.blocks.change(RegistryFixture.block("1212220-1"), .grant(RegistryFixture.verizon), grant)
        #expect(await take(registry, 1, caller) == nil)
    }

    @Test("An allocation that the node could not attempt costs no quota, but one that may have succeeded does")
    func failures() async throws {
        let fixture = try await fixture(1)
        let (registry, caller) = (fixture.registry, fixture.verizonCaller)
        // The first write leases the quota.
        fixture.registers.prepare(.unharmed, .refused(.overloaded), .unknown(isWritten: true))
        #expect(await take(registry, 0, caller) == nil)
        #expect(await take(registry, 1, caller) == nil)
        #expect(await take(registry, 2, caller) != nil)
    }

    @Test("An order uses the remaining quota, and gives the reason for the numbers it cannot allocate")
    func orders() async throws {
        let fixture = try await fixture(7)
        let range = JobSpec.Selection.range(first: RegistryFixture.number("+12122201000"), count: 10)
        let request = RegistryFixture.request("order", fixture.verizonCaller)
        let report = try await fixture.registry.jobs.place(JobSpec(operation: .allocate, selection: range), request)
        #expect(report.results.count { $0.isDone } == 7)
        let again = try await fixture.registry.jobs.place(JobSpec(operation: .allocate, selection: range), request)
        #expect(again.results.count { $0.isDone } == 7, "a repeated order")
    }
}
