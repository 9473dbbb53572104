import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Testing
import Wire

@Suite("A node that is behind, or slow, says so")
struct OldCopyTests {
    private let number = "/v1/numbers/+12122200123"

    @Test("A key that was revoked while the node was away changes nothing, before or after the node has caught up")
    func revokedKey() async throws {
        let api = try await APIFixture()
        let root = api.core.administratorToken
        let key = try await api.must(
            .post,
            "/v1/api-keys",
            as: root,
            #"{"name": "Old", "role": "carrier", "ocn": "9104"}"#
        )
        let token = try #require(key["token"]?.string)
        try await api.must(.post, number + "/allocate", as: token)
        var limits = RegistryFixture.limits
        limits.gossipDelay = .milliseconds(5)
        let stale = await api.lagging(limits: limits)
        try await api.must(.delete, "/v1/api-keys/\(key["id"]?.string ?? "")", as: root)
        api.core.registers.setBehind(true)
        let refused = try await stale.ask(.post, number + "/suspend", as: token)
        #expect(refused.code == "not-ready" && refused.text.contains("still catching up"))
        api.core.registers.setBehind(false)
        #expect(try await api.ask(.post, number + "/suspend", as: token).status == 401)
    }

    @Test(
        "It marks lists as old, refuses the port queue, and denies the existence of nothing",
        arguments: [false, true]
    )
    func reads(isCutOff: Bool) async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        #expect(try await api.ask(.get, "/v1/numbers", as: token).headers[.current] == nil)
        #expect(try await api.ask(.get, "/v1/ocns/777Z").status == 404)
        if isCutOff { api.core.registers.setQuorumReachable(false) } else { api.core.registers.setBehind(true) }
        for path in ["/v1/numbers", "/v1/numbers/export", number + "?consistency=local"] {
            let reply = try await api.ask(.get, path, as: token)
            #expect(reply.status == 200 && reply.headers[.current] == "false", "\(path)")
        }
        let unknownKey = "e164_" + String(repeating: "a", count: 16) + token.dropFirst(21)
        #expect(try await api.ask(.get, "/v1/numbers", as: unknownKey).code == "not-ready")
        for path in ["/v1/port-queue?view=attention", "/v1/ocns/777Z", "/v1/numbers?customer=new"] {
            #expect(try await api.ask(.get, path, as: token).code == "not-ready", "\(path)")
        }
        let one = try await api.ask(.get, number, as: token)
        #expect(one.status == (isCutOff ? 503 : 200) && one.headers[.current] == nil)
    }

    @Test("A node with a slow disk is not ready, names the cause, and still commits changes")
    func slowDisk() async throws {
        let api = try await APIFixture()
        api.core.registers.standAlone()
        api.core.registers.setSyncTime(milliseconds: Int(RegistryFixture.limits.commandTimeout / .milliseconds(4)))
        let reply = try await api.ask(.get, "/readyz")
        #expect(reply.status == 503 && reply["detail"]?.text == "this node's disk is too slow")
        #expect(try await api.ask(.get, "/metrics").text.contains(#"e164_replica_slow{cause="disk"} 1"#))
        #expect(try await api.ask(.get, "/readyz?for=changes").status == 200)
        try await api.must(.post, number + "/allocate", as: api.core.verizonToken)
        #expect(try await api.ask(.get, number + "/route")["isCurrent"] == false)
    }
}
