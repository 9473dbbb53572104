import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A customer stops a port or locks all its numbers in one action")
struct CustomerProtectionTests {
    let world: CustomerWorld
    private var ports: Ports { world.fixture.registry.ports }
    private var user: Caller { world.user(of: world.acme) }

    init() async throws {
        var limits = RegistryFixture.limits
        limits.pageSize = 2
        limits.customerNumbersPerRequest = 6
        world = try await CustomerWorld(RegistryFixture(limits: limits))
    }

    private func overview() async throws -> CustomerOverview {
        try await ports.overview(of: world.acme, caller: user)
    }

    private func stop(_ portID: String?) async throws -> [JobReport.Result] {
        try await ports.stopPorts(of: world.acme, portID: portID, world.request(user))
    }

    @Test("A stop takes only the customer's numbers out of that order, and can be repeated")
    func stopOne() async throws {
        let own = try await world.allocate(6, to: world.acme)
        let others = try await world.allocate(2, to: world.bolt)
        let first = try await world.order(own[0..<3] + others)
        try await world.approve(first)
        let second = try await world.order([own[3]])
        for number in own[4...] {
            let request = world.request(world.fixture.telnyxCaller)
            _ = try await ports.request(of: number, to: nil, pin: nil, request)
        }
        let pending = try await overview().ports
        #expect(Set(pending.map(\.numbers)) == [Array(own[0..<3]), [own[3]], Array(own[4...])])
        let port = try #require(pending.first { $0.numbers.count == 3 })
        #expect(port.approvedCount == 3 && port.canStop && port.gaining == RegistryFixture.telnyx)

        let results = try await stop(port.id)
        #expect(results.map(\.number) == port.numbers && results.allSatisfy(\.isDone))
        let order = try await world.portOrder(first)
        #expect(order.numbers == others && order.state == .approved && order.remarks == CustomerWorld.secret)
        #expect(try await world.portOrder(second).count == 1)
        #expect(try await overview().ports.count == 2)
        #expect(try await stop(port.id).isEmpty)
        #expect(await refusal { try await stop("unknown") } == .notFound)

        #expect(try await stop(nil).filter(\.isDone).map(\.number) == Array(own[3...]))
        world.fixture.clock.advance(days: CustomerWorld.notice + 1)
        for number in own { #expect(try await world.record(number)?.ocn == RegistryFixture.verizon) }
        for number in others { #expect(try await world.record(number)?.ocn == RegistryFixture.telnyx) }
    }

    @Test("A lock of all numbers ends their ports, and its replay does not undo a later unlock")
    func lockAll() async throws {
        let own = try await world.allocate(3, to: world.acme)
        let others = try await world.allocate(1, to: world.bolt)
        let id = try await world.order(own[1...] + others)
        let request = world.request(user)
        #expect(
            try await ports.setLocks(of: world.acme, isLocked: true, request).count(where: \.isDone) == 3
        )
        let locked = try await overview()
        #expect(locked.numberCount == 3 && locked.lockedCount == 3 && locked.ports.isEmpty)
        #expect(try await world.portOrder(id).numbers == others)
        _ = try await ports.setLocks(of: world.acme, isLocked: false, world.request(user))
        _ = try await ports.setLocks(of: world.acme, isLocked: true, request)
        #expect(try await overview().lockedCount == 0)
    }

    @Test("In an order's last minute a stop is reported as too late, and after it the port is gone")
    func tooLate() async throws {
        try await world.approve(world.order(world.allocate(2, to: world.acme)))
        world.fixture.clock.advance(seconds: CustomerWorld.notice * 86_400 - 30)
        let port = try #require(try await overview().ports.first)
        #expect(!port.canStop)
        let results = try await stop(port.id)
        #expect(results.count { if case .rejected(.portTooLate) = $0.outcome { true } else { false } } == 2)
        world.fixture.clock.advance(seconds: 60)
        #expect(try await overview().numberCount == 0)
        await world.fixture.registry.portOrders.workOnce()
        #expect(await refusal { try await stop(port.id) } == .notFound)
    }

    @Test("A gaining carrier cannot block a stop with a burst of changes to its order")
    func crowdedOrder() async throws {
        let id = try await world.order(world.allocate(2, to: world.acme))
        let dueAt = try await world.portOrder(id).dueAt
        for _ in 0..<RequestRing.maximumCount {
            let request = world.request(world.fixture.telnyxCaller)
            _ = try? await world.fixture.registry.ports.take(.move(to: dueAt), onOrder: id, request)
        }
        #expect(try await stop(nil).count(where: \.isDone) == 2)
        #expect(try await world.portOrder(id).state == .cancelled)
    }

    @Test("Nobody but the customer's own users can see or do any of it")
    func strangers() async throws {
        let fixture = world.fixture
        let number = try await world.allocate(1, to: world.acme)[0]
        let id = try await world.order([number])
        let callers = [
            world.user(of: world.bolt), fixture.verizonCaller, fixture.telnyxCaller, fixture.administrator,
            Caller(role: .subscriber, ocn: RegistryFixture.verizon, actor: "subscriber", number: number),
            Caller(role: .auditor, actor: "auditor"),
        ]
        for caller in callers {
            let refusals = [
                await refusal { try await ports.overview(of: world.acme, caller: caller) },
                await refusal { try await ports.stopPorts(of: world.acme, portID: nil, world.request(caller)) },
                await refusal { try await ports.setLocks(of: world.acme, isLocked: true, world.request(caller)) },
            ]
            #expect(refusals.allSatisfy { if case .denied? = $0 { true } else { false } }, "\(caller.role)")
        }
        #expect(try await world.portOrder(id).count == 1)
    }

    @Test("With more numbers than one action covers, the overview says so and nothing is half done")
    func tooMany() async throws {
        _ = try await world.allocate(6, to: world.acme)
        #expect(try await overview().isComplete)
        _ = try await world.allocate(1, to: world.acme)
        #expect(
            await refusal { try await ports.setLocks(of: world.acme, isLocked: true, world.request(user)) }?.code
                == "field"
        )
        let partial = try await overview()
        #expect(!partial.isComplete && partial.numberCount == 6 && partial.lockedCount == 0)
    }
}
