import Paxos
import Replication
import Testing

/// In these tests, node 2 is already queued for a register when a client asks node 1 to change it.
@Suite("Fair queuing for a contended register")
struct TurnTests {
    private static let first = Ballot(epoch: 1, round: 3, node: NodeID(2))

    private func node(voters: UInt16 = 3) -> TestReplica {
        var node = TestReplica(voters: voters)
        node.step(.received(.waiting(TestReplica.key, Self.first), from: NodeID(2)))
        let change = Change(remembered: nil) { ($0?.content ?? []) + [7] }
        let deadline = node.now.advanced(byMicroseconds: 900_000)
        node.step(.propose(request: 1, TestReplica.key, change, deadline: deadline))
        return node
    }

    /// The queue positions that the node has announced to a peer. `nil` means that it left the queue.
    private func places(of node: TestReplica) -> [Ballot?] {
        node.sends.compactMap { send in
            guard case .waiting(_, let place) = send.message, send.to == NodeID(3) else { return nil }
            return .some(place)
        }
    }

    @Test("The node that was already waiting goes first, and the next continues when it hears the result")
    func order() {
        var node = node()
        #expect(node.ballotsPrepared(at: NodeID(3)).isEmpty)
        #expect(places(of: node).map { $0?.node } == [1])
        node.step(.received(.value(TestReplica.key, TestReplica.accepted(by: NodeID(2), round: 4)), from: NodeID(2)))
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
    }

    @Test("A node that does not take its turn is skipped after a moment")
    func absent() {
        var node = node()
        node.wait(milliseconds: 20)
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
    }

    @Test("A node that left the queue is not waited for")
    func left() {
        var node = node()
        node.step(.received(.waiting(TestReplica.key, nil), from: NodeID(2)))
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
    }

    @Test("A request that ends before its turn leaves the queue")
    func givesUp() {
        var node = node(voters: 5)
        for _ in 0..<1_000 {
            // Node 2 keeps announcing that it is waiting, and never finishes.
            node.step(.received(.waiting(TestReplica.key, Self.first), from: NodeID(2)))
            node.wait(milliseconds: 1)
        }
        #expect(node.endings.count == 1)
        #expect(places(of: node).last == .some(nil))
    }

    @Test("Late replies to the previous request do not affect the waiting one")
    func late() throws {
        var node = TestReplica(voters: 5)
        let change = Change(remembered: nil) { ($0?.content ?? []) + [7] }
        for (request, milliseconds) in [(1, 100), (2, 900)] as [(UInt64, UInt64)] {
            let deadline = node.now.advanced(byMicroseconds: milliseconds * 1_000)
            node.step(.propose(request: request, TestReplica.key, change, deadline: deadline))
        }
        let ballot = try #require(node.ballotsPrepared(at: NodeID(3)).first)
        node.step(.received(.waiting(TestReplica.key, Self.first), from: NodeID(2)))
        node.wait(milliseconds: 100)
        #expect(node.endings.map(\.request) == [1])
        let seen = Ballot(epoch: 1, round: ballot.round + 1, node: NodeID(2))
        for other in 2...5 as ClosedRange<UInt16> {
            node.step(.received(.refused(TestReplica.key, ballot, seen: seen), from: NodeID(other)))
        }
        #expect(places(of: node).count == 1 && node.ballotsPrepared(at: NodeID(3)).count == 1)
    }

    /// Regression test for seed 5000756: a chosen version answered the request queued behind the one that wrote it.
    @Test("Late votes for a request that is yielding its turn answer only that request")
    func lateVotes() throws {
        var node = TestReplica(voters: 3)
        let claim = Change(remembered: nil) { $0 == nil ? [1] : nil }
        for request in 1...2 as ClosedRange<UInt64> {
            let deadline = node.now.advanced(byMicroseconds: 3_000_000)
            node.step(.propose(request: request, TestReplica.key, claim, deadline: deadline))
        }
        let ballot = try #require(node.ballotsPrepared(at: NodeID(3)).first)
        node.step(.received(.promise(TestReplica.key, ballot, nil), from: NodeID(3)))
        node.step(.received(.waiting(TestReplica.key, Self.first), from: NodeID(2)))
        // The attempt times out, and node 2 goes first.
        node.wait(milliseconds: 1_002)
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
        node.step(.received(.accepted(TestReplica.key, ballot), from: NodeID(3)))
        #expect(node.endings.map(\.request) == [1])
    }

    @Test("A node can only announce its own place in the queue")
    func others() {
        var node = TestReplica(voters: 3)
        node.step(.received(.waiting(TestReplica.key, Self.first), from: NodeID(3)))
        let change = Change(remembered: nil) { _ in [7] }
        node.step(.propose(request: 1, TestReplica.key, change, deadline: node.now.advanced(byMicroseconds: 900_000)))
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
    }
}
