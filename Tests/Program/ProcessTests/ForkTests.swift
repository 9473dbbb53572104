import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Real nodes that run from copies of a data directory, while no peer can tell.
@Suite(.serialized, .system)
struct ForkTests {
    private func allocate(_ line: Int, to ocn: String, at node: Int, _ cluster: TestCluster) async throws {
        let answer = try await cluster.call(.POST, node, Self.path(line) + "/allocate", body: #"{"ocn": "\#(ocn)"}"#)
        try #require(answer.status == 201, "\(answer.body)")
    }

    private static func path(_ line: Int) -> String { "/v1/numbers/+12125560\(line)" }

    @Test("The rolled-back node is blamed, and an administrator picks the forked values", .timeLimit(.minutes(3)))
    func rolledBack() async throws {
        let cluster = try TestCluster(spares: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        try await cluster.call(.POST, 1, "/v1/ocns", body: #"{"ocn": "777B", "company": "B"}"#).require(201)
        try await cluster.waitUntilCaughtUp()
        let (data, copy) = ("\(cluster.directory)/node-3/data", "\(cluster.directory)/snapshot")
        for node in [1, 3] { cluster.stop(node) }
        try FileManager.default.copyItem(atPath: data, toPath: copy)
        try cluster.launch(3)
        try await cluster.waitUntilReady(3)
        for line in 100...102 { try await allocate(line, to: "9104", at: 3, cluster) }
        // Node 2 stores what it has seen of node 3 within a quarter of a second of a heartbeat.
        let end = ContinuousClock.now
        try await cluster.wait("node 2 to hear from node 3 a second later") {
            try await AmnesiaTests.silence(of: 3, at: 2, cluster) + 1_000 < (ContinuousClock.now - end)
                / .milliseconds(1)
        }
        for node in [2, 3] { cluster.kill(node) }

        try FileManager.default.removeItem(atPath: data)
        try FileManager.default.moveItem(atPath: copy, toPath: data)
        for node in [1, 3] { try cluster.launch(node) }
        for node in [1, 3] { try await cluster.waitUntilReady(node) }
        for line in [100, 101] + (110..<130) { try await allocate(line, to: "777B", at: 3, cluster) }
        // Node 2 will skip a version of this number, so only its history can show the fork.
        for name in ["BERTA", "BOB"] {
            try await cluster.call(.PATCH, 3, Self.path(101), body: #"{"cnam": "\#(name)"}"#).require(200)
        }
        try cluster.launch(2)
        try await cluster.wait("node 3 to be in quarantine") {
            try await cluster.call(.GET, 3, "/v1/cluster").json["quorum.standing"] == "quarantined"
        }
        try await cluster.waitUntilReady(2)
        try await cluster.wait("both forks") { try await cluster.call(.GET, 1, "/v1/cluster").json["forks"] == "2" }
        #expect(try await cluster.call(.GET, 1, Self.path(102)).json["ocn"] == "9104")
        #expect(try await cluster.call(.POST, 1, Self.path(100) + "/release", body: "{}").json["code"] == "forked")
        let advice = try await cluster.run(["doctor"], at: [1]).text
        #expect(advice.contains("2 records have forked") && !advice.contains("can't reach"), "\(advice)")

        for line in [100, 101] {
            try await cluster.wait("node 2's history to have only the current branch") {
                let history = try await cluster.call(.GET, 2, Self.path(line) + "/history").body
                return history.contains(#""9104""#) != history.contains(#""777B""#)
            }
        }

        // The values outlive the node that kept them.
        cluster.stop(3)
        try await MembershipTests.add(4, cluster, replacing: 3, at: [1])
        cluster.stop(2)
        let rows = try await cluster.run(["cluster", "fork", "list", "--format", "csv"], at: [4]).text
            .split(whereSeparator: \.isNewline)
        let ids = rows.filter { $0.contains("ocn: 9104") }.map { String($0.split(separator: ",")[1]) }
        try #require(ids.count == 2 && rows.count { $0.contains("ocn: 777B") } == 2, "\(rows)")
        let (status, text) = try await cluster.run(["cluster", "fork", "keep"] + ids, at: [4])
        #expect(status == 0, "\(text)")
        let discarded = text.split(whereSeparator: \.isNewline).filter { $0.contains("ocn: ") }
        #expect(discarded.map { $0.contains("key:") && $0.contains("ocn: 777B") } == [true, true], "\(text)")
        #expect(cluster.log(4).contains("discarded a value of a forked record"))
        try await cluster.start([2])
        for line in [100, 101] {
            #expect(try await cluster.call(.GET, 2, Self.path(line)).json["ocn"] == "9104")
            let history = try await cluster.run(["number", "history", "+12125560\(line)", "--verify"], at: [2])
            #expect(history.status == 0, "\(history.text)")
            try await cluster.call(.PATCH, 4, Self.path(line), body: #"{"cnam": "ANNA"}"#).require(200)
        }
        let verified = try await cluster.run(["cluster", "verify"], at: [1])
        #expect(verified.status == 0, "\(verified.text)")
    }

    @Test("Peers refuse a clone and report its address, and the real node keeps working", .timeLimit(.minutes(3)))
    func clone() async throws {
        let cluster = try TestCluster(spares: 1)
        defer { cluster.stopAllAndRemove() }
        let folder = "\(cluster.directory)/node-4"
        try FileManager.default.copyItem(atPath: "\(cluster.directory)/node-3", toPath: folder)
        var text = try String(contentsOfFile: folder + "/node.yaml", encoding: .utf8)
        let (real, own) = (cluster.place(3).split(separator: ":"), cluster.place(4).split(separator: ":"))
        for index in 1...2 { text.replace("port: \(real[index])", with: "port: \(own[index])") }
        try text.write(toFile: folder + "/node.yaml", atomically: true, encoding: .utf8)
        try await cluster.startAll()
        try await cluster.prepare()
        try cluster.launch(4)
        let address = "127.0.0.1:\(own[1])"
        for node in 1...2 {
            try await cluster.wait("node \(node) to report the clone") {
                cluster.log(node).contains("clone.address=\(address)")
            }
        }
        try await cluster.waitUntilCaughtUp([1, 2, 3])
        for line in 100..<124 { try await allocate(line, to: "9104", at: 3, cluster) }
        #expect(try await cluster.run(["doctor"], at: [1]).text.contains("a clone of node 3 has run at \(address)"))
        #expect(try await cluster.call(.GET, 2, "/metrics").body.contains("e164_cloned_peers 1\n"))
        #expect(cluster.log(4).contains("The sender is a clone"))
        #expect(try await cluster.call(.GET, 3, "/metrics").body.contains("e164_replica_cloned 0\n"))
        let advice = try await cluster.run(["doctor"], at: [4]).text
        #expect(advice.contains("is a clone") && !advice.contains("can't reach a majority"), "\(advice)")
    }
}

extension TestCluster.Answer {
    fileprivate func require(_ expected: Int, sourceLocation: SourceLocation = #_sourceLocation) throws {
        try #require(status == expected, "\(body)", sourceLocation: sourceLocation)
    }
}
