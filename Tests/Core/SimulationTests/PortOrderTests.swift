import Simulation
import TestTiers
import Testing

/// Despite lost, late or repeated commands, either all the numbers in a port order when it closes are ported, or none
/// are.
@Suite("Port orders")
struct PortOrderTests {
    @Test("An order's numbers are ported together, except for those removed from it")
    func together() {
        for seed in Budget.seeds(brief: 100, deep: 5_000) {
            guard let violation = PortOrderWorld.run(seed: seed) else { continue }
            Issue.record("seed \(seed): \(violation)")
            return
        }
    }

    @Test("Planted bugs are found", arguments: PortOrderWorld.Bug.allCases)
    func planted(bug: PortOrderWorld.Bug) {
        #expect((0..<5_000).contains { PortOrderWorld.run(seed: $0, bug: bug) != nil })
    }
}
