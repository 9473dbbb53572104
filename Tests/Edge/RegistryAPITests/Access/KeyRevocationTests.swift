import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Revoking and rotating API keys")
struct KeyRevocationTests {
    typealias Key = (id: String, token: String)

    let api: APIFixture

    init() async throws {
        api = try await APIFixture()
    }

    private var root: String { api.core.administratorToken }
    private var verizon: String { api.core.verizonToken }

    private func path(_ key: Key) -> String { "/v1/api-keys/\(key.id)" }

    private func works(_ key: Key) async throws -> Bool {
        try await api.ask(.get, "/v1/session", as: key.token).status == 200
    }

    private func ids(_ list: JSONValue?) -> Set<String>? {
        list?.elements.map { Set($0.compactMap { $0["id"]?.string }) }
    }

    private func stored(_ id: String) throws -> APIKeyRecord {
        try #require(api.core.registry.records.tables.apiKey(id)).record
    }

    /// Whether a node that knows nothing of rotation accepts the key: no maker in its record is revoked.
    private func worksInEarlierRelease(_ key: Key) throws -> Bool {
        try ([key.id] + stored(key.id).makers).allSatisfy { try stored($0).revokedAt == nil }
    }

    /// Revokes a key and leaves all other records alone, as a node does that is old or crashes halfway.
    private func revokeAlone(_ key: Key, as token: String) async throws {
        api.core.registers.prepare(.unknown(isWritten: true))
        try #require(try await api.ask(.delete, path(key), as: token).status >= 500)
    }

    @Test(
        "A key is rotated any number of times, even if only the old key's record is written",
        arguments: [true, false]
    )
    func rotation(isWhole: Bool) async throws {
        let parent = try await api.makeKey(as: verizon)
        var old = try await api.makeKey(as: parent.token)
        for _ in 0..<2 * APIKeyRecord.maximumMakerCount {
            let new = try await api.makeKey(as: old.token)
            if isWhole {
                #expect(ids(try await api.ask(.delete, path(old), as: new.token)["keptKeys"]) == [new.id])
                #expect(try worksInEarlierRelease(new))
            } else {
                try await revokeAlone(old, as: new.token)
            }
            #expect(try await works(new))
            #expect(try await !works(old))
            old = new
        }
        #expect(ids(try await api.ask(.delete, path(parent), as: verizon)["revokedKeys"]) == [old.id])
        #expect(try await !works(old))
    }

    @Test("Only the successor and its own keys survive a rotation, and the old key names it")
    func survivors() async throws {
        let old = try await api.makeKey(as: verizon)
        let sibling = try await api.makeKey(as: old.token)
        let between = try await api.makeKey(as: old.token)
        let new = try await api.makeKey(as: between.token)
        let child = try await api.makeKey(as: new.token)
        let reply = try await api.ask(.delete, path(old), as: new.token)
        #expect(ids(reply["revokedKeys"]) == [sibling.id, between.id] && ids(reply["keptKeys"]) == [new.id, child.id])
        for key in [new, child] { #expect(try await works(key)) }
        for key in [sibling, between] { #expect(try await !works(key)) }

        #expect(try await api.ask(.get, path(old), as: verizon)["revokedBy"]?.string == new.id)
        let late = try await api.ask(.delete, path(old), as: verizon)
        #expect(late.code == "revoked" && late.text.contains(new.id))
        #expect(ids(try await api.ask(.delete, path(new), as: verizon)["revokedKeys"]) == [child.id])
    }

    @Test("A key gets away from its maker only by revoking it, and gains no time that way")
    func escape() async throws {
        let stolen = try await api.makeKey(as: verizon)
        let own = try await api.makeKey(as: stolen.token)
        #expect(try await api.ask(.delete, path(stolen), as: own.token, headers: [.ifMatch: "\"7\""]).status == 412)
        for token in [stolen.token, own.token] {
            #expect(try await api.ask(.post, path(stolen) + "/revoke-only", as: token).status == 422)
        }
        let stale = try await api.ask(.post, path(stolen) + "/revoke-only", as: verizon, headers: [.ifMatch: "\"7\""])
        #expect(stale.status == 412)
        #expect(try await api.ask(.post, path(stolen) + "/revoke-only", as: api.core.telnyxToken).status == 404)
        #expect(try stored(own.id).makers.first == stolen.id)

        let end = "2026-03-01T00:00:00.000Z"
        #expect(try await api.ask(.patch, path(stolen), as: verizon, #"{"expiresAt": "\#(end)"}"#).status == 200)
        #expect(try await api.ask(.get, path(own), as: verizon)["expiresAt"]?.string == end)
        #expect(try await api.ask(.delete, path(stolen), as: own.token).status == 200)
        #expect(try await works(own))
        api.core.clock.advance(days: 60)
        #expect(try await !works(own))
    }

    @Test("A key can't hold off its revocation by changing its own record again and again")
    func crowding() async throws {
        let stolen = try await api.makeKey(as: verizon)
        var code: String?
        for round in 0...RequestRing.maximumCount {
            code = try await api.ask(.patch, path(stolen), as: stolen.token, #"{"name": "\#(round)"}"#).code
        }
        #expect(code == "too-many-changes")
        #expect(try await api.ask(.delete, path(stolen), as: verizon).status == 200)
    }

    @Test("An administrator revokes a key and keeps the keys that it made", arguments: [true, false])
    func keeping(isOwnKey: Bool) async throws {
        let old = try await api.makeKey(#""role": "systemAdministrator","#, as: root)
        let carrier = try await api.makeKey(#""ocn": "9104","#, as: old.token)
        let billing = try await api.makeKey(as: carrier.token)
        let reply = try await api.ask(.post, path(old) + "/revoke-only", as: isOwnKey ? old.token : root)
        #expect(ids(reply["keptKeys"]) == [carrier.id, billing.id] && ids(reply["revokedKeys"]) == [], "\(reply.text)")
        #expect(try await !works(old))
        for key in [carrier, billing] {
            #expect(try await works(key))
            #expect(try worksInEarlierRelease(key))
        }
        #expect(ids(try await api.ask(.delete, path(carrier), as: root)["revokedKeys"]) == [billing.id])
    }

    @Test("A key that is to be kept is cut off neither by a failure halfway nor by a node that lags")
    func interruptedKeeping() async throws {
        let old = try await api.makeKey(as: verizon)
        let kept = [try await api.makeKey(as: old.token), try await api.makeKey(as: old.token)]
        let peer = await api.core.peer(NodeID(2))
        peer.registers.fallBehind()
        // The trial and the first key go through, and the second key does not.
        let second = try #require(RegisterKeys.key(apiKey: max(kept[0].id, kept[1].id)))
        api.core.registers.pause(second)
        async let first = api.ask(.post, path(old) + "/revoke-only", as: verizon, key: "keep")
        await api.core.registers.arrival(second)
        api.core.registers.prepare(.refused(.noQuorum))
        api.core.registers.resume(second)
        #expect(try await first.status >= 500)
        for key in kept + [old] { #expect(try await works(key)) }
        // The peer will hear of everything from here on, but not of the first key's change.
        peer.registers.fallBehind()
        for isReplay in [false, true] {
            let retry = try await api.ask(.post, path(old) + "/revoke-only", as: verizon, key: "keep")
            #expect(retry.status == 200 && (retry.headers[.replayed] != nil) == isReplay)
        }
        peer.registers.catchUp()
        for key in kept {
            #expect(try await works(key))
            #expect(try await peer.registry.sessions.authentication(by: key.token[...]).caller.actor == "key:" + key.id)
        }
        #expect(try await !works(old))
    }

    @Test("A dry run lists the same keys as the revocation, and changes nothing", arguments: [true, false])
    func dryRun(keeps: Bool) async throws {
        let old = try await api.makeKey(as: verizon)
        let child = try await api.makeKey(as: old.token)
        let grandchild = try await api.makeKey(as: child.token)
        for query in ["?dryRun=true", ""] {
            for key in [old, child, grandchild] { #expect(try await works(key)) }
            #expect(try stored(child.id).makers.first == old.id)
            let reply = try await api.ask(
                keeps ? .post : .delete,
                path(old) + (keeps ? "/revoke-only" : "") + query,
                as: verizon
            )
            #expect(ids(reply[keeps ? "keptKeys" : "revokedKeys"]) == [child.id, grandchild.id])
            #expect(ids(reply[keeps ? "revokedKeys" : "keptKeys"]) == [])
        }
    }

    @Test("A key whose maker an old node revoked is listed as revoked, and revoking again stores that")
    func revokedByOldNode() async throws {
        let parent = try await api.makeKey(as: verizon)
        let child = try await api.makeKey(as: parent.token)
        try await revokeAlone(parent, as: verizon)
        let listed = try await api.ask(.get, "/v1/api-keys", as: verizon)["items"]?.elements
        #expect(listed?.first { $0["id"]?.string == child.id }?["revokedAt"]?.string != nil)
        let shown = try await api.ask(.get, path(child), as: verizon)
        #expect(shown["revokedAt"]?.string != nil && shown["revokedBy"] == nil)
        #expect(try await api.ask(.post, path(parent) + "/revoke-only", as: verizon).code == "revoked")
        #expect(try await !works(child))

        #expect(ids(try await api.ask(.delete, path(parent), as: verizon)["revokedKeys"]) == [child.id])
        #expect(try stored(child.id).revokedAt != nil)
        #expect(try await api.ask(.delete, path(parent), as: verizon).code == "revoked")
    }

    @Test("Only the successor can finish a rotation that a crash interrupted")
    func interruptedRotation() async throws {
        let old = try await api.makeKey(as: verizon)
        let new = try await api.makeKey(as: old.token)
        try await revokeAlone(old, as: new.token)
        #expect(try await api.ask(.delete, path(old), as: verizon).code == "revoked")
        #expect(try await api.ask(.delete, path(old), as: new.token).status == 200)
        #expect(try worksInEarlierRelease(new))
    }
}
