import Paxos
import Replication
import Testing

@Suite("Replication feeds")
struct FeedTests {
    private let peer = NodeID(2)
    private let other = NodeID(3)
    private let accepted = TestReplica.accepted(by: NodeID(2), round: 3)

    private func page(
        _ accepted: Accepted,
        withVersion: Bool,
        at position: UInt64,
        from node: NodeID = NodeID(2)
    ) -> PeerMessage {
        let version = withVersion ? accepted.version : nil
        let entry = FeedEntry(sequence: position, key: TestReplica.key, ballot: accepted.ballot, version: version)
        return .feed(
            store: StoreID(UInt64(node.rawValue)),
            after: position - 1,
            entries: [entry],
            next: position,
            head: position + 1
        )
    }

    /// Returns a node that has pulled from both peers, learned from the first of a change that it lacks, and requested
    /// that version.
    private func catchingUp() -> TestReplica {
        var node = TestReplica(voters: 3)
        for source in [peer, other] { node.heartbeat(from: source, settledThrough: 9) }
        node.wait(milliseconds: 100)
        node.step(.received(page(accepted, withVersion: false, at: 1), from: peer))
        return node
    }

    /// Regression test: a crash can lose a page after the next one was requested. A late reply to that request would
    /// move the cursor past the lost page, whose changes would then never be pulled.
    @Test("A page that starts beyond the node's cursor is ignored")
    func gap() {
        var node = TestReplica(voters: 3)
        node.heartbeat(from: peer, settledThrough: 3)
        node.wait(milliseconds: 100)
        #expect(node.pulls(from: peer) == [0])
        node.step(.received(page(accepted, withVersion: true, at: 2), from: peer))
        #expect(node.rows.rows.isEmpty && node.pulls(from: peer) == [0])
        node.step(.received(page(accepted, withVersion: true, at: 1), from: peer))
        #expect(node.rows.rows.count == 1 && node.pulls(from: peer) == [0, 1])
    }

    @Test(
        "After an absence, a node is caught up only once it has read a majority's logs",
        arguments: [3, 5] as [UInt16]
    )
    func caughtUpAfterAbsence(voters: UInt16) {
        var node = TestReplica(voters: voters)
        #expect(node.status.isCaughtUp)
        node.wait(milliseconds: 2_000)
        #expect(!node.status.isCaughtUp)
        // Of five nodes, this one was away too, so it has nothing new.
        if voters == 5 { node.heartbeat(from: other, settledThrough: 0) }
        node.heartbeat(from: peer, settledThrough: 2)
        node.wait(milliseconds: 100)
        #expect(node.status.isQuorumReachable && !node.status.isCaughtUp)
        node.step(.received(.feed(store: StoreID(2), after: 0, entries: [], next: 2, head: 2), from: peer))
        #expect(node.status.isCaughtUp)
    }

    @Test("A node that was away is behind until it has stored what it missed", arguments: [false, true])
    func caughtUpOnceStored(wasAway: Bool) {
        var node = TestReplica(voters: 3)
        if wasAway { node.wait(milliseconds: 2_000) }
        node.heartbeat(from: peer, settledThrough: 1)
        node.wait(milliseconds: 100)
        node.holdsWrites = true
        let entry = FeedEntry(sequence: 1, key: TestReplica.key, ballot: accepted.ballot, version: accepted.version)
        node.step(.received(.feed(store: StoreID(2), after: 0, entries: [entry], next: 1, head: 1), from: peer))
        #expect(node.status.isCaughtUp == !wasAway)
        node.sync()
        #expect(node.status.isCaughtUp)
    }

    @Test("A node whose disk was full is behind until it has read what it missed")
    func caughtUpAfterFullDisk() {
        var node = TestReplica(voters: 3)
        node.step(.stop(.diskFull))
        node.heartbeat(from: peer, settledThrough: 2)
        node.wait(milliseconds: 100)
        node.step(.resume)
        #expect(!node.status.isCaughtUp)
        node.step(.received(.feed(store: StoreID(2), after: 0, entries: [], next: 2, head: 2), from: peer))
        #expect(node.status.isCaughtUp)
    }

    @Test("A quarantined peer's log does not show that a node is caught up")
    func quarantinedPeer() {
        var node = TestReplica(voters: 3)
        node.wait(milliseconds: 2_000)
        node.heartbeat(from: peer, settledThrough: 0, isQuarantined: true)
        node.wait(milliseconds: 100)
        #expect(!node.status.isCaughtUp)
    }

    @Test("A node that trails a peer's log for long is behind only if it lacks versions", arguments: [false, true])
    func trailing(lacksVersions: Bool) {
        var node = lacksVersions ? catchingUp() : TestReplica(voters: 3)
        #expect(node.status.isCaughtUp)
        for position in 1...6 as ClosedRange<UInt64> {
            for source in [peer, other] { node.heartbeat(from: source, settledThrough: 9) }
            node.wait(milliseconds: 1_000)
            let page = PeerMessage.feed(store: StoreID(2), after: position - 1, entries: [], next: position, head: 9)
            node.step(.received(page, from: peer))
        }
        #expect(node.status.isQuorumReachable && node.status.isCaughtUp == !lacksVersions)
    }

    @Test("Only one page is requested while the previous one is being written")
    func pace() {
        var node = TestReplica(voters: 3)
        node.heartbeat(from: peer, settledThrough: 9)
        node.wait(milliseconds: 100)
        node.holdsWrites = true
        for round in 1...2 as ClosedRange<UInt64> {
            let accepted = TestReplica.accepted(by: peer, round: round)
            node.step(.received(page(accepted, withVersion: true, at: round), from: peer))
            #expect(node.pulls(from: peer) == [0, 1])
        }
        node.sync()
        #expect(node.pulls(from: peer) == [0, 1, 2])
    }

    @Test("A node catches up from one peer at a time, unless that peer stops responding")
    func oneSource() {
        var node = catchingUp()
        #expect(node.pulls(from: peer) == [0, 0])
        node.step(.received(page(accepted, withVersion: false, at: 1, from: other), from: other))
        node.wait(milliseconds: 1_500)
        #expect(node.pulls(from: other) == [0])
        // Unanswered for two seconds.
        node.wait(milliseconds: 1_000)
        #expect(node.pulls(from: other) == [0, 0])
    }

    /// Regression test for seed 3048532: the second peer took over while the first peer's link was down. When the link
    /// came back, each pull waited for the other, so the node stopped pulling and fell behind permanently.
    @Test("A node keeps catching up when its original source reconnects")
    func sourceComesBack() {
        var node = catchingUp()
        node.step(.linkDown(peer))
        node.step(.received(page(accepted, withVersion: false, at: 1, from: other), from: other))
        node.step(.linkUp(peer))
        node.forgetOutput()
        // Both pull requests are lost. Wait longer than the pull timeout.
        node.wait(milliseconds: 2_500)
        #expect(!node.pulls(from: peer).isEmpty || !node.pulls(from: other).isEmpty)
    }

    /// Regression test: a removed node gets no more requests, so it never times out either.
    @Test("A node keeps catching up from other peers when its source leaves the cluster")
    func sourceLeaves() throws {
        func member(_ node: UInt16) -> Membership.Member {
            Membership.Member(node: NodeID(node), store: StoreID(UInt64(node)))
        }
        var node = TestReplica(voters: 3)
        let source = NodeID(4)
        let joined = try Membership(epoch: 1, members: (1...3).map(member)).applying(.add(member(4)))
        node.step(.received(.membership(joined), from: peer))
        node.step(.linkUp(source))
        node.heartbeat(from: source, settledThrough: 9)
        node.wait(milliseconds: 100)
        node.step(.received(page(accepted, withVersion: false, at: 1, from: source), from: source))
        #expect(node.pulls(from: source) == [0, 0])
        // Nodes removed by the latest change are still contacted, so make one more change.
        let left = try joined.applying(.remove(source))
        for membership in [left, try left.applying(.add(member(5)))] {
            node.step(.received(.membership(membership), from: peer))
        }
        node.heartbeat(from: peer, settledThrough: 9)
        // Wait longer than the pull timeout.
        node.wait(milliseconds: 2_500)
        #expect(!node.pulls(from: peer).isEmpty)
    }

    /// Regression test: only pages without versions marked existing acceptances as chosen.
    @Test(
        "A page marks existing acceptances as chosen, with or without versions",
        arguments: [false, true]
    )
    func pageMarksChosen(withVersion: Bool) {
        var node = TestReplica(voters: 3)
        node.step(.received(.accept(TestReplica.key, accepted), from: peer))
        #expect(node.status.unsettled == 1)
        node.heartbeat(from: peer, settledThrough: 2)
        node.wait(milliseconds: 100)
        node.step(.received(page(accepted, withVersion: withVersion, at: 1), from: peer))
        #expect(node.status.unsettled == 0)
    }

    /// The stored rows for a page's registers are read once, before any entry is applied.
    @Test("A page that lists a register twice applies the later version on top of the earlier")
    func sameRegisterTwice() throws {
        let (key, first) = (TestReplica.key, accepted.version)
        let second = Version(number: 2, base: first.hash, content: [2], hash: ValueHash(high: 2, low: 3))
        let later = Accepted(ballot: Ballot(epoch: 1, round: 4, node: peer), version: second)
        var node = TestReplica(voters: 3)
        node.heartbeat(from: peer, settledThrough: 2)
        node.wait(milliseconds: 100)
        let entries = [accepted, later].enumerated().map { index, accepted in
            FeedEntry(sequence: UInt64(index + 1), key: key, ballot: accepted.ballot, version: accepted.version)
        }
        node.step(.received(.feed(store: StoreID(2), after: 0, entries: entries, next: 2, head: 2), from: peer))
        let row = try #require(node.rows.rows[key])
        #expect(row.accepted == later)
        #expect(node.writes.contains(.accept(key, row, replacing: row.feedSequence - 1, settledBase: first)))
        #expect(node.status.unsettled == 0)
    }
}
