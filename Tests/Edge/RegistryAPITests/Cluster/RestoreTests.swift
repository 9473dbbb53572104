import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryHTTP
import RegistryTestSupport
import Replication
import Testing

@Suite("Telling a restore")
struct RestoreTests {
    private let api: APIFixture
    private let path = "/v1/numbers/+12127360001"

    private var token: String { api.core.verizonToken }

    init() async throws {
        let core = try await RegistryFixture()
        api = APIFixture(core, registry: core.registry, streams: StreamSettings(), cluster: "old")
        try await api.must(.post, path + "/allocate", as: token)
    }

    /// Another node with the same records.
    private func node(of cluster: String) async -> APIFixture {
        let registry = await api.core.peer(NodeID(cluster == "old" ? 2 : 3)).registry
        return APIFixture(api.core, registry: registry, streams: StreamSettings(), cluster: cluster)
    }

    @Test("Only a cursor from another cluster starts over, and is told why", arguments: ["old", "new"])
    func feed(cluster: String) async throws {
        let page = try await api.must(.get, "/v1/changes?kind=number", as: token)
        #expect(page["cluster"] == "old" && page["restored"] == false)
        let other = await node(of: cluster)
        for cursor in [page["next"], page["items"]?.elements?.first?["cursor"]] {
            let next = try await other.must(.get, "/v1/changes?after=\(cursor?.string ?? "")", as: token)
            #expect([next["restarted"], next["restored"]].allSatisfy { $0 == .bool(cluster == "new") }, "\(next.text)")
            let later = try await other.must(.get, "/v1/changes?after=\(next["next"]?.string ?? "")", as: token)
            #expect(later["restored"] == false && later["cluster"] == .string(cluster))
        }
    }

    @Test("A version from before a restore matches nothing, if the client says where it is from")
    func ifMatch() async throws {
        let read = try await api.must(.get, path, as: token)
        let headers: HTTPFields = [.ifMatch: read.headers[.eTag] ?? "", .cluster: read.headers[.cluster] ?? ""]
        let body = #"{"cnam": "DORA"}"#
        let restored = await node(of: "new")
        let refused = try await restored.ask(.patch, path, as: token, body, headers: headers)
        #expect(refused.status == 412 && refused.text.contains("before a restore"), "\(refused.text)")
        let invalid = try await restored.ask(.patch, path, as: token, #"{"routingNumber": {}}"#, headers: headers)
        #expect(invalid.status == 422, "\(invalid.text)")
        #expect(try await node(of: "old").ask(.patch, path, as: token, body, headers: headers).status == 200)
        for malformed: HTTPFields in [[.ifMatch: "1", .cluster: "new"], [.cluster: "two words"]] {
            #expect(try await api.ask(.patch, path, as: token, body, headers: malformed).code == "malformed-header")
        }
    }

    @Test("Only the events after a restore get other IDs")
    func eventIDs() async throws {
        let now = api.core.clock.now
        let (key, content) = try #require(Restore(cluster: "new", backupTime: now).register)
        _ = await api.core.registers.propose(key, Change(remembered: nil) { _ in content }, timeout: .seconds(1))
        let restores = await api.core.peer(NodeID(2)).registry.records.restores
        #expect(restores.distinguishing("cause", at: now) == "cause")
        #expect(restores.distinguishing("cause", at: now.adding(milliseconds: 1)) != "cause")
    }

    @Test("A cursor forgets former members before it gets too long to be read")
    func formerMembers() async throws {
        let own = try #require(try await api.must(.get, "/v1/changes", as: token)["next"]?.string)
        let former = (10..<50).map { "00000000000001\($0)-7" }.joined(separator: ".")
        #expect(try await api.must(.get, "/v1/changes?after=\(own).\(former)", as: token)["next"]?.string == own)
    }
}
