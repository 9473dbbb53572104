import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// A cluster is backed up while clients write, and is then destroyed and restored.
@Suite(.serialized, .system)
struct BackupTests {
    private static func number(_ client: Int, _ index: Int) -> String { "+1212\(2_200_000 + client * 10_000 + index)" }

    private static func claim(_ number: String, at node: Int, _ cluster: TestCluster) async throws -> TestCluster.Answer
    {
        try await cluster.call(
            .POST,
            node,
            "/v1/numbers/\(number)/allocate",
            body: #"{"ocn": "9104", "cnam": "BERTA"}"#,
            request: UUID().uuidString
        )
    }

    /// Makes a backup and returns its file.
    private static func backUp(_ cluster: TestCluster, at node: Int) async throws -> String {
        let (status, text) = try await cluster.run(["cluster", "backup", "--format", "csv"], at: [node])
        try #require(status == 0, "\(text)")
        let row = try #require(text.split(whereSeparator: \.isNewline).first { $0.hasPrefix("\(node),done,") })
        let fields = row.split(separator: ",").map(String.init)
        let attributes = try FileManager.default.attributesOfItem(atPath: fields[2])
        #expect(attributes[.size] as? Int == Int(fields[6]), "\(row)")
        return fields[2]
    }

    @Test(
        "A restored cluster has everything acknowledged before the backup, with its history, and keeps working",
        .timeLimit(.minutes(5))
    )
    func backUpAndRestore() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let changed = Self.number(0, 0)
        for index in 0..<40 {
            #expect(try await Self.claim(Self.number(0, index), at: index % 3 + 1, cluster).status == 201)
        }
        for name in ["ANTON", "CAESAR", "DORA"] {
            let body = #"{"cnam": "\#(name)"}"#
            let answer = try await cluster.call(.PATCH, 2, "/v1/numbers/\(changed)", body: body, request: name)
            #expect(answer.status == 200, "\(answer.body)")
        }
        // The node that writes the backup has missed some changes, and writes continue on all nodes.
        cluster.kill(3)
        for index in 40..<60 {
            #expect(try await Self.claim(Self.number(0, index), at: index % 2 + 1, cluster).status == 201)
        }
        let body = #"{"cnam": "EMIL"}"#
        #expect(try await cluster.call(.PATCH, 1, "/v1/numbers/\(changed)", body: body, request: "e").status == 200)
        try cluster.launch(3)
        try await cluster.waitUntilReady(3)
        let log = ClientLog()
        let (file, before) = try await withThrowingTaskGroup(of: Void.self) { group in
            for client in 1...4 {
                group.addTask {
                    var index = 0
                    while !log.isOver, !Task.isCancelled {
                        let number = Self.number(client, index)
                        index += 1
                        if try await Self.claim(number, at: client % 3 + 1, cluster).status == 201 {
                            log.acknowledge(number)
                        }
                    }
                }
            }
            try await cluster.wait("some writes") { log.numbers.count > 30 }
            let before = log.numbers
            let file = try await Self.backUp(cluster, at: 3)
            log.end()
            try await group.waitForAll()
            return (file, before)
        }
        let attributes = try FileManager.default.attributesOfItem(atPath: file)
        #expect(attributes[.posixPermissions] as? Int == 0o600)

        // Everything is lost but the backup.
        let kept = "\(FileManager.default.temporaryDirectory.path)/\(UUID().uuidString).e164"
        try FileManager.default.moveItem(atPath: file, toPath: kept)
        defer { try? FileManager.default.removeItem(atPath: kept) }
        let (checked, words) = try ProgramHelp.run(["cluster", "restore", kept, "--check"])
        #expect(checked == 0 && words.contains("The backup is intact"), "\(words)")
        for node in 1...3 { cluster.kill(node) }
        let again = try TestCluster(restoring: kept, inPlaceOf: cluster)
        defer { again.stopAllAndRemove() }
        try await again.startAll()

        for (index, number) in ((0..<60).map { Self.number(0, $0) } + before).enumerated() {
            let node = index % 3 + 1
            let answer = try await again.call(.GET, node, "/v1/numbers/\(number)", token: cluster.firstKey)
            #expect(answer.json["state"] == "assigned" && answer.json["ocn"] == "9104", "\(number): \(answer.body)")
        }
        let restored = try await again.call(.GET, 2, "/v1/numbers/\(changed)/history?verify=true")
        #expect(restored.json["verified"] != "false", "\(restored.body)")
        for name in ["ANTON", "CAESAR", "DORA", "EMIL"] { #expect(restored.body.contains(name), "\(restored.body)") }
        // The cluster works: new numbers can be allocated, old ones are taken, and both old and new keys are valid.
        #expect(try await Self.claim(Self.number(0, 0), at: 1, again).status == 409)
        #expect(try await Self.claim(Self.number(9, 0), at: 3, again).status == 201)
        let (verified, report) = try await again.run(["cluster", "verify"], at: [2])
        #expect(verified == 0 && report.contains("0 differed"), "\(report)")

        // The new nodes do not accept a node of the old cluster at its old address.
        again.kill(1)
        try cluster.launch(1)
        try await cluster.wait("the old node to be refused") {
            let ready = try? await cluster.call(.GET, 1, "/readyz")
            return ready?.status == 503 && cluster.log(1).contains("certificate")
        }
        #expect(try await Self.claim(Self.number(9, 1), at: 1, cluster).status == 503)
        #expect(try await Self.claim(Self.number(9, 1), at: 2, again).status == 201)
    }

    @Test("A truncated or modified backup is refused, and nothing is restored", .timeLimit(.minutes(2)))
    func damaged() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        for index in 0..<20 { #expect(try await Self.claim(Self.number(0, index), at: 1, cluster).status == 201) }
        let file = try await Self.backUp(cluster, at: 1)
        let content = [UInt8](try #require(FileManager.default.contents(atPath: file)))
        let copy = file + ".damaged"
        var damages: [(String, [UInt8])] = [
            ("truncated", Array(content.dropLast(1))), ("truncated", Array(content.prefix(content.count / 2))),
            ("extra data after", content + [0]), ("not an e164 backup", Array("nonsense".utf8)),
            ("a later version", Array("e164.space backup 2\n".utf8) + content.dropFirst(20)),
        ]
        for place in stride(from: 25, to: content.count, by: content.count / 40) {
            var flipped = content
            flipped[place] ^= 1
            damages.append(("the backup is damaged", flipped))
        }
        for (words, bytes) in damages {
            try Data(bytes).write(to: URL(fileURLWithPath: copy))
            let target = "\(cluster.directory)/again"
            let (status, output) = try ProgramHelp.run([
                "cluster", "restore", copy, target, "--plain-http", "--node", "127.0.0.1:7000:8000",
            ])
            #expect(status == 1 && output.contains(words), "\(words): \(output)")
            #expect(!FileManager.default.fileExists(atPath: target))
        }
        // A restore into a nonempty directory is refused.
        let (status, output) = try ProgramHelp.run([
            "cluster", "restore", file, cluster.directory, "--plain-http", "--node", "127.0.0.1:7000:8000",
        ])
        #expect(status == 1 && output.contains("is not empty"), "\(output)")
        #expect(FileManager.default.fileExists(atPath: "\(cluster.directory)/node-1/node.yaml"))
    }

    @Test("A backup requires a system administrator and a majority", .timeLimit(.minutes(2)))
    func refused() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let made = try await cluster.call(
            .POST,
            1,
            "/v1/api-keys",
            body: #"{"name": "carrier", "role": "carrier", "ocn": "9104"}"#
        )
        let carrier = try #require(made.json["token"], "\(made.body)")
        #expect(try await cluster.call(.POST, 1, "/v1/cluster/backup", token: carrier).status == 403)
        #expect(try await cluster.call(.GET, 1, "/v1/cluster/backup", token: carrier).status == 403)
        #expect(try await cluster.call(.POST, 1, "/v1/cluster/backup", token: "nonsense").status == 401)
        #expect(try await cluster.call(.GET, 1, "/v1/cluster/backup").json["state"] == "none")
        cluster.kill(2)
        cluster.kill(3)
        let (status, text) = try await cluster.run(["cluster", "backup"], at: [1])
        #expect(status == 1 && text.contains("majority"), "\(text)")
        let left = (try? FileManager.default.contentsOfDirectory(atPath: "\(cluster.directory)/node-1/backups")) ?? []
        #expect(left.isEmpty)
    }
}
