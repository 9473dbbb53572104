import Foundation
import Paxos
import ProcessTestSupport
import Replication
import Storage
import TestTiers
import Testing

/// Upgrades from a release to the program under test, and downgrades, as UPGRADES describes.
@Suite(.serialized, .system)
struct UpgradeTests {
    /// `scripts/lib/skips` recognizes this reason.
    private static var needsRelease: ConditionTrait {
        .enabled(if: ReleasedCluster.program != nil, "It needs a released program: run scripts/test-upgrade")
    }

    private static let number = "/v1/numbers/+12127361000"

    private static let waysForward = "run 0.6.0 on every node first, or stop all nodes and upgrade them together"

    @Test("A node that skips a release refuses its peers, says how to go on, and can go back", .timeLimit(.minutes(3)))
    func skippedRelease() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        let configuration = cluster.directory + "/node-1/node.yaml"
        let before = (try records(of: 1, cluster), FileManager.default.contents(atPath: configuration))
        try #require(!before.0.isEmpty)

        try cluster.launch(1)
        try await cluster.wait("node 1 to respond") { (try? await cluster.call(.GET, 1, "/healthz"))?.status == 200 }
        for (peer, program) in [(2, "5 0.5.0"), (3, nil)] {
            let answer = try greet(1, as: peer, announcing: program, cluster)
            #expect(answer.contains("too-old") && answer.contains(Self.waysForward), "\(answer)")
        }
        let readiness = try await cluster.call(.GET, 1, "/readyz")
        #expect(readiness.status == 503)
        #expect(
            readiness.json["detail"]
                == "nodes 2, 3 run a release before 0.6.0, which this node refuses: \(Self.waysForward)"
        )
        try await cluster.wait("node 1 to log the refusal") { cluster.log(1).contains(Self.waysForward) }
        let doctor = try await cluster.run(["doctor"], at: [1])
        #expect(doctor.status != 0 && doctor.text.contains(Self.waysForward), "\(doctor.text)")
        #expect(try await cluster.call(.POST, 1, Self.number + "/release", body: "{}").status == 503)
        #expect(cluster.stop(1) == 0)

        #expect(try records(of: 1, cluster) == before.0)
        #expect(FileManager.default.contents(atPath: configuration) == before.1)
        try downgrade(1, cluster)
        try await cluster.start([1, 2, 3], program: ReleasedCluster.program)
        try await expectReleasedData(cluster)
    }

    @Test("All nodes are upgraded together, although the cluster remembers an old release", .timeLimit(.minutes(3)))
    func allTogether() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        try await cluster.start([2, 3])
        #expect(try greet(2, as: 1, announcing: "6 0.6.0", cluster).hasPrefix("HTTP/1.1 200"))
        #expect(try greet(2, as: 1, announcing: "5 0.5.0", cluster).contains("too-old"))
        // Node 3 knows this only from the record that node 2 writes.
        try await cluster.wait("node 3 to learn node 1's release") {
            try await cluster.call(.GET, 3, "/v1/cluster").body.contains(#""version":"0.5.0""#)
        }
        #expect(try await cluster.call(.GET, 2, "/readyz").status == 200)
        #expect(try await status(cluster).contains("Warning: node 1 runs a release that is too old"))
        let doctor = try await cluster.run(["doctor"], at: [3]).text
        #expect(doctor.contains("node 1 runs an older release, so its peers refuse it"), "\(doctor)")

        for node in [2, 3] { cluster.stop(node) }
        try await cluster.startAll()
        try await expectReleasedData(cluster)
        #expect(try await cluster.call(.POST, 1, Self.number + "/release", body: "{}").status == 200)
        let text = try await status(cluster)
        #expect(text.contains("A downgrade is safe as far back as release ac874518."), "\(text)")
        #expect(!text.contains("too old") && !text.contains("0.5.0"), "\(text)")
    }

    @Test(
        "Nodes of a release are upgraded one by one, and rolled back, while a client writes",
        needsRelease,
        .timeLimit(.minutes(5))
    )
    func rollingUpgrade() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        try await cluster.start([1, 2, 3], program: ReleasedCluster.program)
        let writer = NumberWriter(cluster, nodes: [1, 2, 3])
        async let writing: Void = writer.run()
        for program in [nil, ReleasedCluster.program] {
            for node in 1...3 {
                try await writer.restart(node, program: program) {
                    cluster.stop($0)
                    if program != nil { #expect(throws: Never.self) { try downgrade(node, cluster) } }
                }
            }
        }
        writer.stop()
        await writing
        try await writer.check(at: [1, 2, 3])
        try await expectReleasedData(cluster)
    }

    @Test(
        "A node can go back to the previous release after the policy was changed",
        needsRelease,
        .timeLimit(.minutes(3))
    )
    func lateDowngrade() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        try cluster.launch(1, program: ReleasedCluster.program)
        try await cluster.start([2, 3])
        let preview = try await cluster.run(["cluster", "remove", "3", "--dry-run"], at: [1])
        #expect(preview.text.contains("Voters"), "\(preview.text)")
        #expect(try await cluster.call(.GET, 1, "/v1/cluster").json["epoch"] == "1")

        cluster.stop(1)
        try await cluster.start([1])
        let update = try await cluster.run(["policy", "update", "porting.pinDays=3"], at: [2])
        try #require(update.status == 0, "\(update.text)")
        cluster.stop(1)
        try downgrade(1, cluster)
        try await cluster.start([1], program: ReleasedCluster.program)
        try await cluster.wait("node 1 to serve the route") {
            try await cluster.call(.GET, 1, Self.number + "/route").json["ocn"] == "9104"
        }
        #expect(try await status(cluster).contains("A downgrade is safe as far back as release ac874518."))
    }

    @Test(
        "The previous release refuses a store until it is downgraded, and then finds everything",
        needsRelease,
        .timeLimit(.minutes(3))
    )
    func indexAfterDowngrade() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        func found(_ word: String) async throws -> Bool {
            try await cluster.call(.GET, 1, "/v1/numbers?ocn=9104&q=" + word).body.contains("+12127361000")
        }
        try await cluster.startAll()
        #expect(try await found("john"))
        try #require(try await cluster.call(.PATCH, 1, Self.number, body: #"{"cnam": "MARY ROE"}"#).status == 200)
        let running = try ProgramHelp.run(["node", "--downgrade", "\(cluster.directory)/node-1/node.yaml"])
        #expect(running.status == 1 && running.output.contains("has this store open"), "\(running.output)")
        // The change's rows are only in memory.
        cluster.kill(1)
        try cluster.launch(1, program: ReleasedCluster.program)
        try await cluster.wait("the release to refuse the store") { cluster.log(1).contains("the store has format 2") }
        cluster.kill(1)

        try downgrade(1, cluster)
        try await cluster.start([1], program: ReleasedCluster.program)
        #expect(try await [found("mary"), found("john")] == [true, false])
        try #require(try await cluster.call(.PATCH, 1, Self.number, body: #"{"cnam": "OMAR POE"}"#).status == 200)
        cluster.kill(1)
        try await cluster.start([1])
        #expect(try await [found("omar"), found("mary")] == [true, false])
    }

    /// The numbers that the release allocated still exist, with their history.
    private func expectReleasedData(_ cluster: TestCluster) async throws {
        for node in 1...3 {
            let number = try await cluster.call(.GET, node, Self.number)
            #expect(number.json["ocn"] == "9104" && number.json["cnam"] == "JOHN DOE", "\(number.body)")
            let history = try await cluster.call(.GET, node, Self.number + "/history?verify=true")
            #expect(history.status == 200 && !history.body.contains("\"verified\":false"), "\(history.body)")
        }
    }

    private func status(_ cluster: TestCluster) async throws -> String {
        try await cluster.run(["cluster", "status"], at: [2]).text
    }

    /// Returns the latest acceptance of every register in a stopped node's store.
    private func records(of node: Int, _ cluster: TestCluster) throws -> [RegisterKey: Version] {
        var versions: [RegisterKey: Version] = [:]
        try StoppedStore(at: "\(cluster.directory)/node-\(node)/data").forEachRegister { versions[$0] = $1 }
        return versions
    }

    /// Prepares a stopped node for the previous release.
    private func downgrade(_ node: Int, _ cluster: TestCluster) throws {
        let result = try ProgramHelp.run(["node", "--downgrade", "\(cluster.directory)/node-\(node)/node.yaml"])
        try #require(result.status == 0, "\(result.output)")
    }

    /// Sends a node the handshake of a stopped peer with another release, and returns the response. The first two
    /// releases announce no program.
    private func greet(_ node: Int, as peer: Int, announcing program: String?, _ cluster: TestCluster) throws -> String
    {
        let folder = cluster.directory + "/node-\(peer)"
        let identity = try #require(try Store.identity(at: folder + "/data"))
        var headers = [
            "protocol: 1", "cluster: \(identity.clusterID)", "epoch: 1", "node: \(peer)", "store: \(identity.store)",
            "to: \(node)",
        ]
        if let program { headers.append("program: \(program)") }
        let address = cluster.place(node).split(separator: ":").prefix(2).joined(separator: ":")
        let (curl, output) = (Process(), Pipe())
        curl.executableURL = URL(fileURLWithPath: "/usr/bin/curl")
        var arguments = ["--silent", "--include", "--noproxy", "*", "--max-time", "20", "--data", ""]
        arguments += ["--cacert", "\(folder)/ca.pem", "--cert", "\(folder)/node.pem", "--key", "\(folder)/node.key"]
        for header in headers { arguments += ["--header", "e164-\(header)"] }
        curl.arguments = arguments + ["https://\(address)/peer/v1/stream"]
        curl.standardOutput = output
        try curl.run()
        defer { curl.waitUntilExit() }
        return String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    }
}
