import Replication
import Simulation
import TestTiers
import Testing

/// Operators add and remove nodes, sometimes two at once, while all other faults are active.
@Suite("Membership in simulated worlds")
struct MembershipTests {
    @Test("Invariants hold while nodes come and go", arguments: Budget.seeds(brief: 2, deep: 25))
    func rulesHold(seed: UInt64) {
        var options = SimulationOptions(seed: 1_000 + seed)
        options.duration = Budget.duration
        options.startsAlone = seed.isMultiple(of: 3)
        options.changesMembership(every: 500_000)
        let report = Simulator.run(options)
        #expect(report.passed, "\(report)")
    }

    @Test("Invariants hold while new nodes start from copies of their peers' stores", .deep)
    func copiedStores() {
        var copies = 0
        for seed in Budget.seeds(brief: 0, deep: 25) {
            var options = SimulationOptions(seed: 2_000 + seed)
            options.duration = Budget.duration
            options.startsAlone = seed.isMultiple(of: 3)
            options.changesMembership(every: 500_000)
            options.copiesStores = true
            let report = Simulator.run(options)
            #expect(report.passed, "\(report)")
            copies += report.copiedStores
        }
        if Budget.chosenSeeds == nil { #expect(copies > 10) }
    }

    @Test("A cluster grows from one node to five and shrinks again, with few unknown outcomes")
    func growsAndShrinks() {
        var options = SimulationOptions(calmSeed: 7)
        options.duration = 20_000_000
        options.startsAlone = true
        options.changesMembership(every: 1_000_000)
        let report = Simulator.run(options)
        #expect(report.passed, "\(report)")
        #expect(report.faults[.membershipChange] > 10)
        #expect(report.largestEpoch > 8)
        // These are requests whose node was removed while they were running.
        let unknown = report.endings["unknown"] ?? 0
        #expect(unknown * 20 < report.operations)
    }
}
