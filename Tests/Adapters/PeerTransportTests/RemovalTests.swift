import NIOCore
import Paxos
import PeerTransport
import Replication
import Testing

@Suite(.serialized, .timeLimit(.minutes(1)))
struct RemovalTests {
    private static let one = NodeID(1)
    private static let two = NodeID(2)
    /// Epoch 2, which removed node 2.
    private static let membership = Membership(
        epoch: 2,
        members: [.init(node: one, store: StoreID(1 << 32))],
        previous: [.init(node: one, store: StoreID(1 << 32)), .init(node: two, store: StoreID(2 << 32))]
    )

    private static let key = RegisterKey("n12125550123")
    private static let messages: [PeerMessage] = [.history(key, []), .fetch(key), .mergePull(epoch: 2, after: 0)]

    private static func nodes(_ cluster: TestCluster) throws -> (member: TestNode, removed: TestNode) {
        var limits = PeerLimits.patient
        limits.removedBackOff = .milliseconds(10)
        let codec = PeerCodec(
            encode: { $0.compactMap { messages.firstIndex(of: $0).map(UInt8.init) } },
            decode: { $0.map { messages[Int($0)] } }
        )
        return (
            try TestNode(one, of: cluster, peers: [two], limits: limits, codec: codec),
            try TestNode(two, of: cluster, peers: [one], limits: limits, codec: codec)
        )
    }

    @Test("While it is drained, a removed voter is asked for its data but can't ask for any")
    func draining() async throws {
        let cluster = try TestCluster()
        let (member, removed) = try Self.nodes(cluster)
        try await running([member, removed]) {
            let address = try #require(member.status(of: Self.two)).address
            member.transport.update(Self.membership, peers: [Self.two: address])
            member.transport.send(Self.messages, to: Self.two)
            removed.transport.send(Self.messages.reversed(), to: Self.one)
            await removed.log.waitForMessages(1)
            await member.log.waitForMessages(1)
            #expect(removed.log.messages == [.mergePull(epoch: 2, after: 0)])
            #expect(member.log.messages == [.history(Self.key, [])])
        }
    }

    @Test("Both connections with a removed node end, it learns why, and repeated refusals are logged once")
    func refusal() async throws {
        let cluster = try TestCluster()
        let (member, removed) = try Self.nodes(cluster)
        try await running([member, removed]) {
            await member.log.wait(for: .linkUp(Self.two))
            await removed.log.wait(for: .linkUp(Self.one))
            member.transport.update(Self.membership, peers: [:])
            await member.log.wait(for: .sessionDown(Self.two))
            await removed.log.wait(for: .sessionDown(Self.one))
            await removed.log.waitForMessages(3)
            #expect(Set(removed.log.messages) == [.membership(Self.membership)])
            for node in [member, removed] {
                let lines = node.log.events.count { event in
                    if case .logged(_, _, let reason) = event { reason.contains("Node 2 was removed") } else { false }
                }
                #expect(lines == 1)
            }
        }
    }

    @Test("A removed node is refused even if it claims a later epoch, but a node of a later epoch is accepted")
    func laterEpoch() throws {
        let check = HelloCheck(
            clusterID: "north",
            node: Self.one,
            epoch: { 2 },
            isPeer: { _ in false },
            membershipWithout: { Self.membership.hasRemoved($0) ? Self.membership : nil }
        )
        func greet(_ node: NodeID) throws(PeerRefusal) {
            let hello = Hello(clusterID: "north", epoch: 3, node: node, store: StoreID(7), addressee: Self.one)
            try check.check(hello, certificate: PeerIdentity(clusterID: "north", node: node))
        }
        #expect(throws: PeerRefusal.removed(Self.two, from: Self.membership)) { try greet(Self.two) }
        try greet(NodeID(3))
    }
}
