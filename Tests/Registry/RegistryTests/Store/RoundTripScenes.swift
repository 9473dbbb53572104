import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

/// Each scene prepares `size` items, checks that an operation on them succeeds, and returns its round trips.
struct RoundTripScenes: Sendable {
    private let world: CustomerWorld
    private let size: Int
    private let numbers: [TelephoneNumber]

    private var fixture: RegistryFixture { world.fixture }
    private var registry: Registry { fixture.registry }
    private var verizon: RegistryRequest { world.request(fixture.verizonCaller) }
    private var telnyx: RegistryRequest { world.request(fixture.telnyxCaller) }
    private var administrator: RegistryRequest { world.request(fixture.administrator) }

    init(size: Int) async throws {
        // Nothing may depend on how fast this machine is.
        var limits = RegistryFixture.limits
        (limits.quorumReadLifetime, limits.mergerHeartbeat) = (.zero, .seconds(86_400))
        world = try await CustomerWorld(RegistryFixture(limits: limits))
        (self.size, numbers) = (size, world.numbers(size))
    }

    /// Sends a request for each number, all at once.
    private func atOnce<Value>(_ request: @escaping @Sendable (TelephoneNumber) async throws -> Value)
        async throws -> Int
    {
        try await fixture.roundTrips {
            try await withThrowingDiscardingTaskGroup { group in
                for number in numbers { group.addTask { _ = try await request(number) } }
            }
        }
    }

    // MARK: - The console

    func logIn() async throws -> Int {
        let user = try await SharedCluster(fixture).alpha
        return try await atOnce { _ in
            try await registry.sessions.logIn(.account(user.mail), password: user.password, from: RequestOrigin())
        }
    }

    func browse() async throws -> Int {
        try await requestPorts()
        let caller = fixture.verizonCaller
        return try await fixture.roundTrips {
            #expect(numbers.allSatisfy { registry.routes.route(of: $0).ocn == caller.ocn })
            let page = try await registry.numbers.list(HoldingsQuery(limit: size), caller: caller)
            #expect(page.items.count == size)
            _ = try await registry.portQueue.list(PortQueueQuery(limit: size), caller: caller)
            _ = try #require(await registry.portQueue.counts(for: caller))
        }
    }

    // MARK: - Numbers

    private func place(
        _ operation: JobSpec.Operation,
        _ fields: [String: String] = [:],
        on chosen: [TelephoneNumber]? = nil
    ) async throws -> Int {
        let order = JobSpec(
            operation: operation,
            selection: .numbers(chosen ?? numbers),
            changes: try NumberChanges(fields)
        )
        return try await fixture.roundTrips {
            let results = try await registry.jobs.place(order, verizon).results
            #expect(results.filter(\.isDone).count == size)
        }
    }

    @discardableResult
    func order() async throws -> Int { try await place(.allocate, ["customer": "acme"]) }

    func allocateEach() async throws -> Int {
        try await atOnce { try await registry.numbers.allocate($0, to: nil, changes: NumberChanges([:]), verizon) }
    }

    func read() async throws -> Int {
        try await order()
        return try await fixture.roundTrips { for number in numbers { _ = try await world.record(number) } }
    }

    func update() async throws -> Int {
        try await order()
        return try await atOnce {
            try await registry.numbers.update(numbers[0], changes: NumberChanges(["notes": "\($0)"]), verizon)
        }
    }

    @discardableResult
    func release() async throws -> Int {
        try await importNumbers()
        return try await place(.release)
    }

    func reclaim() async throws -> Int {
        try await release()
        return try await place(.reclaim)
    }

    func applyRetention() async throws -> Int {
        try await release()
        fixture.clock.advance(days: 400)
        await registry.numbers.expireDue()
        let before = fixture.registers.proposalCount
        defer { #expect(fixture.registers.proposalCount == before + size) }
        return try await fixture.roundTrips { await registry.erasures.applyRetention(days: 30) }
    }

    // MARK: - Ports

    func createPINs() async throws -> Int {
        try await order()
        return try await atOnce { try await registry.ports.setPIN(of: $0, chosen: nil, verizon) }
    }

    private func pins() async throws -> [TelephoneNumber: PINText] {
        try await order()
        var pins: [TelephoneNumber: PINText] = [:]
        for number in numbers {
            pins[number] = try await registry.ports.setPIN(of: number, chosen: nil, verizon).pin
        }
        return pins
    }

    func portWithPINs() async throws -> Int {
        let pins = try await pins()
        return try await atOnce { try await registry.ports.request(of: $0, to: nil, pin: pins[$0], telnyx) }
    }

    func portInWithPINs() async throws -> Int { try await portIn(dueAt: nil) }

    /// A due date makes an order of each number.
    func portInAsOrders() async throws -> Int { try await portIn(dueAt: fixture.clock.now.adding(days: 2)) }

    private func portIn(dueAt: Timestamp?) async throws -> Int {
        var portIn = PortIn(PortOrderDraft(numbers: numbers, dueAt: dueAt))
        portIn.pins = try await pins()
        return try await fixture.roundTrips { [portIn] in
            let (portIns, request) = (registry.portOrders.portIns, telnyx)
            let plan = try await portIns.check(portIn, request)
            let groups = try await portIns.place(plan, request).groups
            #expect(groups.filter(\.isPlaced).count == size)
        }
    }

    @discardableResult
    func requestPorts() async throws -> Int {
        try await order()
        return try await atOnce { try await registry.ports.request(of: $0, to: nil, pin: nil, telnyx) }
    }

    func approvePorts() async throws -> Int {
        try await requestPorts()
        return try await atOnce { try await registry.ports.take(.approve(dueAt: nil), onPortOf: $0, verizon) }
    }

    func completePorts() async throws -> Int {
        try await requestPorts()
        fixture.clock.advance(days: 30)
        return try await fixture.roundTrips { #expect(await registry.ports.completeDue() == size) }
    }

    // MARK: - Port orders

    func placePortOrder() async throws -> Int {
        try await order()
        return try await fixture.roundTrips { _ = try await world.order(numbers) }
    }

    func approvePortOrder() async throws -> Int {
        try await order()
        let id = try await world.order(numbers)
        return try await fixture.roundTrips { try await world.approve(id) }
    }

    func leavePortOrder() async throws -> Int {
        try await order()
        let (id, request) = (try await world.order(numbers), world.request(world.user(of: world.acme)))
        return try await fixture.roundTrips {
            _ = try await registry.ports.take(.cancel, onOrder: id, numbers: numbers, request)
        }
    }

    func showPortOrder() async throws -> Int {
        try await order()
        let (id, caller) = (try await world.order(numbers), fixture.verizonCaller)
        return try await fixture.roundTrips {
            let entry = try await registry.portOrders.show(id, caller: caller)
            _ = await registry.portQueue.timeline(of: ShownPort(entry), caller: caller)
            _ = await registry.portQueue.verdict(on: ShownPort(entry), for: caller)
        }
    }

    @discardableResult
    private func placeOrderForEach() async throws -> [Identifier] {
        try await order()
        var ids: [Identifier] = []
        for number in numbers { ids.append(try await world.order([number])) }
        return ids
    }

    func completePortOrders() async throws -> Int {
        let ids = try await placeOrderForEach()
        fixture.clock.advance(days: CustomerWorld.notice)
        let trips = try await fixture.roundTrips { await registry.portOrders.workOnce() }
        for id in ids { #expect(try await world.portOrder(id).state == .completed) }
        return trips
    }

    func copyOpenOrders() async throws -> Int {
        let ids = try await placeOrderForEach()
        fixture.clock.advance(days: CustomerWorld.notice - 1)
        // A read stores the auto-approval in the order, but not in its number.
        for id in ids { #expect(try await world.portOrder(id).state == .approved) }
        return try await fixture.roundTrips { #expect(await registry.portOrders.copyOpenOrders()) }
    }

    func lockOrdered() async throws -> Int {
        try await placeOrderForEach()
        return try await place(.lock)
    }

    func reverse() async throws -> Int {
        try await importNumbers()
        let id = try await world.order(numbers)
        try await world.approve(id)
        fixture.clock.advance(days: CustomerWorld.notice)
        await registry.portOrders.workOnce()
        return try await fixture.roundTrips {
            let reversal = try await registry.portReversals.request(.order(id), cause: .other, verizon)
            let answered = try await registry.portReversals.answer(reversal.record.id, .approve, telnyx)
            #expect(answered.record.state == .completed)
        }
    }

    // MARK: - Imports

    /// The numbers belong to up to 200 customers.
    private func importNumbers(into registry: Registry, changing count: Int? = nil) async throws -> Int {
        let rows = try numbers.enumerated().map { line, number in
            var row = NumberImportRow(
                line: line,
                number: number,
                ocn: nil,
                changes: try NumberChanges(["notes": "Lobby"])
            )
            row.customer = ListedCustomer(name: "Customer \(line % 200)", reference: "A\(line % 200)")
            return row
        }
        return try await importing(count ?? size) { try await registry.jobs.importNumbers(rows, verizon) }
    }

    private func importing(_ count: Int, _ request: @Sendable () async throws -> ImportReport) async throws -> Int {
        try await fixture.roundTrips {
            let report = try await request()
            #expect(report.changed == count, "\(report.problems.prefix(1))")
        }
    }

    @discardableResult
    func importNumbers() async throws -> Int { try await importNumbers(into: registry) }

    func previewImport() async throws -> Int { try await importNumbers(into: registry.dryRun()) }

    func previewRepeatedImport() async throws -> Int {
        try await importNumbers()
        return try await importNumbers(into: registry.dryRun(), changing: 0)
    }

    func importStrangers() async throws -> Int {
        let rows = try numbers.enumerated().map { line, number in
            let id = CustomerID(ocn: RegistryFixture.verizon, bits: UInt64(line) << 20)
            return NumberImportRow(
                line: line,
                number: number,
                ocn: nil,
                changes: try NumberChanges(["customer": "\(id)"])
            )
        }
        return try await importing(0) { try await registry.jobs.importNumbers(rows, verizon) }
    }

    /// The first digits of up to 990 thousands-blocks, after the area code.
    private var thousands: Range<Int> { 3_120..<3_120 + min(size, 990) }
    private var blocks: [BlockPrefix] { thousands.map { RegistryFixture.block("1212\($0 / 10)-\($0 % 10)") } }

    @discardableResult
    func importBlocks() async throws -> Int {
        let rows = blocks.enumerated().map {
            BlockImportRow(line: $0, prefix: $1, ocn: RegistryFixture.verizon, companyType: .clec)
        }
        return try await importing(rows.count) {
            try await registry.blocks.importRows(rows, addsOCNs: false, administrator)
        }
    }

    func importCountry() async throws -> Int {
        _ = try await registry.countries.put(TestCountry.britishPlan, administrator)
        let rows = thousands.map { digits in
            var block = ListedBlock(RegistryFixture.block(TestCountry.gb.block("212\(digits)")))
            block.holderName = "Carrier \(digits)"
            return (line: digits, entry: block)
        }
        return try await importing(size) {
            try await registry.blocks.importRows(
                rows,
                country: "GB",
                addsOCNs: true,
                movesInService: false,
                administrator
            )
        }
    }

    // MARK: - The cluster

    func grantAfterMissedClaims() async throws -> Int {
        _ = try await registry.countries.put(TestCountry.britishPlan, administrator)
        // The lagging node confirms nothing, so a grant's second phase would never end.
        var limits = RegistryFixture.limits
        limits.deactivationTimeout = .zero
        let lagging = await fixture.peer(NodeID(2), limits: limits)
        // Its read of a majority's logs succeeds, as if the other grants were chosen just after that.
        lagging.registers.catchUpSilently()
        @Sendable func grant(_ digits: Int, at node: Registry) async throws {
            let block = RegistryFixture.block(TestCountry.gb.block("212\(digits)"))
            _ = try await node.blocks.change(block, .grant(RegistryFixture.verizon), administrator)
        }
        let other = await fixture.peer(NodeID(3), limits: limits)
        for digits in thousands { try await grant(digits, at: other.registry) }
        return try await fixture.roundTrips { try await grant(thousands.upperBound, at: lagging.registry) }
    }

    func addMissedCarriers() async throws -> Int {
        let gamma = try await SharedCluster(fixture).gamma
        gamma.registers.fallBehind()
        let company = MemberCompany(name: gamma.name, carriers: thousands.map { RegistryFixture.ocn("\($0)") })
        var draft = OCNDraft()
        draft.company = "Gamma"
        for ocn in company.carriers { _ = try await registry.ocns.put(ocn, draft, administrator) }
        gamma.registers.catchUpSilently()
        return try await fixture.roundTrips {
            _ = try await gamma.registry.companies.update(company, gamma.approved)
        }
    }

    func removeCompany() async throws -> Int {
        let cluster = try await SharedCluster(fixture)
        let gamma = cluster.gamma
        let key = APIKeyDraft(name: "Gamma", role: .systemAdministrator, ocn: nil)
        var person = AccountDraft()
        (person.name, person.role) = (key.name, key.role)
        for index in 0..<size {
            try await cluster.agreeing { try await registry.apiKeys.make(key, gamma.request) }
            let mail = SharedCluster.mail("user\(index)@gamma.example")
            try await cluster.agreeing { try await registry.accounts.make(mail, person, gamma.request) }
        }
        try await cluster.agreeing {
            try await registry.cluster.changeMembership(.remove(NodeID(3)), administrator).get()
        }
        let trips = try await fixture.roundTrips {
            try await registry.proposals.remove(company: gamma.name, administrator.approved)
        }
        let tables = registry.records.tables
        #expect(tables.apiKeys.filter { $0.record.revokedAt != nil }.count == size + 1)
        #expect(tables.accounts.all(in: .everybody(nil)).filter(\.record.isDisabled).count == size + 1)
        return trips
    }

    func keepMarks() async throws -> Int {
        let now = fixture.clock.now
        let marks = thousands.map { digits in
            let id = String(repeating: "\(digits)", count: 8)
            return MessageMark(id: id, owner: 1, queuedAt: now, state: .failed(at: now), attempts: 1, problem: nil)
        }
        return try await fixture.roundTrips { #expect(await registry.messages.keep(marks)) }
    }

    // MARK: - Mergers

    private func merging(_ kind: MergerCounts.Kind, of source: OCN, blocks: [BlockPrefix] = []) async throws -> Int {
        var buyer = OCNDraft()
        (buyer.company, buyer.routingNumber) = ("Buyer", RegistryFixture.number("+14159990000"))
        let scope = MergerScope(source: source, target: RegistryFixture.ocn("8888"), blocks: blocks)
        _ = try await registry.ocns.put(scope.target, buyer, administrator)
        return try await fixture.roundTrips {
            _ = try await registry.mergers.start(scope, administrator)
            await registry.mergers.workOnce()
            let merger = try await registry.mergers.list(limit: 1, caller: fixture.administrator).items[0]
                .record
            #expect(merger.state == .completed && merger.moved[kind] == size && merger.remaining.isZero)
        }
    }

    func merge() async throws -> Int {
        try await importNumbers()
        try await importBlocks()
        return try await merging(.numbers, of: RegistryFixture.verizon)
    }

    func mergeBlocks() async throws -> Int {
        try await importBlocks()
        _ = try await place(.allocate, on: blocks.map(\.numbers.lowerBound))
        return try await merging(.numbers, of: RegistryFixture.verizon, blocks: blocks)
    }

    func mergePortOrders() async throws -> Int {
        try await placeOrderForEach()
        return try await merging(.portOrders, of: RegistryFixture.telnyx)
    }
}
