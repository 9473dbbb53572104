import TestTiers
import Testing

/// Requests that reach different nodes at once, or right after each other.
@Suite(.serialized, .system)
struct CrossingRequestTests {
    @Test(
        "A node shows its own change, finds a new reference, and leaves no number with a removed customer",
        .timeLimit(.minutes(5))
    )
    func crossing() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare(areaCodes: ["212"], carriers: ["9104"])
        for line in 10..<30 {
            let number = "/v1/numbers/+121273600\(line)"
            let added = try await cluster.call(
                .POST,
                1,
                "/v1/customers",
                body: #"{"ocn": "9104", "name": "Acme", "reference": "\#(line)"}"#
            )
            let id = try #require(added.json["id"])
            let given = try await cluster.call(
                .POST,
                2,
                number + "/allocate",
                body: #"{"ocn": "9104", "customer": "\#(line)"}"#
            )
            try #require(given.status == 201, "\(given.body)")
            #expect(try await cluster.call(.DELETE, 3, "/v1/customers/" + id).status == 409)

            try await withThrowingDiscardingTaskGroup { group in
                for node in 1...3 { group.addTask { try await updateAndRead(number, at: node, cluster) } }
            }

            async let assigned = cluster.call(.PATCH, 1, number, body: #"{"customer": "\#(id)"}"#)
            async let removed = cluster.call(.DELETE, 2, "/v1/customers/" + id)
            guard try await (assigned, removed).0.status == 200 else { continue }
            try await cluster.wait("the customer to exist") {
                try await cluster.call(.GET, 3, "/v1/customers/" + id).status == 200
            }
        }
    }

    private func updateAndRead(_ number: String, at node: Int, _ cluster: TestCluster) async throws {
        for round in 0..<15 {
            let written = try await cluster.call(
                .PATCH,
                node,
                number,
                body: #"{"customer": null, "notes": "\#(node) \#(round)"}"#
            )
            let read = try await cluster.call(.GET, node, number + "?consistency=local")
            let versions = [written, read].compactMap { $0.json["version"].flatMap { Int($0) } }
            #expect(versions.count == 2 && versions[0] <= versions[1], "\(written.body)")
        }
    }
}
