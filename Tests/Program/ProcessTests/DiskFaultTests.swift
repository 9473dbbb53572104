import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Real nodes on disks that fail, fill up, lie, and lose what was not synced.
@Suite(.serialized, .system)
struct DiskFaultTests {
    private static func number(_ client: Int, _ index: Int) -> String { "+1212\(2_200_000 + client * 10_000 + index)" }

    private static func claim(_ number: String, at node: Int, _ cluster: TestCluster) async throws -> TestCluster.Answer
    {
        try await cluster.call(
            .POST,
            node,
            "/v1/numbers/\(number)/allocate",
            body: #"{"ocn": "9104"}"#,
            request: UUID().uuidString
        )
    }

    /// Claims one number after the other at one node, as long as `condition` holds.
    private static func write(
        at node: Int,
        _ cluster: TestCluster,
        _ log: ClientLog,
        while condition: () -> Bool
    ) async throws {
        var index = 0
        while condition(), !Task.isCancelled {
            let number = number(node, index)
            index += 1
            let answer = try? await claim(number, at: node, cluster)
            if answer?.status == 201 { log.acknowledge(number) }
        }
    }

    private static func started(count: Int = 3) async throws -> TestCluster {
        let cluster = try TestCluster(count: count, faults: TestCluster.faultLibrary)
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        return cluster
    }

    private static func isAssigned(_ number: String, at node: Int, _ cluster: TestCluster) async throws -> Bool {
        try await cluster.call(.GET, node, "/v1/numbers/\(number)").json["state"] == "assigned"
    }

    @Test("A node finds what it has just acknowledged, although its peers stored it first", .timeLimit(.minutes(3)))
    func slowDisk() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        try cluster.begin(.slow, at: 1, "50")
        for index in 0..<10 {
            let number = Self.number(1, index)
            try #require(try await Self.claim(number, at: 1, cluster).status == 201)
            let local = try await cluster.call(.GET, 1, "/v1/numbers/\(number)?consistency=local")
            #expect(local.json["state"] == "assigned", "\(local.body)")
        }
    }

    @Test(
        "A failed write or sync stops the node with a clear message; it sends nothing more, and the others continue",
        .timeLimit(.minutes(3)),
        arguments: [TestCluster.Fault.failSync, .failWrite]
    )
    func failure(fault: TestCluster.Fault) async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        let log = ClientLog()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for node in 1...3 {
                group.addTask { try await Self.write(at: node, cluster, log) { !log.isOver } }
            }
            try await cluster.wait("some writes") { log.numbers.count > 30 }
            try cluster.begin(fault, at: 3)
            #expect(try await cluster.waitForEnd(3) == 70)
            #expect(!cluster.isPending(fault, at: 3))
            let before = log.numbers.count
            try await cluster.wait("the others to go on") { log.numbers.count > before + 30 }
            log.end()
        }
        #expect(cluster.log(3).contains("writing the store failed"))
        #expect(cluster.log(3).contains("replace this node with a new one"))
        for number in log.numbers {
            #expect(try await Self.isAssigned(number, at: 1, cluster), "\(number)")
        }
        // A second sync would succeed, but the data would still be missing.
        try cluster.launch(3)
        #expect(try await cluster.waitForEnd(3) != 0)
        #expect(cluster.log(3).contains("a write to this store failed earlier"))
    }

    @Test("A full node says that its routes are old, and a route server follows another", .timeLimit(.minutes(3)))
    func oldRoutes() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        let (server, path) = (try await TestRouteServer(cluster), "/v1/numbers/\(Self.number(0, 0))/route")
        try server.start()
        try await cluster.wait("the route server") { await server.call("/v1/health").status == 200 }
        try await cluster.wait("its choice of a node") { server.log.contains("following") }
        let health = await server.call("/v1/health").body
        let full = try #require((1...3).first { health.contains(cluster.url($0)) })
        try cluster.begin(.room, at: full, "\(100 << 20)")
        try await cluster.wait("the warning") { cluster.log(full).contains("routes may be old") }
        #expect(try await Self.claim(Self.number(0, 0), at: full % 3 + 1, cluster).status == 201)
        try await cluster.wait("the new route") { await server.call(path).body.contains(#""ocn":"9104""#) }
        let old = try await cluster.call(.GET, full, path)
        #expect(old.status == 200 && old.body.contains(#""isCurrent":false"#))
        #expect(try await cluster.run(["doctor"], at: [full]).text.contains("its routes may be old"))
        cluster.end(.room, at: full)
        try await cluster.wait("the recovery") { cluster.log(full).contains("routes are current again") }
    }

    /// The last position of a node's feed, which rises with every acceptance.
    private static func position(of node: Int, _ cluster: TestCluster) async throws -> String {
        let lines = try await cluster.call(.GET, node, "/metrics").body.split(separator: "\n")
        return String(try #require(lines.first { $0.hasPrefix("e164_replica_settled_through_entries ") }))
    }

    @Test(
        "On a full disk a node stays up, serves reads, and refuses all writes; with space again, it catches up",
        .timeLimit(.minutes(3))
    )
    func full() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        #expect(try await Self.claim(Self.number(0, 0), at: 3, cluster).status == 201)
        try cluster.begin(.room, at: 3, "\(100 << 20)")
        try await cluster.wait("node 3 to notice") { cluster.log(3).contains("the disk is nearly full") }
        let refused = try await Self.claim(Self.number(0, 1), at: 3, cluster)
        #expect(refused.status == 503)
        #expect(refused.json["code"] == "disk-full", "\(refused.body)")
        #expect(try await cluster.call(.GET, 3, "/readyz").status == 503)
        #expect(try await cluster.call(.GET, 3, "/readyz?for=reads").status == 200)
        let read = try await cluster.call(.GET, 3, "/v1/numbers/\(Self.number(0, 0))")
        #expect(read.status == 200 && read.json["state"] == "assigned")
        let before = try await Self.position(of: 3, cluster)
        for index in 2..<60 {
            #expect(try await Self.claim(Self.number(0, index), at: 1, cluster).status == 201)
        }
        #expect(try await Self.position(of: 3, cluster) == before, "what node 3 votes for fills its disk")
        #expect(try await Self.isAssigned(Self.number(0, 59), at: 3, cluster))
        // The node stays up even with no space left.
        try cluster.begin(.room, at: 3, "0")
        for index in 60..<90 {
            #expect(try await Self.claim(Self.number(0, index), at: 2, cluster).status == 201)
        }
        #expect(try await Self.isAssigned(Self.number(0, 89), at: 3, cluster))
        // Startup needs some space, and the error says so.
        cluster.kill(3)
        try cluster.launch(3)
        #expect(try await cluster.waitForEnd(3) == 69)
        #expect(cluster.log(3).contains("No space left on device: 0 MB are free"))
        try cluster.begin(.room, at: 3, "\(150 << 20)")
        try cluster.launch(3)
        try await cluster.wait("node 3 to read again") {
            let ready = try? await cluster.call(.GET, 3, "/readyz?for=reads")
            return ready?.status == 200
        }
        #expect(try await cluster.call(.GET, 3, "/readyz").status == 503, "it must notice the full disk at startup")
        cluster.end(.room, at: 3)
        try await cluster.wait("node 3 to notice") { cluster.log(3).contains("the disk has enough free space again") }
        // The node first has to learn the outcome of what it accepted earlier.
        try await cluster.waitUntilReady(3)
        let resumed = try await Self.claim(Self.number(0, 90), at: 3, cluster)
        #expect(resumed.status == 201, "\(resumed.body)")
        try await cluster.wait("node 3 to have caught up") {
            let local = "/v1/numbers/\(Self.number(0, 89))?consistency=local"
            return try await cluster.call(.GET, 3, local).json["state"] == "assigned"
        }
        #expect(cluster.isRunning(3))
    }

    @Test(
        "With two of three disks full, every node refuses changes and says why, and reads still work",
        .timeLimit(.minutes(2))
    )
    func twoFull() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        for node in 2...3 { try cluster.begin(.room, at: node, "\(100 << 20)") }
        try await cluster.wait("node 1 to hear of it") {
            try await cluster.call(.GET, 1, "/readyz").status == 503
        }
        let refused = try await Self.claim(Self.number(0, 1), at: 1, cluster)
        #expect(refused.status == 503 && refused.json["code"] == "no-storage", "\(refused.body)")
        #expect(try await cluster.call(.GET, 1, "/readyz?for=reads").status == 200)
        #expect(try await cluster.call(.GET, 1, "/v1/numbers/\(Self.number(0, 1))").status == 200)
        let status = try await cluster.run(["cluster", "status"], at: [1])
        #expect(status.status == 69 && status.text.contains("reads only"), "\(status.text)")
        #expect(status.text.contains("changes need 2 nodes that can store them, but only 1 can"), "\(status.text)")
        for node in 2...3 { cluster.end(.room, at: node) }
        try await cluster.waitUntilReady(1)
        #expect(try await Self.claim(Self.number(0, 1), at: 1, cluster).status == 201)
    }

    @Test("When the power fails everywhere at once, nothing acknowledged is lost", .timeLimit(.minutes(5)))
    func powerFailure() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        let log = ClientLog()
        for round in 0..<3 {
            let before = log.numbers.count
            try await withThrowingTaskGroup(of: Void.self) { group in
                for client in 1...6 {
                    group.addTask {
                        try await Self.write(at: client % 3 + 1, cluster, log, round * 10 + client)
                    }
                }
                try await cluster.wait("some writes") { log.numbers.count > before + 60 }
                try cluster.cutPower([1, 2, 3])
                group.cancelAll()
            }
            try await cluster.startAll()
        }
        for (index, number) in log.numbers.enumerated() {
            #expect(try await Self.isAssigned(number, at: index % 3 + 1, cluster), "\(number) is lost")
        }
    }

    /// Claims its own set of numbers until the task is canceled.
    private static func write(at node: Int, _ cluster: TestCluster, _ log: ClientLog, _ client: Int) async throws {
        var index = 0
        while !Task.isCancelled {
            let number = number(client, index)
            index += 1
            if try await (claimOrNothing(number, at: node, cluster))?.status == 201 { log.acknowledge(number) }
        }
    }

    private static func claimOrNothing(
        _ number: String,
        at node: Int,
        _ cluster: TestCluster
    ) async throws -> TestCluster.Answer? {
        try? await claim(number, at: node, cluster)
    }

    @Test(
        "If a disk ignores syncs, its node detects the loss after a power failure and never votes again",
        .timeLimit(.minutes(3))
    )
    func lyingDisk() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        try cluster.begin(.lie, at: 3)
        for index in 0..<40 {
            #expect(try await Self.claim(Self.number(0, index), at: 3, cluster).status == 201)
        }
        // Its peers know how far it had gotten.
        let heard = ContinuousClock.now
        for node in 1...2 {
            try await cluster.wait("node \(node) to hear from node 3") {
                let passed = (ContinuousClock.now - heard) / .milliseconds(1)
                return try await AmnesiaTests.silence(of: 3, at: node, cluster) < passed
            }
        }
        try cluster.cutPower([3], losing: .everything)
        cluster.end(.lie, at: 3)
        try cluster.launch(3)
        try await cluster.wait("node 3 to find out") {
            let answer = try? await cluster.call(.GET, 3, "/v1/cluster")
            return answer?.json["quorum.standing"] == "quarantined"
        }
        for index in 0..<40 {
            #expect(try await Self.isAssigned(Self.number(0, index), at: 1, cluster))
        }
    }

    /// Shows that the previous test can detect a loss, using the same power failure with disks that ignore syncs.
    @Test("If all disks ignore syncs, a power failure does lose acknowledged writes", .timeLimit(.minutes(3)))
    func allDisksLie() async throws {
        let cluster = try await Self.started()
        defer { cluster.stopAllAndRemove() }
        for node in 1...3 { try cluster.begin(.lie, at: node) }
        for index in 0..<40 {
            #expect(try await Self.claim(Self.number(0, index), at: 1, cluster).status == 201)
        }
        try cluster.cutPower([1, 2, 3], losing: .everything)
        for node in 1...3 {
            cluster.end(.lie, at: node)
            try cluster.launch(node)
        }
        var lost = 0
        for index in 0..<40 {
            try await cluster.wait("an answer about \(index)") {
                let path = "/v1/numbers/\(Self.number(0, index))?consistency=local"
                guard let answer = try? await cluster.call(.GET, 1, path), answer.status == 200 else { return false }
                if answer.json["state"] != "assigned" { lost += 1 }
                return true
            }
        }
        #expect(lost > 0)
    }
}
