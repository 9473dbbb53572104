import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Real nodes that start from a copy of a peer's store.
@Suite(.serialized, .system)
struct StoreCopyTests {
    private static let path = "/v1/numbers/+12125550142"

    /// Returns three nodes with one number, and a fourth that is added but has never run.
    private func clusterWithLearner() async throws -> TestCluster {
        let cluster = try TestCluster(count: 3, spares: 1)
        do {
            try await cluster.startAll()
            try await cluster.prepare()
            let fields = #"{"ocn": "9104", "cnam": "BERTA"}"#
            try #require(try await cluster.call(.POST, 1, Self.path + "/allocate", body: fields).status == 201)
            let added = try await cluster.run(
                ["cluster", "add", cluster.directory, cluster.place(4), "--no-wait"],
                at: [1]
            )
            try #require(added.status == 0, "\(added.text)")
            for node in 1...3 {
                try await cluster.wait("node \(node) to know node 4") {
                    try await cluster.call(.GET, node, "/v1/cluster").body.contains(cluster.url(4))
                }
            }
            return cluster
        } catch {
            cluster.stopAllAndRemove()
            throw error
        }
    }

    private func waitForSearch(_ cluster: TestCluster) async throws {
        try await cluster.wait("node 4 to find the number") {
            (try? await cluster.call(.GET, 4, "/v1/numbers?ocn=9104&q=berta"))?.body.contains("BERTA") == true
        }
    }

    @Test("A new node copies the first voter that answers, but can't hide a reset that way", .timeLimit(.minutes(3)))
    func copyAndReset() async throws {
        let cluster = try await clusterWithLearner()
        defer { cluster.stopAllAndRemove() }
        let (data, empty) = ("\(cluster.directory)/node-4/data", "\(cluster.directory)/empty")
        try FileManager.default.copyItem(atPath: data, toPath: empty)
        cluster.kill(1)
        try cluster.launch(4)
        try await waitForSearch(cluster)
        #expect(cluster.log(4).contains("copied a peer's store") && cluster.log(2).contains("sending the store"))

        try cluster.launch(1)
        try await cluster.waitUntilCaughtUp([1, 2, 3])
        try await cluster.wait("node 4 to be promoted") {
            try await cluster.run(["cluster", "promote", "4"], at: [2]).status == 0
        }
        try await cluster.waitUntilCaughtUp()
        try #require(try await cluster.call(.PATCH, 4, Self.path, body: #"{"notes": "voted"}"#).status == 200)
        cluster.kill(4)
        try FileManager.default.removeItem(atPath: data)
        try FileManager.default.moveItem(atPath: empty, toPath: data)
        try cluster.launch(4)
        try await cluster.wait("node 4 to find out") {
            (try? await cluster.call(.GET, 4, "/v1/cluster"))?.json["quorum.standing"] == "quarantined"
        }
        #expect(cluster.log(4).components(separatedBy: "copied a peer's store").count == 2)
    }

    @Test("If no voter sends its store, a new node copies the records one by one", .timeLimit(.minutes(3)))
    func withoutCopy() async throws {
        let cluster = try await clusterWithLearner()
        defer { cluster.stopAllAndRemove() }
        for node in 1...3 { cluster.stop(node) }
        try cluster.launch(4)
        try await cluster.wait("node 4 to give up") { cluster.log(4).contains("no peer sent its store") }
        for node in 1...3 { try cluster.launch(node) }
        try await waitForSearch(cluster)
        cluster.stop(4)
        let rescue = ["--from", cluster.directory + "/node-4", "--to", cluster.directory + "/rescue.e164"]
        #expect(try await cluster.run(["cluster", "backup"] + rescue, at: []).text.contains("was not a voter"))
    }

    @Test("A flipped bit is reported with its node, and a new node copies another voter", .timeLimit(.minutes(3)))
    func damagedVoter() async throws {
        let cluster = try await clusterWithLearner()
        defer { cluster.stopAllAndRemove() }
        try #require(try await cluster.call(.PATCH, 1, Self.path, body: #"{"notes": "history"}"#).status == 200)
        // Stopping writes the table files.
        cluster.stop(1)
        let folder = URL(fileURLWithPath: "\(cluster.directory)/node-1/data/rocksdb")
        for file in try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil) {
            var bytes = try Data(contentsOf: file)
            guard file.pathExtension == "sst", bytes.range(of: Data("namehistory".utf8)) != nil else { continue }
            bytes[5] ^= 4
            try bytes.write(to: file)
        }
        try cluster.launch(1)
        try await cluster.wait("node 1 to find the damage") {
            (try? await cluster.call(.GET, 1, "/metrics"))?.body.contains("e164_store_damaged 1") == true
        }
        let verified = try await cluster.run(["cluster", "verify"], at: [2])
        #expect(verified.status == 1 && verified.text.contains("node 1 is damaged"), "\(verified.text)")
        #expect(verified.text.contains("intact files: 2, 3."), "\(verified.text)")
        #expect(try await cluster.run(["doctor"], at: [2]).text.contains(cluster.url(1) + " has a damaged store"))
        #expect(try await cluster.run(["cluster", "backup"], at: [1]).text.contains("use another node"))
        try cluster.launch(4)
        try await waitForSearch(cluster)
        #expect(cluster.log(4).contains("damaged") && cluster.log(2).contains("sending the store"))
    }
}
