import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Real nodes with clocks that are wrong, jump, or pass their certificates' expiration.
@Suite(.serialized, .system)
struct ClockFaultTests {
    private static func number(_ index: Int) -> String { "+1212\(2_300_000 + index)" }

    private static func claim(
        _ number: String,
        for ocn: String,
        at node: Int,
        _ cluster: TestCluster
    ) async throws -> TestCluster.Answer {
        let body = #"{"ocn": "\#(ocn)"}"#
        let path = "/v1/numbers/\(number)/allocate"
        return try await cluster.call(.POST, node, path, body: body, request: UUID().uuidString)
    }

    @Test(
        "Each number has one holder, even when clocks jump and are wrong by months",
        .timeLimit(.minutes(3))
    )
    func skew() async throws {
        let cluster = try TestCluster(faults: TestCluster.faultLibrary)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let month = 30 * 86_400
        try cluster.begin(.clock, at: 2, "\(3 * month)")
        try cluster.begin(.clock, at: 3, "-240")
        let carriers = Array(ContestTests.carriers.prefix(3))
        let log = ClientLog()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (client, ocn) in carriers.enumerated() {
                group.addTask {
                    for index in 0..<80 {
                        if client == 0, index % 20 == 10 {
                            // Move the clocks backward and forward during the run.
                            try cluster.begin(.clock, at: 1, index % 40 == 10 ? "\(month)" : "-200")
                        }
                        let answer = try await Self.claim(Self.number(index), for: ocn, at: client + 1, cluster)
                        if answer.status == 201 {
                            log.acknowledge(Self.number(index), to: ocn)
                        } else {
                            #expect(answer.status == 409, "\(answer.body)")
                        }
                    }
                }
            }
            try await group.waitForAll()
        }
        for index in 0..<80 {
            let holders = log.holders(of: Self.number(index))
            #expect(holders.count == 1, "\(Self.number(index)) was given to \(holders)")
            for node in 1...3 {
                let shown = try await cluster.call(.GET, node, "/v1/numbers/\(Self.number(index))")
                #expect(shown.json["ocn"] == holders.first, "\(Self.number(index)) at node \(node)")
            }
        }
        #expect((1...3).allSatisfy { cluster.isRunning($0) })
    }

    @Test(
        "A node four days ahead is reported and completes nothing early; due dates follow a majority of clocks",
        .timeLimit(.minutes(3))
    )
    func fourDaysAhead() async throws {
        let cluster = try TestCluster(faults: TestCluster.faultLibrary)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let (moving, reserved) = (Self.number(0), Self.number(1))
        #expect(try await Self.claim(moving, for: "9104", at: 1, cluster).status == 201)
        // The second PIN within a day makes a port wait for a day.
        _ = try await cluster.call(.POST, 1, "/v1/numbers/\(moving)/pin")
        let pin = try await cluster.call(.POST, 1, "/v1/numbers/\(moving)/pin").json["pin"]
        let request = #"{"pin": "\#(try #require(pin))", "ocn": "073H"}"#
        let port = try await cluster.call(.POST, 1, "/v1/numbers/\(moving)/port", body: request)
        #expect(port.json["state"] == "pending", "\(port.body)")
        let reservation = #"{"ocn": "9104", "days": 2}"#
        let held = try await cluster.call(.POST, 1, "/v1/numbers/\(reserved)/reserve", body: reservation)
        #expect(held.status == 201, "\(held.body)")

        try cluster.begin(.clock, at: 3, "\(4 * 86_400)")
        try await cluster.wait("node 3 to be named") {
            cluster.log(3).contains("this node's clock is off")
                && cluster.log(1).contains("another node's clock is off")
        }
        // Any request for a number completes its due port.
        #expect(try await cluster.call(.GET, 3, "/v1/numbers/\(moving)").json["ocn"] == "9104")
        #expect(try await Self.claim(reserved, for: "073H", at: 3, cluster).json["code"] == "reserved")
        let status = try await cluster.run(["cluster", "status"], at: [1])
        #expect(status.text.contains("node 3's clock is 4 days ahead"), "\(status.text)")
        #expect(try await cluster.call(.GET, 1, "/metrics").body.contains(#"e164_clock_offset_seconds{node="3"} 345"#))

        for node in 1...2 { try cluster.begin(.clock, at: node, "\(4 * 86_400)") }
        try await cluster.wait("the port to be completed") {
            try await cluster.call(.GET, 1, "/v1/numbers/\(moving)?consistency=local").json["ocn"] == "073H"
        }
        try await cluster.wait("node 3 to be right again") {
            cluster.log(3).contains("this node's clock is correct again")
        }
        #expect(try await Self.claim(reserved, for: "073H", at: 3, cluster).status == 201)
    }

    @Test(
        "Certificates that expire while nodes run keep existing connections; new ones fail with a clear message",
        .timeLimit(.minutes(3))
    )
    func expiry() async throws {
        let cluster = try TestCluster(faults: TestCluster.faultLibrary)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        // Node 3's clock is three years ahead, and certificates are valid for two.
        try cluster.begin(.clock, at: 3, "\(3 * 365 * 86_400)")
        #expect(try await Self.claim(Self.number(0), for: "9104", at: 3, cluster).status == 201)
        cluster.kill(1)
        try cluster.launch(1)
        try await cluster.waitUntilReady(1)
        try await cluster.wait("node 3 to refuse node 1") {
            cluster.log(3).contains("has expired") || cluster.log(1).contains("has expired")
        }
        // Node 1 and node 2 decide, and so do node 2 and node 3.
        #expect(try await Self.claim(Self.number(1), for: "9104", at: 1, cluster).status == 201)
        #expect(try await Self.claim(Self.number(2), for: "9104", at: 3, cluster).status == 201)
        // Once the certificates are valid again, the nodes reconnect without a restart.
        cluster.end(.clock, at: 3)
        cluster.kill(2)
        try await cluster.wait("nodes 1 and 3 to decide without node 2") {
            try await Self.claim(Self.number(3), for: "9104", at: 1, cluster).status != 503
        }
        #expect(try await cluster.call(.GET, 3, "/v1/numbers/\(Self.number(3))").json["state"] == "assigned")
    }
}
