import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Work on a busy node")
struct BusyNodeTests {
    private let world: CustomerWorld
    private let numbers: [TelephoneNumber]
    private var fixture: RegistryFixture { world.fixture }
    private var firstKey: RegisterKey { RegisterKeys.key(numbers[0]) }

    init() async throws {
        var limits = RegistryFixture.limits
        limits.mergerHeartbeat = .zero
        world = try await CustomerWorld(RegistryFixture(limits: limits))
        numbers = try await world.allocate(2, to: world.acme)
    }

    private func refuseBatch() { fixture.registers.prepare(.refused(.overloaded), .refused(.overloaded)) }

    @Test("No node binds an order's numbers again while the first attempt is only slow")
    func slowBinding() async throws {
        let peer = await fixture.peer(NodeID(2))
        fixture.registers.beforeNextWrite(prefix: firstKey.text) {
            fixture.clock.advance(seconds: 60)
            // This makes the nodes hear each other.
            fixture.registers.setBehind(true)
            let before = fixture.registers.proposalCount
            for node in [fixture.registry, peer.registry] { await node.portOrders.workOnce() }
            #expect(fixture.registers.proposalCount == before)
            fixture.registers.setBehind(false)
        }
        #expect(try await world.portOrder(world.order(numbers)).state == .requested)
    }

    @Test("A merger that is stopped while its batch is refused moves nothing")
    func stoppedMerger() async throws {
        let mergers = fixture.registry.mergers
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        fixture.registers.pause(firstKey)
        let id = try await mergers.start(scope, world.request(fixture.administrator)).record.id
        await fixture.registers.arrival(firstKey)
        _ = try await mergers.stop(id, world.request(fixture.administrator))
        refuseBatch()
        fixture.registers.resume(firstKey)
        await mergers.workOnce()
        #expect(try await world.record(numbers[0])?.ocn == scope.source)
    }

    @Test("An all-or-nothing order that loses a race is undone, however long it has waited")
    func slowOrder() async throws {
        let wanted = world.numbers(2)
        fixture.registers.beforeNextWrite(prefix: RegisterKeys.key(wanted[0]).text) {
            fixture.clock.advance(seconds: 660)
            _ = try? await fixture.registry.numbers.allocate(
                wanted[1],
                to: nil,
                changes: .none,
                world.request(fixture.telnyxCaller)
            )
        }
        let order = JobSpec(operation: .allocate, selection: .numbers(wanted), isAllOrNothing: true)
        #expect(try await fixture.registry.jobs.place(order, world.request(fixture.verizonCaller)).state == .undone)
        #expect(try await world.record(wanted[0]) == nil)
    }

    @Test("A customer that was removed while its numbers waited at another node comes back")
    func removedCustomer() async throws {
        let peer = await fixture.peer(NodeID(2)).registry
        let isRemoved: @Sendable () -> Bool? = {
            fixture.registers.local(RegisterKeys.key(world.bolt)).flatMap {
                try? CustomerRecord(decoding: $0.version.content).isRemoved
            }
        }
        fixture.registers.beforeNextWrite(prefix: RegisterKeys.prefix(.number)) {
            _ = try? await peer.customers.remove(world.bolt, world.request(fixture.verizonCaller))
            fixture.clock.advance(seconds: 1_200)
        }
        _ = try await world.allocate(2, to: world.bolt)
        #expect(isRemoved() == true)
        await peer.runDueWork()
        #expect(isRemoved() == false)
    }

    @Test("Retention starts over after a refusal, so that it reads the policy again")
    func retention() async throws {
        for number in numbers {
            _ = try await fixture.registry.numbers.release(number, world.request(fixture.verizonCaller))
        }
        fixture.clock.advance(days: 400)
        await fixture.registry.numbers.expireDue()
        refuseBatch()
        #expect(await !fixture.registry.erasures.applyRetention(days: 30))
        #expect(await fixture.registry.erasures.applyRetention(days: 30))
    }

    @Test("Orders that wait together don't pick the same numbers", arguments: [false, true], [false, true])
    func ordersTogether(isConsecutive: Bool, isAllOrNothing: Bool) async throws {
        var query = AvailableQuery(place: .areaCode(212), limit: 3)
        query.isConsecutive = isConsecutive
        let order = JobSpec(operation: .allocate, selection: .matching(query, count: 3), isAllOrNothing: isAllOrNothing)
        // Counting round trips makes every order pick before any of them writes.
        _ = try await fixture.roundTrips {
            try await withThrowingTaskGroup(of: JobReport.self) { group in
                for _ in 0..<8 {
                    group.addTask {
                        try await fixture.registry.jobs.place(order, world.request(fixture.verizonCaller))
                    }
                }
                for try await report in group { #expect(report.results.count(where: \.isDone) == 3) }
            }
        }
    }

    @Test("An order goes on while another node's orders keep taking its numbers")
    func ordersAtOtherNodes() async throws {
        let lagging = await fixture.peer(NodeID(2))
        lagging.registers.fallBehind()
        for (node, count) in [(fixture.registry, 30), (lagging.registry, 3)] {
            let query = AvailableQuery(place: .areaCode(212), limit: count)
            let order = JobSpec(operation: .allocate, selection: .matching(query, count: count))
            let report = try await node.jobs.place(order, world.request(fixture.verizonCaller))
            #expect(report.results.count(where: \.isDone) == count)
        }
    }

    @Test("An order's plan never outgrows its record", arguments: [(1, 30_000), (10_000, 20_000)] as [(UInt64, Int)])
    func planSize(gap: UInt64, fitting: Int) {
        var plan = JobPlan(digest: 0, numbers: [])
        let numbers = (0..<10_000 as Range<UInt64>).compactMap { TelephoneNumber(value: 12_122_000_000 + $0 * gap) }
        for _ in 0..<3 { plan.add(numbers) }
        #expect(plan.numbers.count == fitting)
    }
}
