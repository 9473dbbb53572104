import Foundation
import ProcessTestSupport
import TestTiers
import Testing

@Suite(.serialized, .system)
struct PolicyTests {
    @Test("A replaced node applies the cluster's policy, and so does a restored cluster", .timeLimit(.minutes(5)))
    func replacedNode() async throws {
        let cluster = try TestCluster(count: 3, spares: 1)
        defer { cluster.stopAllAndRemove() }
        for (node, days) in [(1, 3), (2, 3), (3, 5)] {
            let path = "\(cluster.directory)/node-\(node)/node.yaml"
            let text = try String(contentsOfFile: path, encoding: .utf8)
            try (text + "\nporting: {pinDays: \(days), silence: refuses}\n")
                .write(toFile: path, atomically: true, encoding: .utf8)
        }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        try await cluster.wait("status to report the files") {
            try await cluster.run(["cluster", "status"], at: [1]).text.contains("3 on nodes 1, 2; 5 on node 3")
        }
        let doctor = try await cluster.run(["doctor"], at: [1])
        #expect(doctor.status != 0 && doctor.text.contains("different values of porting.pinDays"), "\(doctor.text)")

        // The cluster remembers the file and the version of a node that is down.
        cluster.kill(3)
        let refused = try await cluster.run(["policy", "update", "coolingHours=2"], at: [1])
        #expect(refused.status != 0 && refused.text.contains("5 on node 3"), "\(refused.text)")
        #expect(refused.text.contains("--from-node 1"), "\(refused.text)")
        let set = try await cluster.run(["policy", "update", "--from-node", "1"], at: [1])
        try #require(set.status == 0, "\(set.text)")
        #expect(set.text.contains("3 on node 1; 3 on node 2; 5 on node 3"), "\(set.text)")
        let history = try await cluster.run(["policy", "history"], at: [1]).text
        #expect(history.contains("porting.pinDays: 3") && !history.contains("coolingHours"), "\(history)")

        try await MembershipTests.add(4, cluster, replacing: 3, at: [1, 2])
        try await Self.expectPolicy(cluster, at: 4, number: "+12127360001")
        try await cluster.wait("status to report the file that node 4 inherited") {
            try await cluster.run(["cluster", "status"], at: [1]).text.contains("overrides node.yaml: 5 on node 4")
        }

        let backup = try await cluster.run(["cluster", "backup"], at: [1])
        let folder = "\(cluster.directory)/node-1/backups"
        let file = try #require(try FileManager.default.contentsOfDirectory(atPath: folder).first, "\(backup.text)")
        for node in [1, 2, 4] { cluster.stop(node) }
        let restored = try TestCluster(restoring: "\(folder)/\(file)", inPlaceOf: cluster)
        defer { restored.stopAllAndRemove() }
        // A member that has never started must not count as an older release.
        try await restored.start([1, 2])
        try await Self.expectPolicy(restored, at: 2, number: "+12127360002")
        let changed = try await restored.run(["policy", "update", "pinDays=4"], at: [1])
        #expect(changed.status == 0, "\(changed.text)")
    }

    @Test("A new cluster can use everything before all of its members have started", .timeLimit(.minutes(2)))
    func newCluster() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.start([1, 2])
        let set = try await cluster.run(["policy", "update", "pinDays=3"], at: [1])
        #expect(set.status == 0, "\(set.text)")
    }

    private static func expectPolicy(_ cluster: TestCluster, at node: Int, number: String) async throws {
        _ = try await cluster.call(.POST, node, "/v1/numbers/\(number)/allocate", body: #"{"ocn": "9104"}"#)
        let port = try await cluster.call(.POST, node, "/v1/numbers/\(number)/port", body: #"{"ocn": "073H"}"#)
        #expect(port.body.contains(#""silence":"refuses""#), "\(port.body)")
        let policy = try await cluster.run(["policy", "show", "--format", "csv"], at: [node]).text
        #expect(policy.contains("porting.pinDays,3,"), "\(policy)")
    }
}
