import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("A legal hold that is placed during an erasure")
struct LateHoldTests {
    private let world: CustomerWorld
    /// How many changes a node starts at once, without its queue.
    private let unqueued: Int = Batch.few
    private var fixture: RegistryFixture { world.fixture }
    private var registry: Registry { fixture.registry }
    private var verizon: RegistryRequest { world.request(fixture.verizonCaller) }
    private var administrator: RegistryRequest { world.request(fixture.administrator) }

    init() async throws { world = try await CustomerWorld() }

    private func hold(_ numbers: [TelephoneNumber]) async {
        for number in numbers {
            #expect(await failure { try await registry.numbers.lock(number, .legalHold, administrator) } == nil)
        }
    }

    private func erasedCount(_ keys: [RegisterKey]) -> Int {
        keys.compactMap(fixture.registers.local).count { !ErasureCodec.rules(in: $0.version.content).isEmpty }
    }

    private func canceledOrder(of numbers: [TelephoneNumber]) async throws -> Identifier {
        let id = try await world.order(numbers)
        _ = try await registry.ports.take(.cancel, onOrder: id, world.request(fixture.telnyxCaller))
        await registry.portOrders.workOnce()
        return id
    }

    private func applyRetention(holding numbers: [TelephoneNumber], atWriteOf prefix: String) async {
        fixture.clock.advance(days: 400)
        await registry.numbers.expireDue()
        fixture.registers.beforeNextWrite(prefix: prefix) { await hold(numbers) }
        await registry.erasures.applyRetention(days: 30)
    }

    @Test("It keeps the numbers themselves, even if their writes have started")
    func numbers() async throws {
        let numbers = try await world.allocate(3, to: world.acme)
        for number in numbers { _ = try await registry.numbers.release(number, verizon) }
        await applyRetention(holding: Array(numbers.prefix(2)), atWriteOf: RegisterKeys.prefix(.number))
        #expect(numbers.map { erasedCount([RegisterKeys.key($0)]) } == [0, 0, 1])
    }

    @Test("It keeps the port orders whose writes have not started")
    func portOrders() async throws {
        let numbers = try await world.allocate(unqueued + 2, to: world.acme)
        var keys: [RegisterKey] = []
        for number in numbers { keys.append(RegisterKeys.key(portOrder: try await canceledOrder(of: [number]))) }
        await applyRetention(holding: numbers, atWriteOf: RegisterKeys.prefix(.portOrder))
        #expect(erasedCount(keys) == unqueued)
    }

    @Test("It keeps the customers whose writes have not started")
    func customers() async throws {
        var (keys, numbers) = ([RegisterKey](), [TelephoneNumber]())
        for index in 0..<unqueued + 2 {
            var draft = CustomerDraft()
            draft.name = "Customer \(index)"
            let id = try await registry.customers.add(draft, verizon).record.id
            numbers += try await world.allocate(1, to: id)
            _ = try await registry.numbers.release(numbers[index], verizon)
            _ = try await registry.customers.remove(id, verizon)
            keys.append(RegisterKeys.key(id))
        }
        // Retention must not get to the numbers first, or their histories would no longer name the customers.
        for number in numbers { fixture.registers.refuseReads(of: RegisterKeys.key(number)) }
        fixture.clock.advance(days: 2)
        fixture.registers.beforeNextWrite(prefix: RegisterKeys.prefix(.customer)) { [numbers] in await hold(numbers) }
        await registry.erasures.applyRetention(days: 1)
        #expect(erasedCount(keys) == unqueued)
    }

    @Test("It keeps a port order whose other numbers were still waiting to be read")
    func largeOrder() async throws {
        let numbers = try await world.allocate(unqueued + 1, to: world.acme)
        let (id, last) = (try await canceledOrder(of: numbers), RegisterKeys.key(numbers[unqueued]))
        fixture.clock.advance(days: 400)
        // Now retention reads this number only for its order.
        _ = try await registry.erasures.erase(numbers[unqueued], administrator)
        fixture.registers.pause(last)
        async let isComplete = registry.erasures.applyRetention(days: 30)
        await fixture.registers.arrival(last)
        await hold([numbers[0]])
        fixture.registers.resume(last)
        #expect(await isComplete)
        #expect(erasedCount([RegisterKeys.key(portOrder: id)]) == 0)
    }

    @Test("It keeps a customer from a node that has not heard of it")
    func laggingNode() async throws {
        let numbers = try await world.allocate(1, to: world.acme)
        _ = try await registry.numbers.release(numbers[0], verizon)
        _ = try await registry.customers.remove(world.acme, verizon)
        let peer = await fixture.peer(NodeID(2))
        peer.registers.fallBehind()
        await hold(numbers)
        guard
            case .unavailable = await failure(of: {
                try await peer.registry.erasures.erase(.id(world.acme), administrator)
            })
        else { throw Unexpected() }
        #expect(erasedCount([RegisterKeys.key(world.acme)]) == 0)
    }

    @Test("It stops the erasure of an account that changed the number")
    func account() async throws {
        let (mail, numbers) = (try #require(MailAddress("ann@example.com")), world.numbers(unqueued + 2))
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn, draft.isDisabled) = ("Ann", .carrier, RegistryFixture.verizon, true)
        _ = try await registry.accounts.make(mail, draft, administrator)
        let ann = world.request(Caller(role: .carrier, ocn: RegistryFixture.verizon, actor: mail.text))
        _ = try await registry.jobs.place(JobSpec(operation: .allocate, selection: .numbers(numbers)), ann)
        fixture.registers.beforeNextWrite(prefix: RegisterKeys.prefix(.number)) { await hold(numbers) }
        #expect(await refusal { try await registry.erasures.erase(account: mail, administrator) } == .locked(.holds))
        #expect(erasedCount(numbers.map { RegisterKeys.key($0) } + [RegisterKeys.key(mail)]) == 0)
    }
}
