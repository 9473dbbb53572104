import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("A change that has waited in a batch undoes nothing that happened meanwhile")
struct OutdatedChangeTests {
    private let world: CustomerWorld
    private let number: TelephoneNumber
    private var fixture: RegistryFixture { world.fixture }

    init() async throws {
        world = try await CustomerWorld(RegistryFixture())
        number = try await world.allocate(1, to: world.acme)[0]
    }

    /// Holds a batch's change of the number back until `meanwhile` has run.
    private func delaying(
        _ batch: @escaping @Sendable () async throws -> [JobReport.Result],
        meanwhile: () async throws -> Void
    ) async throws -> JobReport.Outcome? {
        let key = RegisterKeys.key(number)
        fixture.registers.pause(key)
        let results = Task { try await batch() }
        await fixture.registers.arrival(key)
        fixture.registers.admitNewChanges(of: key)
        try await meanwhile()
        fixture.registers.resume(key)
        return try await results.value.first?.outcome
    }

    @Test("A stop or a lock ends a port only until the port is due", arguments: [false, true], [false, true])
    func duePort(isLock: Bool, isDue: Bool) async throws {
        let ports = fixture.registry.ports
        _ = try await ports.request(of: number, to: nil, pin: nil, world.request(fixture.telnyxCaller))
        let dueAt = fixture.clock.now.adding(milliseconds: 60_000)
        _ = try await ports.take(.approve(dueAt: dueAt), onPortOf: number, world.request(fixture.verizonCaller))
        let request = world.request(world.user(of: world.acme))
        let outcome = try await delaying {
            if isLock { return try await ports.setLocks(of: world.acme, isLocked: true, request) }
            return try await ports.stopPorts(of: world.acme, portID: nil, request)
        } meanwhile: {
            fixture.clock.advance(seconds: isDue ? 60 : 59)
        }
        #expect((outcome == .unknown) == isDue)
        let holder = try await world.record(number)?.settled(at: dueAt).ocn
        #expect(holder == (isDue ? RegistryFixture.telnyx : RegistryFixture.verizon))
    }

    @Test("A retry doesn't apply again after the number has forgotten its first attempt")
    func forgottenRetry() async throws {
        var order = JobSpec(operation: .update, selection: .numbers([number]))
        order.changes = try NumberChanges(["cnam": "FIRST"])
        let (jobs, request) = (fixture.registry.jobs, world.request(fixture.verizonCaller))
        _ = try await jobs.place(order, request)
        fixture.clock.advance(seconds: 590)
        let outcome = try await delaying { [order] in
            try await jobs.place(order, request).results
        } meanwhile: {
            fixture.clock.advance(seconds: 60)
            for count in 1...RequestRing.capacity {
                let changes = try NumberChanges(["cnam": "LATER \(count)"])
                _ = try await fixture.registry.numbers.update(
                    number,
                    changes: changes,
                    world.request(fixture.verizonCaller)
                )
            }
        }
        #expect(outcome == .unknown)
        #expect(try await world.record(number)?.cnam == "LATER \(RequestRing.capacity)")
    }
}
