import Simulation
import Testing

/// Geographically distributed clusters.
struct DistanceTests {
    /// The allowance for the client's round trip, node scheduling and a sync, in microseconds.
    private static let work: UInt64 = 8_000

    @Test(
        "Allocating, updating an own number and reading each take one round trip to the nearest majority"
    )
    func oneRoundTrip() throws {
        let map = SiteMap.fiveRegions
        let results = try DistanceStudy.run(map, numbers: 20)
        #expect(results.count == map.names.count * DistanceStudy.Work.allCases.count)
        for result in results {
            let trip = map.nearestMajority(of: result.site)
            let trips: UInt64 =
                switch result.work {
                case .allocation, .firstUpdate, .update, .read: 1
                case .firstAllocation, .foreignUpdate: 2
                }
            let (least, most) = (trip * trips, trip * trips + Self.work)
            #expect((least...most).contains(result.median), "\(map.names[result.site]), \(result.work.rawValue)")
        }
    }

    @Test("With a single leader, other sites also pay the round trip to the leader")
    func leader() {
        let map = SiteMap(names: ["a", "b", "c"], roundTrips: [[0, 10, 30], [10, 0, 20], [30, 20, 0]])
        #expect(map.nearestMajority(of: 2) == 20)
        #expect(map.change(from: 1, leader: 1) == 10)
        #expect(map.change(from: 2, leader: 0) == 40)
        #expect(map.bestLeader == 1)
    }

    /// The p99 latency was 11.5 ms and 3 s before losers waited for the winner's result and claims on taken numbers
    /// were answered by reads. It is now 3.6 to 5.0 ms in one building, depending on the seed.
    @Test(
        "The losers of a race for a number quickly learn who won",
        arguments: [(SiteMap.oneBuilding, 6_000), (SiteMap.fiveRegions, 1_300_000)] as [(SiteMap, UInt64)]
    )
    func race(map: SiteMap, limit: UInt64) throws {
        let result = try ContentionStudy.run(.races, map)
        #expect(result.percentile99 < limit)
    }

    /// Without fair queuing, the most central site made most of the changes, and 1% of the others' requests timed out
    /// after 3 s.
    @Test(
        "Nodes take turns when they all keep changing one number",
        arguments: [(SiteMap.oneBuilding, 15_000), (SiteMap.fiveRegions, 1_800_000)] as [(SiteMap, UInt64)]
    )
    func changes(map: SiteMap, limit: UInt64) throws {
        let result = try ContentionStudy.run(.changes, map)
        #expect(result.percentile99 < limit)
    }
}
