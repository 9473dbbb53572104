import Simulation
import TestTiers
import Testing

struct ProgressTests {
    @Test("I21: requests don't wait for a minority that is dead, frozen or slow", arguments: Budget.worlds)
    func minorityFails(seed: UInt64) {
        let report = Simulator.run(SimulationOptions(progressSeed: seed))
        #expect(report.passed && report.versions > 0, "\(report)")
    }
}
