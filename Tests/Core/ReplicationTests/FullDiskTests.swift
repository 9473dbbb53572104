import Paxos
import Replication
import Testing

@Suite("A replica with a full disk")
struct FullDiskTests {
    private static let version = TestReplica.accepted(by: NodeID(2), round: 1)

    /// Regression test: changes from peers kept filling a nearly full disk, until a write failed and the node stopped
    /// permanently.
    @Test("Writes nothing for any input, and keeps serving reads")
    func writesNothing() throws {
        var node = TestReplica(voters: 3)
        node.step(.stop(.diskFull))
        node.forgetOutput()
        let (key, ballot) = (TestReplica.key, Self.version.ballot)
        let entry = FeedEntry(sequence: 1, key: key, ballot: ballot, version: Self.version.version)
        node.heartbeat(from: NodeID(2), settledThrough: 9)
        let messages: [PeerMessage] = [
            .prepare(key, ballot), .accept(key, Self.version), .chosen(key, ballot), .value(key, Self.version),
            .prepareRange(try #require(key.place?.range), ballot),
            .feed(store: StoreID(2), after: 0, entries: [entry], next: 1, head: 1),
        ]
        for message in messages { node.step(.received(message, from: NodeID(2))) }
        node.step(.learned(key, Self.version))
        let deadline = node.now.advanced(byMicroseconds: 5_000_000)
        node.step(.propose(request: 1, key, .identity, deadline: deadline))
        node.wait(milliseconds: 2_000)
        #expect(node.writes == [])
        #expect(node.endings.map(\.outcome) == [.refused(.diskFull)])

        node.forgetOutput()
        node.heartbeat(from: NodeID(2), settledThrough: 9)
        node.heartbeat(from: NodeID(3), settledThrough: 9)
        node.step(.received(.read(key, 5, epoch: 1), from: NodeID(3)))
        #expect(
            node.sends.contains { send in
                if case .readReply(key, 5, 1, nil) = send.message { send.to == NodeID(3) } else { false }
            }
        )
        node.step(.resume)
        node.step(.received(.accept(key, Self.version), from: NodeID(2)))
        #expect(node.rows.rows[key]?.accepted == Self.version)
    }

    @Test("Serves reads after a restart, even though it can't settle its acceptances")
    func readsAfterRestart() {
        var node = TestReplica(voters: 3)
        node.step(.received(.accept(TestReplica.key, Self.version), from: NodeID(2)))
        node = TestReplica(voters: 3, rows: node.rows)
        node.step(.stop(.diskFull))
        node.step(.read(request: 1, TestReplica.key, deadline: node.now.advanced(byMicroseconds: 1_000_000)))
        #expect(node.endings.isEmpty && node.roundsAsked(of: NodeID(2)).count == 1)
        node.step(.resume)
        #expect(!node.status.isQuorumReachable)
    }

    @Test("Refuses a change immediately if too few voters can store it, and keeps serving reads")
    func tooFewStore() {
        var node = TestReplica(voters: 3)
        for other in [NodeID(2), NodeID(3)] {
            node.heartbeat(from: other, settledThrough: 0, answeredRun: node.run, canStore: false)
        }
        let deadline = node.now.advanced(byMicroseconds: 5_000_000)
        node.step(.propose(request: 1, TestReplica.key, .identity, deadline: deadline))
        #expect(node.endings.map(\.outcome) == [.refused(.noStorage)])
        #expect(node.events.last == .storageLost && node.status.isQuorumReachable && !node.status.canChange)
        node.step(.read(request: 2, TestReplica.key, deadline: deadline))
        #expect(node.endings.count == 1 && node.roundsAsked(of: NodeID(2)).count == 1)

        node.heartbeat(from: NodeID(3), settledThrough: 0, answeredRun: node.run, canStore: true)
        node.step(.propose(request: 3, TestReplica.key, .identity, deadline: deadline))
        #expect(node.endings.count == 1 && node.status.canChange)
    }

    /// Regression test: a node reported that it was ready, and refused changes until its next housekeeping.
    @Test("Accepts a change as soon as its status says that it can", arguments: [StoreTrouble.full, .silent])
    func acceptsWhenReady(after trouble: StoreTrouble) {
        var node = TestReplica(voters: 3)
        node.step(.linkDown(NodeID(3)))
        if trouble == .full {
            node.step(.stop(.diskFull))
        } else {
            node.holdsWrites = true
            node.step(.received(.accept(TestReplica.key, Self.version), from: NodeID(2)))
            node.wait(milliseconds: 10_100)
        }
        node.heartbeat(from: NodeID(2), settledThrough: 0, answeredRun: node.run)
        #expect(node.status.storeTrouble == trouble && node.status.storingVoters == 1)

        if trouble == .full { node.step(.resume) } else { node.sync() }
        #expect(node.status.canChange)
        let deadline = node.now.advanced(byMicroseconds: 5_000_000)
        node.step(.propose(request: 1, TestReplica.key, .identity, deadline: deadline))
        #expect(node.endings.map(\.outcome) == [])
    }

    @Test("A node that rebuilds its index says so, and its peers leave it no work but count its vote")
    func indexing() throws {
        var node = TestReplica(voters: 3)
        node.step(.indexing(true))
        node.wait(milliseconds: 300)
        #expect(node.lastHeartbeat(to: NodeID(2))?.isIndexing == true)
        node.heartbeat(from: NodeID(2), settledThrough: 0, answeredRun: node.run, isIndexing: true)
        node.heartbeat(from: NodeID(3), settledThrough: 0, answeredRun: node.run)
        #expect(node.status.workingPeers == [NodeID(3)] && node.status.storingVoters == 3)
    }

    @Test("Reports a hung disk to its peers until the disk responds")
    func silentDisk() {
        var node = TestReplica(voters: 3)
        node.holdsWrites = true
        node.step(.received(.accept(TestReplica.key, Self.version), from: NodeID(2)))
        node.wait(milliseconds: 9_900)
        #expect(node.status.storeTrouble == nil && node.lastHeartbeat(to: NodeID(2))?.canStore == true)
        node.wait(milliseconds: 400)
        #expect(node.status.storeTrouble == .silent && node.lastHeartbeat(to: NodeID(2))?.canStore == false)
        node.sync()
        node.wait(milliseconds: 300)
        #expect(node.status.storeTrouble == nil && node.lastHeartbeat(to: NodeID(2))?.canStore == true)
    }

    @Test("Reports how long a write takes, also while it lasts, and forgets that when it is idle")
    func syncTime() {
        var node = TestReplica(voters: 3)
        node.holdsWrites = true
        node.step(.received(.accept(TestReplica.key, Self.version), from: NodeID(2)))
        node.wait(milliseconds: 1_500)
        #expect(node.status.syncMicroseconds == 1_500_000)
        node.holdsWrites = false
        node.sync()
        #expect(node.status.syncMicroseconds == 1_500_000)
        node.wait(milliseconds: 10_100)
        #expect(node.status.syncMicroseconds == 0)
    }

    /// The node's own acceptor records which steps of a ballot were used, which it can't do with a full disk.
    @Test("Does not use the next step of its own ballot, so that no step is used twice")
    func usesNoStep() throws {
        var node = TestReplica(voters: 3)
        let deadline = node.now.advanced(byMicroseconds: 5_000_000)
        let append = Change(remembered: nil) { base in (base?.content ?? []) + [1] }
        node.step(.propose(request: 1, TestReplica.key, append, deadline: deadline))
        let ballot = try #require(node.ballotsPrepared(at: NodeID(2)).last)
        node.step(.received(.promise(TestReplica.key, ballot, nil), from: NodeID(2)))
        node.step(.propose(request: 2, TestReplica.key, append, deadline: deadline))
        node.step(.stop(.diskFull))
        node.step(.received(.accepted(TestReplica.key, ballot), from: NodeID(2)))
        #expect(node.endings.map(\.request) == [1])
        let steps = node.sends.filter { send in
            if case .accept(_, let accepted) = send.message { accepted.ballot.step > 0 } else { false }
        }
        #expect(steps.isEmpty)
        #expect(node.ballotsPrepared(at: NodeID(2)).count == 2, "request 2 runs both phases")
    }
}
