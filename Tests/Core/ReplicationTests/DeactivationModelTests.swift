import Replication
import TestTiers
import Testing

/// Tests decision 6: two-phase deactivation on three replicas, under network faults and crashes.
@Suite("Two-phase deactivation on three replicas")
struct DeactivationModelTests {
    /// The seeds that fail if a step is omitted. A change to replication can move them, which makes `omission` slow.
    static let omissionSeeds: [UInt64] = [21, 93, 1_425]
    /// The deactivation needs over 40 requests to begin.
    static let slowStart: UInt64 = 834_226_254

    @Test(
        "Late messages never allocate a number after deactivation",
        arguments: Set(Budget.seeds(brief: 20, deep: 300)).union(omissionSeeds + [slowStart]).sorted()
    )
    func closed(seed: UInt64) throws {
        var model = DeactivationModel(seed: seed, omission: nil)
        let outcome = model.run()
        let result = try #require(outcome, "seed \(seed): the deactivation did not finish")
        #expect(result.end == result.closed, "seed \(seed): a number was allocated after deactivation")
    }

    @Test("Each step of a deactivation is necessary", arguments: DeactivationModel.Omission.allCases)
    func omission(omission: DeactivationModel.Omission) {
        let seeds: [UInt64] = Self.omissionSeeds + Array(1...2_000)
        let broken = seeds.first { seed in
            var model = DeactivationModel(seed: seed, omission: omission)
            return model.run().map { $0.end != $0.closed } ?? false
        }
        #expect(broken != nil, "omitting \(omission) never caused a late allocation")
    }
}
