import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The porting desk's work queue")
struct PortQueueTests {
    private let world: CustomerWorld
    private let auditor = Caller(role: .auditor, actor: "auditor@registry.example")

    private var registry: Registry { world.fixture.registry }
    private var losing: Caller { world.fixture.verizonCaller }
    private var gaining: Caller { world.fixture.telnyxCaller }

    init() async throws {
        world = try await CustomerWorld()
    }

    private func list(_ view: PortQueueQuery.View, _ caller: Caller, _ text: String? = nil) async throws -> [PortEntry]
    {
        try await registry.portQueue.list(.init(view: view, text: text, limit: 1_000), caller: caller)
            .entries
    }

    private func request(_ number: TelephoneNumber) async throws {
        let details = try PortDetails(name: "Jane Doe", accountNumber: "4711")
        _ = try await registry.ports.request(of: number, to: nil, pin: nil, details: details, world.request(gaining))
    }

    @discardableResult
    private func step(_ number: TelephoneNumber, _ step: PortStep, _ caller: Caller) async throws -> Versioned<
        NumberRecord
    > {
        try await registry.ports.take(step, onPortOf: number, world.request(caller))
    }

    private func reject(_ numbers: [TelephoneNumber], in id: Identifier) async throws {
        let step = PortStep.reject(.accountNumberMismatch)
        _ = try await registry.ports.take(
            step,
            onOrder: id,
            numbers: numbers,
            remarks: "See the bill",
            world.request(losing)
        )
    }

    @Test("Single ports and orders share one list and one count, with the next deadline first")
    func oneList() async throws {
        let numbers = try await world.allocate(5, to: world.acme)
        let approved = try await world.order(Array(numbers[0...1]))
        try await world.approve(approved)
        let asked = try await world.order(Array(numbers[2...3]))
        try await request(numbers[4])
        let open = try await list(.open, losing)
        #expect(open.map(\.subject) == [.order(asked), .number(numbers[4]), .order(approved)])
        #expect(open.map(\.task) == [.respond, .respond, nil] && open.allSatisfy { $0.customerName == "acme" })
        let counts = try #require(await registry.portQueue.counts(for: losing))
        #expect([counts.attention, counts.waiting, counts.scheduled] == [2, 0, 1])
        let others = try #require(await registry.portQueue.counts(for: gaining))
        #expect([others.attention, others.waiting, others.scheduled] == [0, 2, 1])
        #expect(await registry.portQueue.counts(for: world.user(of: world.acme)) == nil)
    }

    @Test("A search finds ports by number, reference, customer and ID, but not by what the reader may not see")
    func search() async throws {
        let numbers = try await world.allocate(2, to: world.acme) + world.allocate(1, to: world.bolt)
        let id = try await world.order(numbers)
        for text in ["(212) 736-0002", "0002", "secret", "BOLT", id.uuid, String(id.uuid.prefix(8)), "telnyx"] {
            #expect(try await list(.all, losing, text).map(\.subject) == [.order(id)], "\(text)")
        }
        #expect(try await list(.all, losing, "0003").isEmpty)
        #expect(try await list(.all, gaining, "acme").isEmpty)
        #expect(try await list(.all, auditor, "secret").isEmpty)
        let seen = try #require(try await list(.all, auditor).first)
        #expect(seen.reference == nil && seen.details == .none && seen.customerName == nil)
        let stranger = Caller(role: .carrier, ocn: RegistryFixture.defunct, actor: "key:x")
        #expect(try await list(.all, stranger, id.uuid).isEmpty)
        #expect(try await list(.all, stranger, "2127360002").isEmpty)
    }

    @Test("A rejected port asks for attention until it is resubmitted or dismissed, and keeps the other details")
    func rejectedPort() async throws {
        let number = try await world.allocate(1, to: world.acme)[0]
        try await request(number)
        try await step(number, .reject(.accountNumberMismatch), losing)
        #expect(try await list(.attention, gaining).map(\.task) == [.correct])
        #expect(try await list(.open, losing).isEmpty)
        let corrected = try PortDetails(accountNumber: "4712")
        let again = try await registry.ports.take(
            .resubmit(corrected),
            onPortOf: number,
            world.request(gaining)
        )
        #expect(again.record.port?.details == (try PortDetails(name: "Jane Doe", accountNumber: "4712")))
        #expect(try await list(.attention, gaining).isEmpty)
        let rejected = try await step(number, .reject(.notAuthorised), losing)
        await #expect(throws: RequestFailure.self) { try await dismiss(.number(number), losing) }
        let version = try await dismiss(.number(number), gaining)
        #expect(try await list(.open, gaining).isEmpty)
        let dismissed = try #require(try await world.record(number))
        #expect(dismissed.events(after: rejected.record).isEmpty)
        let events = await registry.portQueue.timeline(
            of: ShownPort(Versioned(dismissed, version: version), for: gaining, at: .epoch),
            caller: gaining
        )
        .events
        #expect(events.map(\.kind) == [.requested(hasPIN: false), .rejected, .resubmitted, .rejected, .dismissed])
        #expect(events.map(\.author) == [gaining.actor, nil, gaining.actor, nil, gaining.actor])
    }

    @Test(
        "A queue that is too long to sort still lists each port once",
        arguments: [PortQueueQuery.View.open, .closed, .all]
    )
    func overflow(view: PortQueueQuery.View) async throws {
        var limits = RegistryFixture.limits
        limits.examinedRows = 2
        let small = try await CustomerWorld(RegistryFixture(limits: limits))
        let (registry, numbers) = (small.fixture.registry, try await small.allocate(13, to: small.acme))
        let (gaining, losing) = (small.fixture.telnyxCaller, small.fixture.verizonCaller)
        for number in numbers[..<9] {
            _ = try await registry.ports.request(of: number, to: nil, pin: nil, small.request(gaining))
        }
        for number in numbers[..<6] {
            let step: PortStep = number < numbers[3] ? .reject(.notAuthorised) : .approve(dueAt: .epoch)
            _ = try await registry.ports.take(step, onPortOf: number, small.request(losing))
        }
        let order = try await small.order(Array(numbers[9...]))
        _ = try await registry.ports.take(
            .reject(.notAuthorised),
            onOrder: order,
            numbers: [numbers[9]],
            small.request(losing)
        )
        for (caller, open) in [(gaining, 7), (losing, 4), (small.fixture.administrator, 4)] {
            var (found, cursor): ([PortEntry.Subject], PortQueueCursor?) = ([], nil)
            repeat {
                let page = try await registry.portQueue.page(.init(view: view, limit: 3), from: cursor, caller: caller)
                #expect(page.isComplete)
                found += page.entries.map(\.subject)
                cursor = page.next.flatMap { PortQueueCursor($0.description) }
            } while cursor != nil
            #expect(Set(found).count == found.count && found.count == (view == .open ? open : view == .closed ? 6 : 10))
        }
    }

    private func dismiss(_ subject: PortAddress, _ caller: Caller) async throws -> UInt64 {
        try await registry.portOrders.steps.take(.dismiss, at: subject, world.request(caller)).version
    }

    private func resubmit(
        _ id: Identifier,
        _ numbers: [TelephoneNumber]?,
        _ request: RegistryRequest,
        _ details: PortDetails = .none
    ) async throws -> PortRecord {
        try #require(
            try await registry.portOrders.steps.take(.resubmit(details), at: .order(id), numbers: numbers, request).port
        )
    }

    @Test("An order's failed numbers ask for attention until corrections or a dismissal cover them")
    func rejectedNumbers() async throws {
        let numbers = try await world.allocate(4, to: world.acme)
        let id = try await world.order(numbers)
        try await reject([numbers[0]], in: id)
        try await step(numbers[1], .cancel, world.user(of: world.acme))
        #expect(try await list(.attention, gaining).first?.failure?.count == 2)
        let first = try await resubmit(id, [numbers[0]], world.request(gaining))
        #expect(first.corrects == id)
        #expect(try await list(.attention, gaining).first?.failure?.count == 1)
        let corrections = await registry.portOrders.corrections(of: try await world.portOrder(id), caller: gaining)
        #expect(corrections.orders.map(\.id) == [first.id] && corrections.uncorrected == [numbers[1]])
        _ = try await dismiss(.order(id), gaining)
        #expect(try await list(.attention, gaining).isEmpty)
        try await reject([numbers[2]], in: id)
        #expect(try await list(.attention, gaining).map(\.subject) == [.order(id)])
        world.fixture.clock.advance(days: 31)
        #expect(try await list(.attention, gaining).isEmpty)
    }

    @Test(
        "A correction takes what it omits from its original, also on a retry, and cannot name another carrier's order"
    )
    func completion() async throws {
        let numbers = try await world.allocate(2, to: world.acme)
        let id = try await world.order(numbers)
        try await reject([numbers[0]], in: id)
        let request = world.request(gaining)
        for _ in 0..<2 {
            let order = try await resubmit(id, nil, request, PortDetails(accountNumber: "4712"))
            #expect(order.numbers == [numbers[0]] && order.reference == CustomerWorld.secret)
            #expect(order.details == (try PortDetails(name: CustomerWorld.secret, accountNumber: "4712")))
        }
        for caller in [gaining, losing] {
            await #expect(throws: RequestFailure.self) {
                try await resubmit(id, nil, world.request(caller))
            }
        }
    }

    @Test("A resubmission doesn't take the account number to another carrier")
    func correctionElsewhere() async throws {
        let numbers = try await world.allocate(2, to: world.acme)
        let id = try await world.order(numbers)
        try await reject([numbers[0]], in: id)
        let third = try #require(OCN("6529"))
        var carrier = OCNDraft()
        (carrier.company, carrier.acceptsSubscriberPorts) = ("T-Mobile", true)
        carrier.routingNumber = RegistryFixture.number("\(home)4159990000")
        _ = try await registry.ocns.put(third, carrier, world.request(world.fixture.administrator))
        _ = try await registry.ports.handOver(numbers[0], to: third, world.request(losing))
        let refusal = RequestFailure.rejected(
            .field(
                FieldError(
                    field: "numbers",
                    value: "\(numbers[0])",
                    rule: "must still be with 9104; start a new port"
                )
            )
        )
        await #expect(throws: refusal) { try await resubmit(id, [numbers[0]], world.request(gaining)) }
    }

    @Test("An order's timeline names a step's author only to the author's own carrier")
    func orderTimeline() async throws {
        let numbers = try await world.allocate(3, to: world.acme)
        let id = try await world.order(numbers)
        try await reject([numbers[0]], in: id)
        try await world.approve(id)
        let later = world.fixture.clock.now.adding(days: 15)
        _ = try await registry.ports.take(.move(to: later), onOrder: id, world.request(gaining))
        world.fixture.clock.advance(days: 16)
        for _ in 0..<2 { await registry.portOrders.workOnce() }
        let entry = try await registry.portOrders.show(id, caller: losing)
        let events = await registry.portQueue.timeline(of: ShownPort(entry), caller: losing).events
        let kinds: [PortEvent.Kind] = [
            .requested(hasPIN: false), .rejected, .approved, .rescheduled(to: later), .completed,
        ]
        #expect(events.map(\.kind) == kinds && events.map(\.count) == [3, 1, 2, nil, 2])
        #expect(events.map(\.author) == [nil, losing.actor, losing.actor, nil, nil])
        #expect(events.compactMap(\.remarks) == [CustomerWorld.secret, "See the bill"])
        let audited = ShownPort(try await registry.portOrders.show(id, caller: auditor))
        #expect(await registry.portQueue.timeline(of: audited, caller: auditor).events.allSatisfy { $0.remarks == nil })
    }

    @Test("A queue that is large enough to be cached sorts across pages and shows the clerk's own change at once")
    func large() async throws {
        let numbers = try await world.allocate(250, to: world.acme)
        for number in numbers { try await request(number) }
        var query = PortQueueQuery(limit: 2)
        (query.sort, query.isDescending, query.offset) = (.number, true, 1)
        let page = try await registry.portQueue.list(query, caller: losing)
        #expect(page.total == 250 && page.entries.map(\.subject) == [.number(numbers[248]), .number(numbers[247])])
        try await step(numbers[0], .approve(dueAt: nil), losing)
        registry.portQueue.noteChange(by: losing)
        #expect(await registry.portQueue.counts(for: losing)?.attention == 249)
    }
}
