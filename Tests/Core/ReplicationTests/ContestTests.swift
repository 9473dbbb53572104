import Paxos
import Replication
import Testing

@Suite("Competing proposals")
struct ContestTests {
    /// Regression test: every refusal after the decisive one scheduled another attempt, which aborted the previous one.
    /// With five voters, each lost attempt spawned up to three more.
    @Test("A lost attempt is retried once, no matter how many voters refuse")
    func oneRetry() throws {
        var node = TestReplica(voters: 5)
        let change = Change(remembered: nil) { _ in [1] }
        let deadline = node.now.advanced(byMicroseconds: 900_000)
        node.step(.propose(request: 1, TestReplica.key, change, deadline: deadline))
        let ballot = try #require(node.ballotsPrepared(at: NodeID(2)).first)
        let seen = Ballot(epoch: 1, round: ballot.round + 5, node: NodeID(2))
        for other in 2...5 as ClosedRange<UInt16> {
            node.step(.received(.refused(TestReplica.key, ballot, seen: seen), from: NodeID(other)))
        }
        node.wait(milliseconds: 500)
        let ballots = node.ballotsPrepared(at: NodeID(2))
        #expect(ballots.count == 2)
        #expect(ballots.last ?? .zero > seen)
    }

    @Test("A claim on a taken number is answered by a read, without preempting any promise")
    func taken() {
        var node = TestReplica(voters: 3)
        let taken = TestReplica.accepted(by: NodeID(2), round: 5)
        node.step(.received(.value(TestReplica.key, taken), from: NodeID(2)))
        let claim = Change(remembered: nil) { $0 == nil ? [2] : nil }
        node.step(.propose(request: 1, TestReplica.key, claim, deadline: node.now.advanced(byMicroseconds: 900_000)))
        #expect(node.ballotsPrepared(at: NodeID(2)).isEmpty && node.endings.isEmpty)
        let round = node.roundsAsked(of: NodeID(2)).last ?? 0
        node.step(.received(.readReply(TestReplica.key, round, epoch: 1, taken), from: NodeID(2)))
        #expect(node.endings.map(\.outcome) == [.unchanged(taken)])
    }

    @Test("If the read shows that there is something to write, the change runs a full round")
    func releasedMeanwhile() {
        var node = TestReplica(voters: 3)
        let taken = TestReplica.accepted(by: NodeID(2), round: 5)
        let released = TestReplica.accepted(by: NodeID(2), round: 6, content: [9])
        node.step(.received(.value(TestReplica.key, taken), from: NodeID(2)))
        let claim = Change(remembered: nil) { $0?.content == [9] ? [2] : nil }
        node.step(.propose(request: 1, TestReplica.key, claim, deadline: node.now.advanced(byMicroseconds: 900_000)))
        let round = node.roundsAsked(of: NodeID(2)).last ?? 0
        for other in [NodeID(2), NodeID(3)] {
            node.step(.received(.readReply(TestReplica.key, round, epoch: 1, released), from: other))
        }
        #expect(node.endings.isEmpty && node.ballotsPrepared(at: NodeID(2)).count == 1)
    }

    @Test("A node that loses waits for the winner's result, then continues immediately")
    func yields() throws {
        var node = TestReplica(voters: 3)
        let change = Change(remembered: nil) { ($0?.content ?? []) + [7] }
        let deadline = node.now.advanced(byMicroseconds: 900_000)
        node.step(.propose(request: 1, TestReplica.key, change, deadline: deadline))
        let ballot = try #require(node.ballotsPrepared(at: NodeID(2)).first)
        let winner = TestReplica.accepted(by: NodeID(2), round: ballot.round + 1)
        for other in [NodeID(2), NodeID(3)] {
            node.step(.received(.refused(TestReplica.key, ballot, seen: winner.ballot), from: other))
        }
        node.wait(milliseconds: 5)
        #expect(node.ballotsPrepared(at: NodeID(2)).count == 1)
        node.step(.received(.value(TestReplica.key, winner), from: NodeID(2)))
        #expect(node.ballotsPrepared(at: NodeID(2)).count == 2)
    }

    /// Regression test for seed 667: after a membership change, each of three nodes settled 140 registers at once. The
    /// nodes remembered few promises, so each promise blocked the other nodes' rounds, for two minutes in total.
    @Test("A node settles no more registers at once than it can remember promises for")
    func settlesFewAtATime() {
        var node = TestReplica(voters: 3, promises: 2)
        for digit in 0..<10 {
            let open = TestReplica.accepted(by: NodeID(2), round: UInt64(digit + 1))
            node.step(.received(.accept(RegisterKey("n1212555010\(digit)"), open), from: NodeID(2)))
        }
        var most = 0
        var all = 0
        // Less than the timeout after which peers count as unreachable.
        for _ in 0..<1_400 {
            node.forgetOutput()
            node.wait(milliseconds: 1)
            let asked = node.ballotsPrepared(at: NodeID(3)).count
            most = max(most, asked)
            all += asked
        }
        #expect(most <= 2)
        #expect(all >= 2)
    }

    @Test("P11: a majority decides without waiting for an unresponsive peer")
    func majority() throws {
        var node = TestReplica(voters: 3)
        let change = Change(remembered: nil) { $0 == nil ? [1] : nil }
        let deadline = node.now.advanced(byMicroseconds: 900_000)
        node.step(.propose(request: 1, TestReplica.key, change, deadline: deadline))
        let ballot = try #require(node.ballotsPrepared(at: NodeID(2)).first)
        node.step(.received(.promise(TestReplica.key, ballot, nil), from: NodeID(2)))
        node.step(.received(.accepted(TestReplica.key, ballot), from: NodeID(2)))
        guard case .chosen(let accepted)? = node.endings.first?.outcome else {
            Issue.record("two of three voters are enough")
            return
        }
        #expect(accepted.ballot == ballot)
        #expect(node.endings.count == 1)
    }

    @Test("I21: one refusal leads to a retry although the third voter is silent", arguments: [false, true])
    func silentVoter(isInPhaseTwo: Bool) throws {
        var node = TestReplica(voters: 3)
        let change = Change(remembered: nil) { _ in [1] }
        node.step(.propose(request: 1, TestReplica.key, change, deadline: node.now.advanced(byMicroseconds: 900_000)))
        let ballot = try #require(node.ballotsPrepared(at: NodeID(2)).first)
        if isInPhaseTwo { node.step(.received(.promise(TestReplica.key, ballot, nil), from: NodeID(2))) }
        let seen = Ballot(epoch: 1, round: ballot.round + 1, node: NodeID(2))
        node.step(.received(.refused(TestReplica.key, ballot, seen: seen), from: NodeID(2)))
        node.wait(milliseconds: 20)
        #expect(node.ballotsPrepared(at: NodeID(2)).last ?? .zero > seen)
    }
}
