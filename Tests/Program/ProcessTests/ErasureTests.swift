import Foundation
import Paxos
import ProcessTestSupport
import Replication
import Storage
import TestTiers
import Testing

/// Erased data leaves the rows and the files of real nodes.
@Suite(.serialized, .system)
struct ErasureProcessTests {
    /// No part of it repeats, so compression leaves it as it is.
    private static let name = "QXZJVKWPYB"
    private static let number = "+12125550142"
    private static let path = "/v1/numbers/" + number

    /// The files in a node's data directory that contain a text.
    private func files(_ cluster: TestCluster, _ node: Int, containing text: String) throws -> [String] {
        let folder = "\(cluster.directory)/node-\(node)/data"
        return try FileManager.default.subpathsOfDirectory(atPath: folder).filter { file in
            FileManager.default.contents(atPath: "\(folder)/\(file)")?.range(of: Data(text.utf8)) != nil
        }
    }

    /// The registers of a stopped node in which some version contains a text.
    private func rows(_ cluster: TestCluster, _ node: Int, containing text: String) throws -> [String] {
        let (store, bytes) = (try StoppedStore(at: "\(cluster.directory)/node-\(node)/data"), Array(text.utf8))
        var keys: [String] = []
        try store.forEachRegister { key, current in
            var versions = [current]
            store.forEachVersion(of: key, below: current.number) { versions.append($0) }
            if versions.contains(where: { $0.content.firstRange(of: bytes) != nil }) { keys.append(key.text) }
        }
        return keys
    }

    private func waitForPurge(_ cluster: TestCluster, _ node: Int) async throws {
        try await cluster.wait("node \(node) to purge its files") {
            cluster.log(node).contains("erased data was purged")
        }
    }

    private func checkHistory(_ cluster: TestCluster, _ node: Int, _ path: String) async throws {
        let history = try await cluster.call(.GET, node, path + "/history?verify=true")
        #expect(history.body.contains(#""verified":true"#), "node \(node): \(history.body)")
        #expect(history.body.contains(#""erased":["#) && !history.body.contains(Self.name), "\(history.body)")
    }

    @Test(
        "A name that is erased while a node is down leaves every node, one that joins later, and the next backup",
        .timeLimit(.minutes(5))
    )
    func nodeThatWasDown() async throws {
        let cluster = try TestCluster(count: 3, spares: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let fields = #"{"ocn": "9104", "cnam": "\#(Self.name)", "reference": "\#(Self.name)"}"#
        try #require(try await cluster.call(.POST, 3, Self.path + "/allocate", body: fields).status == 201)
        try await cluster.wait("node 3 to store the name") { try !files(cluster, 3, containing: Self.name).isEmpty }
        cluster.kill(3)
        try #require(try await cluster.call(.PATCH, 1, Self.path, body: #"{"notes": "\#(Self.name)"}"#).status == 200)
        try #require(try await cluster.call(.POST, 2, Self.path + "/release").status == 200)
        let unconfirmed = try ProgramHelp.run(["erase", "number", Self.number])
        #expect(unconfirmed.status == 64 && unconfirmed.output.contains("--yes"), "\(unconfirmed.output)")
        let (status, text) = try await cluster.run(["erase", "number", Self.number, "--yes"], at: [1])
        try #require(status == 0 && text.contains("formerSubscribers"), "\(text)")
        try await checkHistory(cluster, 1, Self.path)
        // The node that was down never sees the version that ordered the erasure as the current one.
        try #require(try await cluster.call(.POST, 1, Self.path + "/reclaim", body: #"{"ocn": "9104"}"#).status == 200)

        try await cluster.start([3])
        async let added = cluster.run(["cluster", "add", cluster.directory, cluster.place(4)], at: [1])
        try await cluster.wait("the folder of node 4") {
            FileManager.default.fileExists(atPath: "\(cluster.directory)/node-4/node.yaml")
        }
        try cluster.launch(4)
        let addition = try await added
        try #require(addition.status == 0, "\(addition.text)")
        for node in 1...3 { try await waitForPurge(cluster, node) }
        // Node 4 has nothing to purge if it copied files that were purged already.
        try await cluster.wait("node 4's files to lack the name") {
            try files(cluster, 4, containing: Self.name).isEmpty
        }
        for node in 1...4 { try await checkHistory(cluster, node, Self.path) }

        let backup = try await cluster.run(["cluster", "backup"], at: [3])
        try #require(backup.status == 0, "\(backup.text)")
        let folder = "\(cluster.directory)/node-3/backups"
        let file = folder + "/" + (try #require(try FileManager.default.contentsOfDirectory(atPath: folder).first))
        #expect(try Data(contentsOf: URL(fileURLWithPath: file)).range(of: Data(Self.name.utf8)) == nil)
        for node in 1...4 {
            // A stop in good order would flush the log and hide what it still held.
            cluster.kill(node)
            // The index leaves out the letters that a row shares with the one before.
            #expect(try files(cluster, node, containing: String(Self.name.dropFirst(2))) == [], "node \(node)")
            #expect(try rows(cluster, node, containing: Self.name) == [], "node \(node)")
        }
        let restored = try TestCluster(restoring: file, inPlaceOf: cluster)
        defer { restored.stopAllAndRemove() }
        try await restored.startAll()
        try await checkHistory(restored, 2, Self.path)
    }

    @Test("Versions that a released program wrote are erased too", .timeLimit(.minutes(3)))
    func releasedData() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        let (path, name) = ("/v1/numbers/+12127361000", "JOHN DOE")
        #expect(try rows(cluster, 1, containing: name) == ["n12127361000"])
        try await cluster.startAll()
        try #require(try await cluster.call(.POST, 1, path + "/release").status == 200)
        // The first key is older than the scope.
        let (status, text) = try await cluster.run(["erase", "number", "+12127361000", "--yes"], at: [1])
        try #require(status == 0, "\(text)")
        for node in 1...3 {
            try await waitForPurge(cluster, node)
            try await checkHistory(cluster, node, path)
        }
        for node in 1...3 {
            #expect(cluster.stop(node) == 0)
            #expect(try rows(cluster, node, containing: name) == [], "node \(node)")
        }
    }
}
