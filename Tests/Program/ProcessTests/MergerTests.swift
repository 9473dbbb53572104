import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// A carrier merger on nodes that die. `scripts/test --release` raises the count with `E164_TEST_MERGER_NUMBERS`.
@Suite(.serialized, .system)
struct MergerTests {
    private let count = ProcessInfo.processInfo.environment["E164_TEST_MERGER_NUMBERS"].flatMap { Int($0) } ?? 20_000

    @Test("A merger whose node is killed midway ends with matching counts on all nodes", .timeLimit(.minutes(15)))
    func killedMidway() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        try await allocate(on: cluster)

        let scope = #"{"from": "9104", "to": "073H"}"#
        let started = try await cluster.call(.POST, 1, "/v1/mergers", body: scope, request: "merge", seconds: 120)
        try #require(started.status == 202 && started.json["planned.numbers"] == "\(count)", "\(started.body)")
        let path = "/v1/mergers/" + (started.json["id"] ?? "")
        func merger(_ node: Int) async throws -> [String: String] {
            let answer = try await cluster.call(.GET, node, path)
            try #require([200, 503].contains(answer.status), "\(answer.body)")
            return answer.json
        }

        try await cluster.wait("a quarter of the numbers", seconds: 240) {
            let progress = try await merger(2)
            try #require(progress["state"] != "completed", "the merger ended early: \(progress)")
            return progress["moved.numbers"].flatMap { Int($0) } ?? 0 >= count / 4
        }
        cluster.kill(1)
        try #require(try await merger(2)["state"] == "running", "the merger ended before its node was killed")
        // Another node takes over after half a minute without progress.
        try await cluster.wait("another node to end the merger", seconds: 300) {
            try await merger(3)["state"] == "completed"
        }
        try await cluster.start([1])

        for node in 1...cluster.count {
            let end = try await merger(node)
            #expect(end["node"] != "1" && end["moved.numbers"] == "\(count)" && end["remaining.numbers"] == "0")
            #expect(end["moved.blocks"] == "1" && end["moved.customers"] == "1", "\(end)")
            try await cluster.wait("node \(node) to catch up", seconds: 120) {
                try await numbers(of: "9104", at: node, on: cluster).isEmpty
            }
            let moved = try await numbers(of: "073H", at: node, on: cluster)
            #expect(moved.count == count, "at node \(node)")
            let movedOnce = moved.count { $0["version"] as? Int == 2 }
            #expect(movedOnce == count, "at node \(node)")
        }

        let retry = try await cluster.call(.POST, 2, "/v1/mergers", body: scope, request: "merge")
        #expect(retry.json["id"] == started.json["id"] && retry.json["state"] == "completed", "\(retry.body)")
        let again = try await cluster.call(.POST, 1, "/v1/mergers?dryRun=true", body: scope)
        #expect(again.json["planned.numbers"] == "0", "\(again.body)")
    }

    /// Gives carrier 9104 a block, a customer and `count` numbers.
    private func allocate(on cluster: TestCluster) async throws {
        let order = """
            {"operation": "allocate", "ocn": "9104", "range": {"first": "+12122200000", "count": \(count)},
             "fields": {"customer": "acme"}, "job": true}
            """
        @discardableResult
        func post(_ name: String, _ body: String, token: String? = nil) async throws -> [String: String] {
            let answer = try await cluster.call(.POST, 1, "/v1/" + name, body: body, request: name, token: token)
            try #require(answer.status < 300, "\(answer.body)")
            return answer.json
        }
        let key = try await post("api-keys", #"{"name": "Test", "role": "carrier", "ocn": "9104"}"#)["token"]
        try await post("blocks", #"{"block": "1212220", "ocn": "9104"}"#)
        try await post("customers", #"{"name": "Acme", "reference": "acme"}"#, token: key)
        try await post("orders", order)
        try await cluster.wait("the allocation", seconds: 240) {
            try await cluster.call(.GET, 1, "/v1/orders/orders?limit=1").json["state"] == "done"
        }
    }

    /// All of a carrier's numbers, as one node lists them.
    private func numbers(of ocn: String, at node: Int, on cluster: TestCluster) async throws -> [[String: Any]] {
        var items: [[String: Any]] = []
        var cursor = ""
        while true {
            let answer = try await cluster.call(.GET, node, "/v1/numbers?ocn=\(ocn)&limit=1000" + cursor)
            let page = try JSONSerialization.jsonObject(with: Data(answer.body.utf8)) as? [String: Any]
            items += try #require(page?["items"] as? [[String: Any]], "\(answer.body)")
            guard let next = page?["next"] as? String else { return items }
            cursor = "&cursor=" + next
        }
    }
}
