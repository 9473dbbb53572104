import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// A cluster that has lost its majority.
@Suite(.serialized, .system)
struct SurvivorTests {
    private static let path = "/v1/numbers/+12125550142"

    private func contents(of folder: String) throws -> [String: Data] {
        try FileManager.default.subpathsOfDirectory(atPath: folder).reduce(into: [:]) {
            $0[$1] = FileManager.default.contents(atPath: folder + "/" + $1)
        }
    }

    @Test("The last node keeps routing, and its unchanged disk is enough for a new cluster", .timeLimit(.minutes(3)))
    func oneDisk() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        let fields = #"{"ocn": "9104", "cnam": "BERTA"}"#
        try #require(try await cluster.call(.POST, 1, Self.path + "/allocate", body: fields).status == 201)
        try await cluster.waitUntilCaughtUp()
        cluster.kill(2)
        try #require(try await cluster.call(.PATCH, 1, Self.path, body: #"{"cnam": "DORA"}"#).status == 200)
        let cursor = try #require(try await cluster.call(.GET, 1, "/v1/changes").json["next"])
        cluster.kill(1)
        try await cluster.wait("node 3 to be alone") { try await cluster.call(.GET, 3, "/readyz").status == 503 }
        #expect(try await cluster.call(.GET, 3, Self.path + "/route").body.contains("9104"))

        let (folder, file) = ("\(cluster.directory)/node-3", "\(cluster.directory)/rescue.e164")
        let command = ["cluster", "backup", "--from", folder, "--to", file]
        #expect(try await cluster.run(command, at: []).text.contains("Stop it first"))
        cluster.kill(3)
        let before = try contents(of: folder)
        let (status, text) = try await cluster.run(command, at: [])
        try #require(status == 0 && text.contains("is missing"), "\(text)")
        #expect(try contents(of: folder) == before)

        let restored = try TestCluster(restoring: file, inPlaceOf: cluster)
        defer { restored.stopAllAndRemove() }
        try await restored.startAll()
        #expect(try await restored.call(.GET, 1, Self.path, token: cluster.firstKey).json["cnam"] == "DORA")
        #expect(try await restored.call(.GET, 2, Self.path + "/history").body.contains("BERTA"))
        let changes = try await restored.run(["changes", "list", "--after", cursor, "--format", "json"], at: [1]).text
        #expect(changes.contains("restored from a backup") && changes.contains(#""cluster""#), "\(changes)")
        #expect(try await restored.call(.GET, 1, "/v1/cluster").json["restoredTo"] != nil)
        let added = try await restored.run(
            ["cluster", "add", cluster.directory, cluster.place(4), "--no-wait"],
            at: [1]
        )
        #expect(added.status != 0 && added.text.contains("belongs to another cluster"), "\(added.text)")
    }

    @Test("All nodes can move at once, and the next membership stores their addresses", .timeLimit(.minutes(3)))
    func moved() async throws {
        let cluster = try TestCluster(count: 2, spares: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        let add = ["cluster", "add", cluster.directory, cluster.place(3), "--no-wait"]
        try #require(try await cluster.run(add, at: [1]).status == 0)
        for node in 1...2 {
            try await cluster.wait("the next epoch") {
                try await cluster.call(.GET, node, "/v1/cluster").json["epoch"] == "2"
            }
        }
        let ports = (1...2).map { cluster.place($0).split(separator: ":")[1] }
        let moves = (1...2).map { "{node: \($0), peer: '127.0.0.2:\(ports[$0 - 1])', api: '\(cluster.url($0))'}" }
        for node in 1...2 {
            cluster.stop(node)
            let file = "\(cluster.directory)/node-\(node)/node.yaml"
            var text = try String(contentsOfFile: file, encoding: .utf8)
            text.replace(/(?s)(\npeer:.*?host: )\S+/) { $0.1 + "127.0.0.2" }
            text.replace(#"peer: "127.0.0.1"#, with: #"peer: "127.0.0.2"#)
            try text.write(toFile: file, atomically: true, encoding: .utf8)
            #expect(try await cluster.run(["doctor", "--config", file], at: []).text.contains("under 'moved'"))
            text += "\nmoved: [\(moves.joined(separator: ", "))]\n"
            try text.write(toFile: file, atomically: true, encoding: .utf8)
        }
        for node in 1...2 { try cluster.launch(node) }
        for node in 1...2 { try await cluster.waitUntilReady(node) }
        let next = try await cluster.call(
            .POST,
            1,
            "/v1/cluster/membership",
            body: #"{"change": "remove", "node": "3"}"#
        )
        #expect(ports.allSatisfy { next.body.contains("127.0.0.2:\($0)") }, "\(next.body)")
    }
}
