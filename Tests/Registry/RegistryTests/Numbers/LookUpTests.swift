import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Bulk lookups")
struct LookUpTests {
    private func number(_ line: Int) -> TelephoneNumber { RegistryFixture.number("+1212220\(1_000 + line)") }

    @Test("Each number has its state, carrier, type, and portability obstacles, in request order")
    func findings() async throws {
        let fixture = try await RegistryFixture()
        let numbers = fixture.registry.numbers
        for (line, caller) in [(1, fixture.verizonCaller), (2, fixture.verizonCaller), (3, fixture.telnyxCaller)] {
            let changes = try NumberChanges(["type": "mobile"])
            _ = try await numbers.allocate(
                number(line),
                to: nil,
                changes: changes,
                RegistryFixture.request("a\(line)", caller)
            )
        }
        _ = try await numbers.lock(number(2), nil, RegistryFixture.request("l", fixture.verizonCaller))
        let asked = [number(3), number(2), number(1), number(0), RegistryFixture.number("+12129110000"), number(2)]
        let findings = try await numbers.lookUp(asked, caller: fixture.telnyxCaller)
        #expect(findings.map(\.number) == asked)
        #expect(findings.map(\.state) == [.assigned, .assigned, .assigned, .available, nil, .assigned])
        #expect(findings[0].ocn == RegistryFixture.telnyx && findings[0].type == .mobile)
        // Portability means port-out for the caller's own number, and port-in for another carrier's.
        #expect(findings[0].obstacles.isEmpty && findings[2].obstacles.isEmpty)
        #expect(findings[1].obstacles == [.portLocked(.carrierPort)])
        #expect(findings[4].refusal != nil && findings[3].refusal == nil)
        #expect(findings.allSatisfy { $0.disconnected == nil })
    }

    @Test("A number counts as disconnected since a date if its holder on that date has lost it")
    func disconnected() async throws {
        let fixture = try await RegistryFixture()
        let numbers = fixture.registry.numbers
        func step(_ id: String, _ line: Int, _ verb: String, _ caller: Caller) async throws {
            let request = RegistryFixture.request(id, caller)
            switch verb {
            case "take": _ = try await numbers.allocate(number(line), to: nil, changes: .none, request)
            case "reclaim": _ = try await numbers.reclaim(number(line), for: nil, request)
            default: _ = try await numbers.release(number(line), request)
            }
        }
        let (verizon, telnyx) = (fixture.verizonCaller, fixture.telnyxCaller)
        for line in 1...4 { try await step("take\(line)", line, "take", verizon) }
        // Number 1 stays assigned, 2 is aging, 3 is reclaimed while aging, and 4 is reassigned after aging.
        fixture.clock.advance(days: 10)
        let before = fixture.clock.now
        fixture.clock.advance(days: 1)
        for line in 2...4 { try await step("give\(line)", line, "release", verizon) }
        try await step("back", 3, "reclaim", verizon)
        fixture.clock.advance(days: 1)
        let after = fixture.clock.now
        fixture.clock.advance(days: 200)
        try await step("again", 4, "take", telnyx)
        // Number 5 has no record, and the records of the others begin ten days before `before`.
        let cases: [(Timestamp, [DisconnectionAnswer])] = [
            (before, [.no, .yes, .no, .yes, .noData]), (before.adding(days: 1), [.no, .yes, .no, .yes, .noData]),
            (after, [.no, .no, .no, .no, .noData]),
            (before.adding(days: -11), [.noData, .yes, .noData, .yes, .noData]),
        ]
        for (since, expected) in cases {
            let findings = try await numbers.lookUp((1...5).map(number), since: since, caller: telnyx)
            #expect(findings.map(\.disconnected) == expected)
        }
    }
}
