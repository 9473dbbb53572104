import Foundation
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

    @Test(
        "A release's stores open, and its handshake is refused once they use a newer feature",
        .timeLimit(.minutes(3))
    )
    func releasedStores() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await expectReleasedData(cluster)
        try await expectStatus("A downgrade is safe as far back as release 1a2d542.", cluster)
        cluster.stop(1)
        #expect(try handshakeOfSecondRelease(cluster).hasPrefix("HTTP/1.1 200"))

        // An erasure is the hardest feature to find, because it leaves the index once it has been carried out.
        try await cluster.start([1])
        try #require(try await cluster.call(.POST, 2, Self.number + "/release", body: "{}").status == 200)
        try await runWhenUpgraded(["erase", "number", "+12127361000", "--yes"], cluster)
        try await cluster.wait("node 2 to purge its files") { cluster.log(2).contains("erased data was purged") }
        try await expectStatus("as far back as release 8af6fd6b. Earlier releases can't read erasure.", cluster)
        cluster.stop(1)
        #expect(try handshakeOfSecondRelease(cluster).contains("too-old"))
        #expect(cluster.log(2).contains("Upgrade node 1"))
        try await expectStatus("Warning: node 1 runs a release that can't read the cluster's data", cluster)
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
            for node in 1...3 { try await writer.restart(node, program: program) { cluster.stop($0) } }
        }
        writer.stop()
        await writing
        try await writer.check(at: [1, 2, 3])
        try await expectReleasedData(cluster)
    }

    @Test(
        "After a new feature was used, a downgraded node serves routes only if it can read the data",
        needsRelease,
        .timeLimit(.minutes(3))
    )
    func lateDowngrade() async throws {
        let cluster = try TestCluster(ReleasedCluster())
        defer { cluster.stopAllAndRemove() }
        try cluster.launch(1, program: ReleasedCluster.program)
        try await cluster.start([2, 3])
        // Only releases of the third level and later report a policy.
        let knowsPolicy = try await cluster.call(.GET, 1, "/v1/cluster").json["policyVersion"] != nil
        let preview = try await cluster.run(["cluster", "remove", "3", "--dry-run"], at: [1])
        #expect(preview.text.contains("runs an older release") || preview.text.contains("Voters"), "\(preview.text)")
        #expect(try await cluster.call(.GET, 1, "/v1/cluster").json["epoch"] == "1")
        let setPolicy = ["policy", "update", "porting.pinDays=3"]
        for node in knowsPolicy ? [] : [1, 2] {
            let early = try await cluster.run(setPolicy, at: [node])
            #expect(early.status == 1 && early.text.contains("runs an older release"), "\(early.text)")
        }

        cluster.stop(1)
        try await cluster.start([1])
        try await runWhenUpgraded(setPolicy, cluster)
        for node in 1...3 {
            try await cluster.wait("node \(node) to have the policy") {
                try await cluster.call(.GET, node, "/v1/cluster").body.contains("the policy")
            }
        }
        cluster.stop(1)
        try cluster.launch(1, program: ReleasedCluster.program)
        if knowsPolicy {
            try await cluster.waitUntilCaughtUp()
            try await cluster.wait("node 1 to serve the route") {
                try await cluster.call(.GET, 1, Self.number + "/route").json["ocn"] == "9104"
            }
            return
        }
        for node in [2, 3] {
            try await cluster.wait("node \(node) to refuse node 1") { cluster.log(node).contains("too-old") }
        }
        try await cluster.wait("node 1 to respond") { (try? await cluster.call(.GET, 1, "/healthz"))?.status == 200 }
        try await expectStatus("Warning: node 1 runs a release that can't read the cluster's data", cluster)
        for path in ["/readyz", Self.number + "/route"] { #expect(try await cluster.call(.GET, 1, path).status == 503) }
        cluster.stop(1)
        try await cluster.start([1])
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

    private func expectStatus(_ sentence: String, _ cluster: TestCluster) async throws {
        let text = try await cluster.run(["cluster", "status"], at: [2]).text
        #expect(text.contains(sentence), "\(text)")
    }

    /// Runs a command at node 2, as soon as that node knows that every member has been upgraded.
    private func runWhenUpgraded(_ command: [String], _ cluster: TestCluster) async throws {
        var result: (status: Int32, text: String) = (0, "")
        try await cluster.wait("node 2 to see the upgrade") {
            result = try await cluster.run(command, at: [2])
            return !result.text.contains("runs an older release")
        }
        try #require(result.status == 0, "\(result.text)")
    }

    /// Greets node 2 as node 1 would if it ran a release that announces no program, and returns the response.
    private func handshakeOfSecondRelease(_ cluster: TestCluster) throws -> String {
        let folder = cluster.directory + "/node-1"
        let identity = try #require(try Store.identity(at: folder + "/data"))
        let headers = [
            "protocol: 1", "cluster: \(identity.clusterID)", "epoch: 1", "node: 1", "store: \(identity.store)", "to: 2",
        ]
        let address = cluster.place(2).split(separator: ":").prefix(2).joined(separator: ":")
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
