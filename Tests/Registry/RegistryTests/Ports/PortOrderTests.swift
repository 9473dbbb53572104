import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Port orders")
struct PortOrderTests {
    let fixture: RegistryFixture
    let numbers = (1...5).map { RegistryFixture.number("+1212736000\($0)") }
    let dueAt: Timestamp

    init() async throws {
        fixture = try await RegistryFixture()
        dueAt = fixture.clock.now.adding(days: 1)
        for number in numbers {
            let request = request("allocate-\(number.digits)", fixture.verizonCaller)
            _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        }
    }

    private func request(_ id: String, _ caller: Caller) -> RegistryRequest { RegistryFixture.request(id, caller) }

    private func place(_ id: String = "place", leavesOut: Bool = false) async throws -> OrderOutcome {
        let draft = PortOrderDraft(numbers: numbers, dueAt: dueAt, reference: "PO-7", leavesOut: leavesOut)
        return try await fixture.registry.portOrders.place(draft, request(id, fixture.telnyxCaller))
    }

    private func agreed() async throws -> Identifier {
        let id = try #require(try await place().order?.record.id)
        let approve = request("approve", fixture.verizonCaller)
        #expect(try await fixture.registry.ports.take(.approve(), onOrder: id, approve).record.state == .approved)
        return id
    }

    private func carriers() async throws -> Set<OCN?> {
        var carriers: Set<OCN?> = []
        for number in numbers {
            let status = try await fixture.registry.numbers.show(number, caller: nil)
            guard case .held(let entry) = status else { throw Unexpected() }
            carriers.insert(entry.record.ocn)
        }
        return carriers
    }

    private func wait(until time: Timestamp) {
        let milliseconds = time.millisecondsSinceEpoch - fixture.clock.now.millisecondsSinceEpoch
        fixture.clock.advance(seconds: Int(milliseconds / 1_000))
    }

    @Test("All numbers are ported at the due date, including for routing, and then the order is completed")
    func moving() async throws {
        let id = try await agreed()
        #expect(try await place().order?.record.id == id)
        guard case .held(let waiting) = try await fixture.registry.numbers.show(numbers[0], caller: nil) else {
            throw Unexpected()
        }
        #expect(waiting.record.portState == .approved && waiting.record.port?.dueAt == dueAt)
        wait(until: dueAt.adding(milliseconds: -1_000))
        #expect(await fixture.registry.portOrders.workOnce() == 1)
        #expect(fixture.registry.routes.route(of: numbers[0]).ocn == RegistryFixture.verizon)
        #expect(try await carriers() == [RegistryFixture.verizon])
        wait(until: dueAt)
        // No node has recorded the port yet.
        #expect(fixture.registry.routes.route(of: numbers[0]).ocn == RegistryFixture.telnyx)
        #expect(try await carriers() == [RegistryFixture.telnyx])
        await fixture.registry.portOrders.workOnce()
        let order = try await fixture.registry.portOrders.show(id, caller: fixture.verizonCaller).record
        #expect(order.state == .completed && order.count == 5)
        #expect(await fixture.registry.portOrders.workOnce() == 0)
    }

    @Test("Of the orders that are due together, an unreadable number holds up only its own")
    func dueTogether() async throws {
        let world = try await CustomerWorld(fixture)
        let ids = [try await world.order([numbers[0]]), try await world.order([numbers[1]])]
        for id in ids { try await world.approve(id) }
        let damaged = Version(number: 99, base: .none, content: [0xFF], hash: .none)
        fixture.registers.overwrite(RegisterKeys.key(numbers[0]), damaged)
        fixture.clock.advance(days: CustomerWorld.notice)
        await fixture.registry.portOrders.workOnce()
        #expect(try await world.portOrder(ids[0]).state == .moving)
        #expect(try await world.portOrder(ids[1]).state == .completed)
    }

    @Test("A small order doesn't wait for a large one that is due with it", .timeLimit(.minutes(5)))
    func dueBesideLargeOrder() async throws {
        let world = try await CustomerWorld()
        let (registers, task) = (world.fixture.registers, world.fixture.registry.portOrders.progress)
        let all = try await world.allocate(102, to: world.acme)
        let (large, small) = (try await world.order(all.dropLast()), try await world.order(all.suffix(1)))
        for id in [large, small] { try await world.approve(id) }
        world.fixture.clock.advance(days: CustomerWorld.notice)
        registers.pause(RegisterKeys.key(all[0]))
        async let pass = Scheduler().runOnce(task)
        await registers.arrival(RegisterKeys.key(all[0]))
        let state = try? await world.portOrder(small).state
        registers.resume(RegisterKeys.key(all[0]))
        let isComplete = await pass.isComplete
        #expect(isComplete && state == .completed)
    }

    @Test("If no node completed a due order, a request for one of its numbers completes it for all of them")
    func deactivationLate() async throws {
        _ = try await agreed()
        wait(until: dueAt.adding(days: 1))
        #expect(fixture.registry.routes.route(of: numbers[0]).ocn == RegistryFixture.verizon)
        #expect(try await carriers() == [RegistryFixture.telnyx])
    }

    @Test("Another node resumes an order whose node died while binding the numbers")
    func interrupted() async throws {
        let second = await fixture.peer(NodeID(2))
        fixture.registers.prepare(.unharmed, .unknown(isWritten: true), .unknown(isWritten: false))
        let draft = PortOrderDraft(numbers: numbers, dueAt: dueAt)
        let placing = request("place", fixture.telnyxCaller)
        #expect(try await fixture.registry.portOrders.place(draft, placing).order?.record.state == .placing)
        wait(until: fixture.clock.now.adding(milliseconds: 60_000))
        await second.registry.portOrders.workOnce()
        let report = try await second.registry.portOrders.place(draft, placing)
        #expect(report.order?.record.state == .requested && report.order?.record.count == 5)
    }

    @Test("All portability problems are reported at once; then either nothing or the portable numbers are ordered")
    func obstacles() async throws {
        let (locked, foreign) = (numbers[0], RegistryFixture.number("+12127360009"))
        let numbers = fixture.registry.numbers
        _ = try await numbers.lock(locked, nil, request("lock", fixture.verizonCaller))
        _ = try await numbers.allocate(foreign, to: nil, changes: .none, request("own", fixture.telnyxCaller))
        var draft = PortOrderDraft(numbers: self.numbers + [foreign], dueAt: dueAt)
        let report = try await fixture.registry.portOrders.place(draft, request("1", fixture.telnyxCaller))
        #expect(report.order == nil && Set(report.obstacles.keys) == [locked, foreign])
        draft.leavesOut = true
        let second = try await fixture.registry.portOrders.place(draft, request("2", fixture.telnyxCaller))
        #expect(second.order?.record.numbers == Array(self.numbers[1...]))
        #expect(Set(second.order?.record.removals.compactMap(\.obstacle) ?? []) == ["port-lock"])
        #expect(Set(second.obstacles.keys) == [locked, foreign])
    }

    @Test("A lock, cancellation, or rejection drops one number from the order, and the others are ported")
    func takingOut() async throws {
        let id = try await agreed()
        let (numbers, ports) = (fixture.registry.numbers, fixture.registry.ports)
        let administrator = fixture.administrator
        let lock = try await numbers.lock(self.numbers[0], .registryPort, request("lock", administrator))
        #expect(lock.record.boundOrder == nil)
        let cancelled = try await ports.take(
            .cancel,
            onPortOf: self.numbers[1],
            request("cancel", fixture.telnyxCaller)
        )
        #expect(cancelled.record.portState == .cancelled)
        let release = await refusal { try await numbers.release(self.numbers[2], request("release", administrator)) }
        #expect(release == .portOrdered(id))
        let changes = try NumberChanges(["notes": "moves on Saturday"])
        let update = try await numbers.update(self.numbers[2], changes: changes, request("note", fixture.verizonCaller))
        #expect(update.record.notes != nil)
        wait(until: dueAt)
        await fixture.registry.portOrders.workOnce()
        let carriers = self.numbers.map { fixture.registry.routes.route(of: $0).ocn }
        let (verizon, telnyx) = (RegistryFixture.verizon, RegistryFixture.telnyx)
        #expect(carriers == [verizon, verizon, telnyx, telnyx, telnyx])
    }

    @Test("Only its two carriers and administrators can view or list an order")
    func reading() async throws {
        let id = try #require(try await place().order?.record.id)
        let portOrders = fixture.registry.portOrders
        let wanted: [(PortSide, Caller, Int)] = [
            (.losing, fixture.verizonCaller, 1), (.losing, fixture.telnyxCaller, 0),
            (.gaining, fixture.administrator, 1),
        ]
        for (side, caller, count) in wanted {
            var query = PortQueueQuery(limit: 10)
            query.side = side
            #expect(try await fixture.registry.portQueue.list(query, caller: caller).entries.count == count)
        }
        let stranger = Caller(role: .carrier, ocn: RegistryFixture.defunct, actor: "key:x")
        #expect(await refusal { try await portOrders.show(id, caller: stranger) } == .notFound)
    }

    @Test("An order ends when its gaining carrier is deactivated")
    func closedCarrier() async throws {
        let id = try #require(try await place().order?.record.id)
        var draft = OCNDraft()
        draft.isActive = false
        let close = request("close", fixture.administrator)
        _ = try await fixture.registry.ocns.put(RegistryFixture.telnyx, draft, close)
        let order = try await fixture.registry.portOrders.show(id, caller: fixture.administrator).record
        #expect(order.state == .cancelled && order.removals.first?.cause == .gainingCarrierInactive)
    }
}
