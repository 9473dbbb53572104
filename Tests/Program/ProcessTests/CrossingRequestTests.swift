import ProcessTestSupport
import TestTiers
import Testing

/// Requests that reach different nodes at once, or right after each other.
@Suite(.serialized, .system)
struct CrossingRequestTests {
    private typealias Call =
        @Sendable (TestCluster.Method, _ node: Int, _ path: String, _ body: String?) async throws -> TestCluster.Answer

    @Test(
        "A node shows its own change, finds a new reference, and leaves no number with a removed customer",
        .timeLimit(.minutes(5))
    )
    func crossing() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare(areaCodes: ["212"], carriers: ["9104"])
        let key = try await cluster.call(.POST, 1, "/v1/api-keys", body: #"{"name": "Billing", "ocn": "9104"}"#)
        let token = try #require(key.json["token"], "\(key.body)")
        let call: Call = { try await cluster.call($0, $1, $2, body: $3, token: token) }
        for node in 2...3 {
            try await cluster.wait("the key") { try await call(.GET, node, "/v1/customers", nil).status == 200 }
        }
        for line in 10..<30 {
            let number = "/v1/numbers/+121273600\(line)"
            let added = try await call(
                .POST,
                1,
                "/v1/customers",
                #"{"name": "Acme", "reference": "\#(line)"}"#
            )
            let id = try #require(added.json["id"], "\(added.body)")
            let given = try await call(
                .POST,
                2,
                number + "/allocate",
                #"{"customer": "\#(line)"}"#
            )
            try #require(given.status == 201, "\(given.body)")
            #expect(try await call(.DELETE, 3, "/v1/customers/" + id, nil).status == 409)

            try await withThrowingDiscardingTaskGroup { group in
                for node in 1...3 { group.addTask { try await updateAndRead(number, at: node, call) } }
            }

            async let assigned = call(.PATCH, 1, number, #"{"customer": "\#(id)"}"#)
            async let removed = call(.DELETE, 2, "/v1/customers/" + id, nil)
            guard try await (assigned, removed).0.status == 200 else { continue }
            try await cluster.wait("the customer to exist") {
                try await call(.GET, 3, "/v1/customers/" + id, nil).status == 200
            }
        }
    }

    private func updateAndRead(_ number: String, at node: Int, _ call: Call) async throws {
        for round in 0..<15 {
            let written = try await call(
                .PATCH,
                node,
                number,
                #"{"customer": null, "notes": "\#(node) \#(round)"}"#
            )
            let read = try await call(.GET, node, number + "?consistency=local", nil)
            let versions = [written, read].compactMap { $0.json["version"].flatMap { Int($0) } }
            #expect(versions.count == 2 && versions[0] <= versions[1], "\(written.body)")
        }
    }
}
