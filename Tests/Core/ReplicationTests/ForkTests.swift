import Paxos
import Replication
import Testing

/// I23: a node that finds a fork keeps running, and keeps what it loses.
@Suite("Forked registers")
struct ForkTests {
    private let peer = NodeID(2)
    private let own = TestReplica.accepted(by: NodeID(3), round: 1, content: [2])

    private func settled() -> TestReplica {
        var node = TestReplica(voters: 3)
        node.step(.received(.value(TestReplica.key, own), from: peer))
        node.forgetOutput()
        return node
    }

    @Test("A rival with a higher ballot takes the place of a chosen version, which is kept first")
    func higherBallot() {
        var node = settled()
        let rival = TestReplica.accepted(by: peer, round: 2, content: [4])
        node.step(.received(.value(TestReplica.key, rival), from: peer))
        #expect(node.writes.first == .displaced(TestReplica.key, own.version))
        #expect(node.rows.rows[TestReplica.key]?.accepted == rival)
    }

    @Test("A chosen version that is being settled again is still kept")
    func settledAgain() {
        var node = settled()
        let again = Accepted(ballot: Ballot(epoch: 1, round: 2, node: peer), version: own.version)
        for proposed in [again, TestReplica.accepted(by: peer, round: 3, content: [4])] {
            node.step(.received(.accept(TestReplica.key, proposed), from: peer))
        }
        #expect(node.writes.contains(.displaced(TestReplica.key, own.version)))
    }

    @Test("A rival under the same ballot is kept too")
    func sameBallot() {
        var node = settled()
        let rival = TestReplica.accepted(by: NodeID(3), round: 1, content: [4])
        node.step(.received(.value(TestReplica.key, rival), from: peer))
        #expect(node.writes == [.displaced(TestReplica.key, rival.version)])
    }

    @Test("An acceptance that is not known to be chosen is replaced without a trace, unless its base is lost too")
    func unsettled() {
        let second = Version(number: 2, base: own.version.hash, content: [6], hash: ValueHash(high: 2, low: 7))
        for held in [own.version, second] {
            var node = TestReplica(voters: 3)
            node.step(.received(.accept(TestReplica.key, Accepted(ballot: own.ballot, version: held)), from: peer))
            let rival = TestReplica.accepted(by: peer, round: 2, content: [4])
            node.step(.received(.accept(TestReplica.key, rival), from: peer))
            #expect(node.writes.contains(.displaced(TestReplica.key, held)) == (held == second))
        }
    }

    @Test("Heartbeats leave out former members, of which a cluster collects any number")
    func formerMembers() {
        var node = TestReplica(voters: 3)
        let witness = StoreWitness(feedSequence: 1, roundBound: 1)
        let seen = Dictionary(uniqueKeysWithValues: (3...300).map { (StoreID($0), witness) })
        node.heartbeat(from: peer, settledThrough: 0, seen: seen)
        node.wait(milliseconds: 300)
        #expect(node.lastHeartbeat(to: peer)?.seen == [StoreID(3): witness])
    }
}
