import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Membership commands that an operator may run by mistake.
@Suite(.serialized, .system)
struct MembershipSafetyTests {
    @Test(
        "A change that leaves no majority is refused, and others are previewed and confirmed",
        .timeLimit(.minutes(3))
    )
    func removal() async throws {
        let cluster = try TestCluster(count: 3, spares: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        let epoch = { try await cluster.call(.GET, 1, "/v1/cluster").json["epoch"] }

        // The node's connections stay open, so for a few seconds it still appears reachable.
        cluster.signal(3, SIGSTOP)
        try await cluster.wait("node 3's last heartbeat to age") {
            try await cluster.call(.GET, 1, "/v1/cluster").body.contains(/"lastHeardMilliseconds":([5-9]\d\d|\d{4})/)
        }
        let refused = try await cluster.run(["cluster", "remove", "2"], at: [1])
        #expect(refused.status == 1 && refused.text.contains("node 3 is not responding"), "\(refused.text)")
        cluster.kill(3)

        let replace = ["cluster", "replace", "2", cluster.directory, cluster.place(4), "--dry-run"]
        let preview = try await cluster.run(replace, at: [1])
        #expect(preview.status == 0 && preview.text.contains("Voters afterward: 1, 3, 4."), "\(preview.text)")
        #expect(preview.text.contains("unavailable now: 3."), "\(preview.text)")
        #expect(!FileManager.default.fileExists(atPath: cluster.directory + "/node-4"))

        let declined = try await cluster.runOnTerminal(["cluster", "remove", "3"], answer: "n")
        #expect(declined.contains("Voters afterward: 1, 2.") && declined.contains("Canceled"), "\(declined)")
        #expect(try await epoch() == "1")
        let confirmed = try await cluster.runOnTerminal(["cluster", "remove", "3"], answer: "y")
        #expect(confirmed.contains("Node 3 was removed in epoch 2"), "\(confirmed)")

        try cluster.launch(3)
        try await cluster.wait("node 3 to say that it was removed") {
            let route = try? await cluster.call(.GET, 3, "/v1/numbers/+12127360001/route")
            return route?.status == 503 && route?.body.contains("was removed from the cluster") == true
        }
        let unasked = try await cluster.runOnTerminal(["cluster", "remove", "2", "--yes"], answer: "n")
        #expect(unasked.contains("Node 2 was removed in epoch 3"), "\(unasked)")
    }
}
