import Paxos
import Replication
import Testing

/// Rules 14 to 16: a store that has lost data never votes.
@Suite("A node's standing")
struct StandingTests {
    private static let others = [NodeID(2), NodeID(3), NodeID(4), NodeID(5)]

    private func isQuarantined(_ node: TestReplica) -> Bool { node.status.standing == .quarantined }

    @Test("A starting node votes once it forms a quorum with the peers that answered this run")
    func waits() {
        var node = TestReplica(voters: 5, hears: [])
        node.heartbeat(from: NodeID(2), settledThrough: 0)
        #expect(node.status.standing == .waiting)
        // A second heartbeat from the same peer does not count again.
        node.heartbeat(from: NodeID(2), settledThrough: 0)
        #expect(node.status.standing == .waiting)
        node.heartbeat(from: NodeID(3), settledThrough: 0)
        #expect(node.status.standing == .voting)
    }

    @Test("A waiting node does not promise, vote, answer reads or accept requests")
    func silentWhileWaiting() {
        var node = TestReplica(voters: 5, hears: [])
        node.forgetOutput()
        let accepted = TestReplica.accepted(by: NodeID(2), round: 1)
        node.step(.received(.prepare(TestReplica.key, accepted.ballot), from: NodeID(2)))
        node.step(.received(.accept(TestReplica.key, accepted), from: NodeID(2)))
        node.step(.received(.read(TestReplica.key, 1, epoch: 1), from: NodeID(2)))
        node.step(.propose(request: 1, TestReplica.key, .identity, deadline: node.now.advanced(byMicroseconds: 1_000)))
        #expect(node.sends.allSatisfy { if case .heartbeat = $0.message { true } else { false } })
        #expect(node.endings.map(\.outcome) == [.refused(.noQuorum)])
    }

    /// Regression test: after being killed, a node rejected a carrier that it had returned before, because it returns
    /// only versions that it knows to be chosen.
    @Test("A starting node accepts no requests until all its acceptances are settled")
    func opensWhenSettled() {
        let accepted = TestReplica.accepted(by: NodeID(2), round: 1)
        var node = TestReplica(voters: 3)
        #expect(node.status.isQuorumReachable)
        node.step(.received(.accept(TestReplica.key, accepted), from: NodeID(2)))
        node = TestReplica(voters: 3, rows: node.rows)
        #expect(node.status.standing == .voting && !node.status.isQuorumReachable)
        let deadline = node.now.advanced(byMicroseconds: 1_000)
        node.step(.propose(request: 1, RegisterKey("n12125550199"), .identity, deadline: deadline))
        #expect(node.endings.map(\.outcome) == [.refused(.noQuorum)])
        node.step(.received(.chosen(TestReplica.key, accepted.ballot), from: NodeID(2)))
        #expect(node.status.isQuorumReachable)
    }

    @Test("A reply to an earlier run is ignored")
    func oldAnswer() {
        var node = TestReplica(voters: 3, hears: [])
        node.heartbeat(from: NodeID(2), settledThrough: 0, answeredRun: node.run &+ 1)
        node.heartbeat(from: NodeID(3), settledThrough: 0, answeredRun: nil)
        #expect(node.status.standing == .waiting)
    }

    @Test("A waiting node adopts nothing, because that would hide lost data")
    func learnsNothingWhileWaiting() {
        var node = TestReplica(voters: 3, hears: [])
        let other = NodeID(2)
        let chosen = TestReplica.accepted(by: other, round: 1)
        node.step(.received(.value(TestReplica.key, chosen), from: other))
        node.step(.received(.chosen(TestReplica.key, chosen.ballot), from: other))
        node.step(.learned(TestReplica.key, chosen))
        let members = [1, 2, 3].map { Membership.Member(node: NodeID($0), store: StoreID(UInt64($0))) }
        node.step(.received(.membership(Membership(epoch: 2, members: members)), from: other))
        #expect(node.durableWitness == .none)
        // One vote and one promise are missing.
        node.heartbeat(from: other, settledThrough: 0, seen: [StoreID(1): StoreWitness(feedSequence: 1, roundBound: 1)])
        #expect(isQuarantined(node))
    }

    @Test("A node that learned of an epoch while waiting raises its bound before it votes")
    func raisesBoundAfterWaiting() {
        var node = TestReplica(voters: 3, hears: [])
        let members = [1, 2, 3].map { Membership.Member(node: NodeID($0), store: StoreID(UInt64($0))) }
        node.step(.received(.membership(Membership(epoch: 2, members: members)), from: NodeID(2)))
        #expect(node.durableWitness.roundBound == 0)
        node.heartbeat(from: NodeID(2), settledThrough: 0)
        #expect(node.status.standing == .voting)
        #expect(node.durableWitness.roundBound > 0)
    }

    @Test("A quarantined peer does not count, because it may have forgotten what it saw")
    func quarantinedPeer() {
        var node = TestReplica(voters: 3, hears: [])
        node.heartbeat(from: NodeID(2), settledThrough: 0, isQuarantined: true)
        #expect(node.status.standing == .waiting)
    }

    @Test(
        "A store that lacks a vote or promise that a peer saw is durably quarantined",
        arguments: [StoreWitness(feedSequence: 1, roundBound: 0), StoreWitness(feedSequence: 0, roundBound: 1)]
    )
    func quarantine(seen: StoreWitness) {
        var node = TestReplica(voters: 3, hears: [])
        node.heartbeat(from: NodeID(2), settledThrough: 0, seen: [StoreID(1): seen])
        #expect(isQuarantined(node))
        #expect(node.writes.contains(.quarantine))
        // Later heartbeats do not lift the quarantine.
        for other in [NodeID(2), NodeID(3)] { node.heartbeat(from: other, settledThrough: 0) }
        #expect(isQuarantined(node))
        node.step(.propose(request: 1, TestReplica.key, .identity, deadline: node.now.advanced(byMicroseconds: 1_000)))
        #expect(node.endings.map(\.outcome) == [.refused(.quarantined)])
    }

    @Test("Quarantine ends requests in progress; only those already sent can take effect")
    func endsRequests() {
        var node = TestReplica(voters: 3)
        for request in 1...3 as ClosedRange<UInt64> {
            let deadline = node.now.advanced(byMicroseconds: 1_000_000)
            node.step(.propose(request: request, TestReplica.key, .identity, deadline: deadline))
        }
        node.step(.read(request: 4, TestReplica.key, deadline: node.now.advanced(byMicroseconds: 1_000_000)))
        let seen = StoreWitness(feedSequence: 9, roundBound: 0)
        node.heartbeat(from: NodeID(2), settledThrough: 0, seen: [StoreID(1): seen])
        #expect(Set(node.endings.map(\.request)) == [1, 2, 3, 4])
        #expect(node.endings.allSatisfy { $0.outcome == .refused(.quarantined) })
    }

    @Test("A node reports only its store's durable state")
    func witnessIsDurable() {
        var node = TestReplica(voters: 3)
        node.holdsWrites = true
        node.step(.received(.accept(TestReplica.key, TestReplica.accepted(by: NodeID(2), round: 1)), from: NodeID(2)))
        node.wait(milliseconds: 300)
        #expect(node.lastHeartbeat(to: NodeID(2))?.witness?.feedSequence == 0)
        node.sync()
        node.wait(milliseconds: 300)
        #expect(node.lastHeartbeat(to: NodeID(2))?.witness?.feedSequence == 1)
    }

    @Test("A peer's witness is shared with all nodes, is persisted, and never decreases")
    func gossip() {
        var node = TestReplica(voters: 3)
        let high = StoreWitness(feedSequence: 7, roundBound: 1)
        let mixed = StoreWitness(feedSequence: 3, roundBound: 2)
        node.heartbeat(from: NodeID(2), settledThrough: 0, seen: [StoreID(3): high])
        node.heartbeat(from: NodeID(2), settledThrough: 0, seen: [StoreID(3): mixed])
        node.wait(milliseconds: 1_500)
        let most = StoreWitness(feedSequence: 7, roundBound: 2)
        #expect(node.lastHeartbeat(to: NodeID(3))?.seen[StoreID(3)] == most)
        #expect(node.writes.contains(.witness(StoreID(3), most)))
    }

    @Test("A node remembers having caught up, but a peer that it hasn't heard from proves nothing")
    func nearPeer() {
        var node = TestReplica(voters: 3, hears: [])
        node.heartbeat(from: NodeID(2), settledThrough: 5_000)
        #expect(node.status.standing == .voting && !node.status.wasNearPeer)
        node.heartbeat(from: NodeID(3), settledThrough: 0)
        for peer in [NodeID(2), NodeID(3)] { node.step(.linkDown(peer)) }
        #expect(node.status.wasNearPeer)
    }
}
