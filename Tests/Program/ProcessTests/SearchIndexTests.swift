import Foundation
import ProcessTestSupport
import Replication
import TestTiers
import Testing

/// The word index of real nodes, which is written behind their logs.
@Suite(.serialized, .system)
struct SearchIndexTests {
    private static let names = ["ANNA SMITH", "ANDY NYLAND", "OMAR SMALL", "USA BANK"]
    private static let zipCodes = ["10025", "10128", "19104", "75204"]
    private static let searches = ["an", "smith", "sm om", "ny", "usa", "tx anna", "new york", "ny 10025"]

    /// Returns the words of each listed number, in the order of the list.
    private func list(_ cluster: TestCluster, _ node: Int, _ query: String) async throws -> [(String, [String])] {
        var found: [(String, [String])] = []
        var cursor = ""
        repeat {
            let page = try await cluster.call(.GET, node, "/v1/numbers?ocn=9104&\(query)\(cursor)")
            let object = try JSONSerialization.jsonObject(with: Data(page.body.utf8)) as? [String: Any]
            for item in try #require(object?["items"] as? [[String: Any]], "\(page.body)") {
                let text = ["cnam", "location"].compactMap { item[$0] as? String }.joined(separator: " ")
                let words = text.uppercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
                found.append((try #require(item["number"] as? String), words))
            }
            cursor = (object?["next"] as? String).map { "&cursor=" + $0 } ?? ""
        } while !cursor.isEmpty
        return found
    }

    private func compareWithScan(_ cluster: TestCluster, _ node: Int, searching text: String) async throws {
        let query = "limit=5&q=" + text.replacingOccurrences(of: " ", with: "+")
        let found = try await list(cluster, node, query).map(\.0)
        let expected = try await list(cluster, node, "limit=1000").filter { _, words in
            text.uppercased().split(separator: " ").allSatisfy { part in words.contains { $0.hasPrefix(part) } }
        }
        #expect(found.sorted() == expected.map(\.0), "\(text) at node \(node)")
    }

    @Test("Searches agree with a scan after random writes, erasures and kills", .timeLimit(.minutes(5)))
    func agreesWithScan() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        var random = SplitMix64(seed: 43)
        func pick(_ texts: [String]) -> String { texts[Int(random.next() % UInt64(texts.count))] }
        var (held, released): ([String], [String]) = ([], [])
        var node = 1
        for step in 0..<160 {
            let fields = #""cnam": "\#(pick(Self.names))", "location_zip": "\#(pick(Self.zipCodes))""#
            let answer: TestCluster.Answer
            switch held.count < 5 ? 0 : random.next() % 8 {
            case 0...3:
                held.append("/v1/numbers/+1212220\(1_000 + step)")
                answer = try await cluster.call(
                    .POST,
                    node,
                    held[held.count - 1] + "/allocate",
                    body: #"{"ocn": "9104", \#(fields)}"#
                )
            case 4 where !released.isEmpty:
                answer = try await cluster.call(.POST, node, released.removeLast() + "/erase", body: "{}")
            case 4, 5:
                released.append(held.remove(at: Int(random.next() % UInt64(held.count))))
                answer = try await cluster.call(.POST, node, released[released.count - 1] + "/release")
            default:
                answer = try await cluster.call(.PATCH, node, pick(held), body: "{\(fields)}")
            }
            try #require(answer.status / 100 == 2, "\(answer.body)")
            guard step % 32 == 31 else {
                try await compareWithScan(cluster, node, searching: pick(Self.searches))
                continue
            }
            // The last change is still only in this node's memory.
            let records = try await list(cluster, node, "limit=1000").map { [$0] + $1 }
            cluster.kill(node)
            try await cluster.start([node])
            for other in 1...3 {
                try await cluster.wait("node \(other) to have every change") {
                    try await list(cluster, other, "limit=1000").map { [$0] + $1 } == records
                }
                for text in Self.searches { try await compareWithScan(cluster, other, searching: text) }
            }
            node = node % 3 + 1
        }
    }
}
