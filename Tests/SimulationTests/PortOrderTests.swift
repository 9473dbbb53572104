import Simulation
import Testing

/// Despite lost, late or repeated commands, either all the numbers in a port order when it closes are ported, or none
/// are.
@Suite("Port orders")
struct PortOrderTests {
    #if DEBUG
    private static let seeds: Range<UInt64> = 0..<100 * Budget.effort
    #else
    private static let seeds: Range<UInt64> = 0..<5_000 * Budget.effort
    #endif

    @Test("An order's numbers are ported together, except for those removed from it")
    func together() {
        for seed in Self.seeds {
            guard let violation = PortOrderWorld.run(seed: seed) else { continue }
            Issue.record("seed \(seed): \(violation)")
            return
        }
    }

    @Test("Planted bugs are found", arguments: PortOrderWorld.Bug.allCases)
    func planted(bug: PortOrderWorld.Bug) {
        #expect(Self.seeds.contains { PortOrderWorld.run(seed: $0, bug: bug) != nil })
    }
}
