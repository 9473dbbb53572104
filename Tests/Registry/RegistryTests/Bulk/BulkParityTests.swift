import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("A bulk action follows the same rules as the single one")
struct BulkParityTests {
    enum Situation: CaseIterable, Sendable {
        case available, reserved, assigned, suspended, aging, quarantined, withPIN
        case subscriberLock, carrierLock, registryLocks
        case portRequested, portApproved, portDue
        case orderRequested, orderApproved, orderClosed, orderDue
    }

    enum Actor: CaseIterable {
        case subscriber, customer, otherCustomer, carrier, manager, gainingCarrier, administrator, auditor
    }

    /// What an action can change.
    struct Effect: Equatable {
        var state: NumberState
        var ocn: OCN?
        var locks: NumberLocks
        var port: PortState
        var portChangedBy: PortParty?
        var hasPIN: Bool
        var fields: [String?]
    }

    let world: CustomerWorld
    private var registry: Registry { world.fixture.registry }

    init() async throws {
        world = try await CustomerWorld()
    }

    @Test("Orders, jobs and their dry runs, for every role and operation", arguments: Situation.allCases)
    func orders(situation: Situation) async throws {
        let operations = JobSpec.Operation.allCases.filter { $0 != .undo }
        var numbers = try await prepare(3 * Actor.allCases.count * operations.count, situation)[...]
        let dryRun = registry.dryRun()
        for actor in Actor.allCases {
            for operation in operations {
                let place: Comment = "\(operation) by \(actor)"
                let (one, many, job) = (numbers.removeFirst(), numbers.removeFirst(), numbers.removeFirst())
                let before = try await effect(on: many)
                let singleDryRun = try await single(operation, one, actor, in: dryRun)
                let bulkDryRun = try await bulk(operation, many, actor, isDryRun: true)
                #expect(try await effect(on: many) == before, place)

                let expected = try await single(operation, one, actor, in: registry)
                #expect(try await bulk(operation, many, actor, isDryRun: false) == expected, place)
                #expect(singleDryRun == expected && bulkDryRun == expected, place)
                #expect(try await runJob(operation, job, actor) == (expected == "done"), place)
                let result = try await effect(on: one)
                #expect(try await effect(on: many) == result, place)
                #expect(try await effect(on: job) == result, place)
            }
        }
    }

    @Test("An import allocates or updates as the single request does", arguments: Situation.allCases)
    func imports(situation: Situation) async throws {
        let actors = [Actor.carrier, .manager, .gainingCarrier, .administrator]
        var numbers = try await prepare(2 * actors.count, situation)[...]
        let operation: JobSpec.Operation = [.available, .reserved].contains(situation) ? .allocate : .update
        let holder = [.portDue, .orderDue].contains(situation) ? RegistryFixture.telnyx : RegistryFixture.verizon
        for actor in actors {
            let (one, many) = (numbers.removeFirst(), numbers.removeFirst())
            let expected = try await single(operation, one, actor, in: registry)
            let changes = try NumberChanges(["cnam": "NEW NAME"])
            let row = NumberImportRow(line: 1, number: many, ocn: holder, changes: changes)
            let report = try await registry.jobs.importNumbers([row], request(actor, many))
            #expect(report.problems.isEmpty == (expected == "done"), "\(actor): \(report.problems)")
            #expect(try await effect(on: many) == effect(on: one), "\(actor)")
        }
    }

    @Test("A customer's stop, lock, unlock and PIN", arguments: Situation.allCases, ["stop", "lock", "unlock", "pin"])
    func customerActions(situation: Situation, action: String) async throws {
        let numbers = try await prepare(2, situation)
        let (one, many) = (numbers[0], numbers[1])
        let (ports, request) = (registry.ports, request(.customer, one))
        switch action {
        case "stop": _ = try? await ports.take(.cancel, onPortOf: one, request)
        case "lock": _ = try? await registry.numbers.lock(one, nil, request)
        case "unlock": _ = try? await registry.numbers.unlock(one, nil, request)
        default: _ = try? await ports.setPIN(of: one, chosen: nil, request)
        }
        let expected = try await effect(on: one)
        let all = self.request(.customer, many)
        switch action {
        case "stop": _ = try await ports.stopPorts(of: world.acme, portID: nil, all)
        case "pin": _ = try await ports.setPIN(ofCustomer: world.acme, nil, all)
        default: _ = try await ports.setLocks(of: world.acme, isLocked: action == "lock", all)
        }
        #expect(try await effect(on: many) == expected)
    }

    @Test("The parts of one job each take their numbers out of the same port order")
    func jobParts() async throws {
        let numbers = try await world.allocate(1_100, to: world.acme)
        let id = try await world.order(numbers)
        let order = JobSpec(operation: .lock, selection: .holdings(HoldingsQuery(limit: 1)))
        #expect(try await world.finish(order, world.request(world.user(of: world.acme))).counts.done == 1_100)
        #expect(try await world.portOrder(id).state == .cancelled)
    }

    @Test("Orders and imports do not reveal which customer references another carrier has")
    func foreignReferences() async throws {
        let number = RegistryFixture.number("+12127369000")
        let stranger = world.fixture.telnyxCaller
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, world.request(stranger))
        var answers: Set<String> = []
        for reference in ["acme", "nobody"] {
            let changes = try NumberChanges(["customer": reference])
            var texts: [String] = []
            for operation in [JobSpec.Operation.allocate, .update] {
                var order = JobSpec(operation: operation, selection: .numbers([number]), changes: changes)
                order.ocn = RegistryFixture.verizon
                do {
                    texts.append("\(try await registry.jobs.place(order, world.request(stranger)))")
                } catch {
                    texts.append("\(error)")
                }
            }
            let row = NumberImportRow(line: 1, number: number, ocn: RegistryFixture.verizon, changes: changes)
            let imported = await Answer.of { try await registry.jobs.importNumbers([row], world.request(stranger)) }
            texts.append("\(imported)")
            answers.insert(texts.joined().replacing(reference, with: ""))
        }
        #expect(answers.count == 1, "\(answers)")
    }

    @Test("An order or import takes nothing from the open pool while its quota cannot be checked")
    func uncheckedQuota() async throws {
        var policy = NumberingPolicy()
        policy.monthlyFromPool = 1
        let fixture = try await RegistryFixture(policy: policy)
        let first = RegistryFixture.number("+12127361000")
        fixture.registers.prepare(.refused(.overloaded))
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 3))
        let report = try await fixture.registry.jobs.place(order, world.request(fixture.verizonCaller))
        #expect(report.count { if case .unavailable = $0 { true } else { false } } == 3)
        fixture.registers.prepare(.refused(.overloaded))
        let row = NumberImportRow(line: 1, number: first, ocn: nil, changes: .none)
        let imported = try await fixture.registry.jobs.importNumbers([row], world.request(fixture.verizonCaller))
        #expect(imported.changed == 0 && imported.problems.count == 1)
    }

    // MARK: - Situations

    private func prepare(_ count: Int, _ situation: Situation) async throws -> [TelephoneNumber] {
        let isFree = [.available, .reserved].contains(situation)
        let numbers = isFree ? world.numbers(count) : try await world.allocate(count, to: world.acme)
        for number in numbers { try await prepare(number, situation) }
        if [.orderRequested, .orderApproved, .orderClosed, .orderDue].contains(situation) {
            let id = try await world.order(numbers)
            if situation != .orderRequested { try await world.approve(id) }
        }
        if situation == .orderClosed { world.fixture.clock.advance(seconds: CustomerWorld.notice * 86_400 - 30) }
        if [.portDue, .orderDue].contains(situation) { world.fixture.clock.advance(days: CustomerWorld.notice + 1) }
        return numbers
    }

    private func prepare(_ number: TelephoneNumber, _ situation: Situation) async throws {
        let (numbers, ports) = (registry.numbers, registry.ports)
        let (carrier, administrator) = (request(.carrier, number), request(.administrator, number))
        switch situation {
        case .available, .assigned, .orderRequested, .orderApproved, .orderClosed, .orderDue: break
        case .reserved: _ = try await numbers.reserve(number, for: nil, carrier)
        case .suspended: _ = try await numbers.suspend(number, carrier)
        case .aging: _ = try await numbers.release(number, carrier)
        case .quarantined: _ = try await numbers.quarantine(number, administrator)
        case .withPIN: _ = try await ports.setPIN(of: number, chosen: nil, carrier)
        case .subscriberLock: _ = try await numbers.lock(number, nil, request(.customer, number))
        case .carrierLock: _ = try await numbers.lock(number, nil, carrier)
        case .registryLocks:
            let locks: NumberLocks = [.registryPort, .registryUpdate, .registryRelease]
            _ = try await numbers.lock(number, locks, administrator)
        case .portRequested, .portApproved, .portDue:
            _ = try await ports.request(of: number, to: nil, pin: nil, request(.gainingCarrier, number))
            guard situation != .portRequested else { return }
            _ = try await ports.take(.approve(dueAt: nil), onPortOf: number, carrier)
        }
    }

    private func request(_ actor: Actor, _ number: TelephoneNumber) -> RegistryRequest {
        let verizon = RegistryFixture.verizon
        let caller =
            switch actor {
            case .subscriber: Caller(role: .subscriber, ocn: verizon, actor: number.description, number: number)
            case .customer: world.user(of: world.acme)
            case .otherCustomer: world.user(of: world.bolt)
            case .carrier: world.fixture.verizonCaller
            case .manager: Caller(role: .ocnManager, ocn: verizon, actor: "manager@verizon.example")
            case .gainingCarrier: world.fixture.telnyxCaller
            case .administrator: world.fixture.administrator
            case .auditor: Caller(role: .auditor, actor: "auditor@registry.example")
            }
        return world.request(caller)
    }

    // MARK: - Actions, each with its outcome as "done" or a refusal's code

    private func single(
        _ operation: JobSpec.Operation,
        _ number: TelephoneNumber,
        _ actor: Actor,
        in registry: Registry
    ) async throws -> String {
        let (numbers, request, order) = (registry.numbers, request(actor, number), try order(operation, number))
        do throws(RequestFailure) {
            switch operation {
            case .allocate: _ = try await numbers.allocate(number, to: order.ocn, changes: order.changes, request)
            case .reserve: _ = try await numbers.reserve(number, for: order.ocn, request)
            case .release: _ = try await numbers.release(number, request)
            case .update: _ = try await numbers.update(number, changes: order.changes, request)
            case .lock: _ = try await numbers.lock(number, nil, request)
            case .unlock: _ = try await numbers.unlock(number, nil, request)
            case .suspend: _ = try await numbers.suspend(number, request)
            case .resume: _ = try await numbers.resume(number, request)
            case .reclaim: _ = try await numbers.reclaim(number, for: RegistryFixture.verizon, request)
            case .undo: Issue.record("Only a job can be undone.")
            }
            return "done"
        } catch {
            guard let refusal = error.refusal else { throw error }
            return refusal.code
        }
    }

    private func order(_ operation: JobSpec.Operation, _ number: TelephoneNumber) throws -> JobSpec {
        var order = JobSpec(operation: operation, selection: .range(first: number, count: 1))
        if operation.isTaking { order.ocn = RegistryFixture.verizon }
        if operation == .allocate || operation == .update {
            order.changes = try NumberChanges(["cnam": "NEW NAME"])
        }
        return order
    }

    private func bulk(
        _ operation: JobSpec.Operation,
        _ number: TelephoneNumber,
        _ actor: Actor,
        isDryRun: Bool
    ) async throws -> String {
        var order = try order(operation, number)
        order.isDryRun = isDryRun
        do throws(RequestFailure) {
            let result = try await registry.jobs.place(order, request(actor, number)).results[0]
            if case .rejected(let refusal) = result.outcome { return refusal.code }
            return result.isDone ? "done" : "\(result.outcome)"
        } catch {
            guard let refusal = error.refusal else { return "\(error)" }
            return refusal.code
        }
    }

    /// Whether the job did it.
    private func runJob(_ operation: JobSpec.Operation, _ number: TelephoneNumber, _ actor: Actor) async throws -> Bool
    {
        do {
            return try await world.finish(order(operation, number), request(actor, number)).counts.done == 1
        } catch RequestFailure.rejected {
            return false
        }
    }

    /// `nil` for an available number.
    private func effect(on number: TelephoneNumber) async throws -> Effect? {
        guard let record = try await world.record(number) else { return nil }
        return Effect(
            state: record.state,
            ocn: record.ocn,
            locks: record.locks,
            port: record.portState,
            portChangedBy: record.port?.changedBy,
            hasPIN: record.pin != nil,
            fields: [record.text(of: .cnam), record.customer?.description]
        )
    }

    @Test("An order looks up the place of a ZIP code as a single update does")
    func place() async throws {
        let number = try await world.allocate(1, to: world.acme)[0]
        let changes = try NumberChanges(["location_zip": "99501"])
        let order = JobSpec(operation: .update, selection: .numbers([number]), changes: changes)
        _ = try await registry.jobs.place(order, request(.carrier, number))
        #expect(try await world.record(number)?.location?.hasPrefix("Anchorage") == true)
    }
}
