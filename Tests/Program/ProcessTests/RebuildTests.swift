import ProcessTestSupport
import Storage
import TestTiers
import Testing

/// A real node that rebuilds its index. A nearly full disk keeps that from ending.
@Suite(.serialized, .system)
struct RebuildTests {
    private static let number = "/v1/numbers/+12125550142"

    @Test("It routes calls, refuses the rest at once, and can be stopped", .timeLimit(.minutes(3)))
    func stalled() async throws {
        let cluster = try TestCluster(count: 1, faults: TestCluster.faultLibrary)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        let fields = #"{"ocn": "9104", "cnam": "BERTA"}"#
        try #require(try await cluster.call(.POST, 1, Self.number + "/allocate", body: fields).status == 201)
        cluster.stop(1)
        let path = cluster.disk(of: 1)
        let identity = try #require(try Store.identity(at: path))
        let rules = IndexRules(version: "other") { _, _, _ in }
        try Store.open(at: path, expecting: (identity.clusterID, identity.node), indexRules: rules).close()

        try cluster.begin(.room, at: 1, "\(100 << 20)")
        try cluster.launch(1)
        try await cluster.wait("the rebuild") { cluster.log(1).contains("rebuilding the index") }
        try await cluster.wait("the route") {
            (try? await cluster.call(.GET, 1, Self.number + "/route"))?.json["ocn"] == "9104"
        }
        for path in ["/v1/numbers?ocn=9104&q=berta", "/v1/certificates/revoked.crl", "/", "/login", "/readyz"] {
            let answer = try await cluster.call(.GET, 1, path, seconds: 20)
            #expect(answer.status == 503 && answer.body.contains("rebuilding its index"), "\(path): \(answer.body)")
        }
        #expect(cluster.stop(1) == 0)

        cluster.end(.room, at: 1)
        try await cluster.start([1])
        #expect(try await cluster.call(.GET, 1, "/v1/numbers?ocn=9104&q=berta").body.contains("BERTA"))
    }
}
