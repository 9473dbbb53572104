import Paxos
import PeerTransport
import Testing

@Suite struct PeerIdentityTests {
    @Test("An identity round-trips")
    func roundTrip() {
        let identity = PeerIdentity(clusterID: "north-1", node: NodeID(63))
        #expect(identity.uri == "e164://north-1/node/63")
        #expect(PeerIdentity(uri: identity.uri) == identity)
    }

    @Test(
        "Anything other than the exact format is not an identity",
        arguments: [
            "", "e164://", "e164://a/node/0", "e164://a/node/65535", "e164://a/node/01", "e164://a/node/+1",
            "e164://a/node/1/", "e164://a/node/1?x", "E164://a/node/1", "e164:/a/node/1", "e164://a/nodes/1",
            "e164:///node/1", "e164://a b/node/1", "e164://é/node/1", "https://a/node/1", "e164://a/node/ 1",
            "e164://\(String(repeating: "a", count: 65))/node/1",
        ]
    )
    func refuses(uri: String) {
        #expect(PeerIdentity(uri: uri) == nil)
    }
}
