import Paxos
import Replication
import Testing

@Suite("Replica reads")
struct ReadingTests {
    /// Regression test: read rounds restarted at 1 with each run of a node. A late or duplicate reply to a read from
    /// before a restart then counted for a later read, which could return a stale version.
    @Test("A restarted node never reuses a read round")
    func roundsAreNotReused() {
        var first = TestReplica(voters: 3)
        first.step(.read(request: 1, TestReplica.key, deadline: first.now.advanced(byMicroseconds: 1_000_000)))
        var second = TestReplica(voters: 3, rows: first.rows)
        second.step(.read(request: 1, TestReplica.key, deadline: second.now.advanced(byMicroseconds: 1_000_000)))
        let before = first.roundsAsked(of: NodeID(2))
        let after = second.roundsAsked(of: NodeID(2))
        #expect(before.count == 1 && after.count == 1)
        #expect(Set(before).isDisjoint(with: after))
    }

    @Test("A read is sent only after the durable bound covers its round")
    func roundIsCovered() {
        var node = TestReplica(voters: 3)
        node.holdsWrites = true
        node.step(.read(request: 1, TestReplica.key, deadline: node.now.advanced(byMicroseconds: 1_000_000)))
        #expect(node.roundsAsked(of: NodeID(2)).isEmpty)
        node.sync()
        #expect(node.roundsAsked(of: NodeID(2)).count == 1)
    }

    /// Regression test from the simulator: each retry started a new round, so replies that took longer than
    /// `readFallback` always belonged to an old round.
    @Test("A reply that takes longer than the retry interval still counts")
    func lateAnswerCounts() throws {
        var node = TestReplica(voters: 3)
        node.step(.read(request: 1, TestReplica.key, deadline: node.now.advanced(byMicroseconds: 1_000_000)))
        let round = try #require(node.roundsAsked(of: NodeID(2)).first)
        node.wait(milliseconds: 150)
        #expect(node.roundsAsked(of: NodeID(2)).count > 1)
        node.step(.received(.readReply(TestReplica.key, round, epoch: 1, nil), from: NodeID(2)))
        #expect(node.endings.map(\.outcome) == [.unchanged(nil)])
    }

    @Test("An unanswered read is retried with backoff")
    func retriesAreBounded() {
        var node = TestReplica(voters: 3)
        node.step(.read(request: 1, TestReplica.key, deadline: node.now.advanced(byMicroseconds: 1_000_000)))
        node.wait(milliseconds: 900)
        #expect(node.roundsAsked(of: NodeID(2)).count < 8)
    }
}
