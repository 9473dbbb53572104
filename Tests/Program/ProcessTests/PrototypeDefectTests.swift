import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// The defects of the 2015 prototype (`docs/internals/TESTING.md`, "The prototype") that take several nodes to show.
@Suite(.serialized, .system)
struct PrototypeDefectTests {
    @Test("P3: a majority decides each change to a number, and every node shows it", .timeLimit(.minutes(3)))
    func everywhere() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let path = "/v1/numbers/+12125550177"
        let moves: [(TestCluster.Method, String, String)] = [
            (.POST, "/allocate", #"{"ocn": "9104", "cnam": "ANNA", "location_zip": "10025"}"#),
            (.PATCH, "", #"{"cnam": "BERTA", "type": "mobile"}"#),
            (.POST, "/suspend", "{}"), (.POST, "/resume", "{}"), (.POST, "/release", "{}"),
            (.POST, "/reclaim", #"{"ocn": "9104"}"#),
        ]
        for (index, move) in moves.enumerated() {
            let node = index % 3 + 1
            let changed = try await cluster.call(move.0, node, path + move.1, body: move.2)
            try #require(changed.status / 100 == 2, "\(changed.body)")
            for other in 1...3 {
                // A linearizable read shows it at once, a local one as soon as the node has heard.
                #expect(try await cluster.call(.GET, other, path).body == changed.body)
                try await cluster.wait("version \(index + 1) at node \(other)") {
                    try await cluster.call(.GET, other, path + "?consistency=local").body == changed.body
                }
            }
        }
        // Without a majority, no node decides anything.
        cluster.kill(2)
        cluster.kill(3)
        let refused = try await cluster.call(.POST, 1, path + "/suspend", body: "{}")
        #expect(refused.status == 503, "\(refused.body)")
        try await cluster.start([2])
        let held = try await cluster.call(.GET, 1, path)
        #expect(held.json["version"] == "\(moves.count)", "\(held.body)")
    }
}
