import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A node with a skewed clock")
struct WrongClockTests {
    let number = RegistryFixture.number("+12122200123")

    private func allocate(_ fixture: RegistryFixture, _ id: String) async throws -> Versioned<NumberRecord> {
        let request = RegistryFixture.request(id, fixture.telnyxCaller)
        return try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
    }

    @Test("It leaves numbers with expired reservations to other nodes, and allocates any other number")
    func reservation() async throws {
        let fixture = try await RegistryFixture()
        let reserve = RegistryFixture.request("reserve", fixture.verizonCaller)
        _ = try await fixture.registry.numbers.reserve(number, for: nil, days: 2, reserve)
        fixture.clock.advance(days: 3)
        fixture.registers.setTimeCertain(false)
        #expect(await refusal { try await allocate(fixture, "early") } == .clockOff)
        let other = RegistryFixture.number("+12122200124")
        let request = RegistryFixture.request("other", fixture.telnyxCaller)
        _ = try await fixture.registry.numbers.allocate(other, to: nil, changes: .none, request)
        fixture.registers.setTimeCertain(true)
        _ = try await allocate(fixture, "late")
        // A request that took effect earlier still gets its result.
        fixture.registers.setTimeCertain(false)
        #expect(try await allocate(fixture, "late").isReplay)
    }

    @Test("It completes no ports, either in the background or when a number is read")
    func port() async throws {
        let fixture = try await RegistryFixture()
        let (verizon, telnyx) = (fixture.verizonCaller, fixture.telnyxCaller)
        let allocate = RegistryFixture.request("allocate", verizon)
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, allocate)
        let request = RegistryFixture.request("port", telnyx)
        _ = try await fixture.registry.ports.request(of: number, to: nil, pin: nil, request)
        fixture.clock.advance(days: 30)
        fixture.registers.setTimeCertain(false)
        #expect(await fixture.registry.ports.completeDue() == 0)
        #expect(try await holder(fixture) == RegistryFixture.verizon)
        fixture.registers.setTimeCertain(true)
        #expect(try await holder(fixture) == RegistryFixture.telnyx)
    }

    private func holder(_ fixture: RegistryFixture) async throws -> OCN? {
        let caller = fixture.administrator
        guard case .held(let entry) = try await fixture.registry.numbers.show(number, caller: caller) else {
            throw Unexpected()
        }
        return entry.record.ocn
    }
}
