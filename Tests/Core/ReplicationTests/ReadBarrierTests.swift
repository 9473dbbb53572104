import Paxos
import Replication
import Testing

@Suite("A read barrier waits for a majority's logs (I24)")
final class ReadBarrierTests {
    private var node = TestReplica(voters: 3)
    private var barrier = ReadBarrier(at: Moment(microseconds: 1_000_000))
    private var isPassed: Bool { barrier.isPassed(by: node.status) }

    /// A peer without `accepted` is quarantined.
    private func hear(_ peer: UInt16, accepted: UInt64?, settled: UInt64 = 0, age: UInt64 = 0) {
        let heartbeat = Heartbeat(
            store: StoreID(UInt64(peer)),
            round: 0,
            settledThrough: settled,
            sentAt: node.now,
            echo: Moment(microseconds: node.now.microseconds - age),
            run: UInt64(peer),
            answeredRun: node.run,
            witness: accepted.map { StoreWitness(feedSequence: $0, roundBound: 0) },
            seen: [:],
            epoch: 1
        )
        node.step(.received(.heartbeat(heartbeat), from: NodeID(peer)))
    }

    @Test("An earlier heartbeat doesn't count, nor does a quarantined peer's")
    func staleNews() {
        hear(2, accepted: 0, age: 1)
        hear(3, accepted: nil)
        #expect(!isPassed)
        hear(2, accepted: 0)
        #expect(isPassed)
    }

    @Test("It waits for an acceptance that the peer hasn't settled, and not for later ones")
    func unannounced() {
        hear(2, accepted: 1)
        #expect(!isPassed)
        hear(2, accepted: 9, settled: 1)
        #expect(!isPassed)
        node.wait(milliseconds: 100)
        node.step(.received(.feed(store: StoreID(2), after: 0, entries: [], next: 1, head: 1), from: NodeID(2)))
        #expect(isPassed)
    }

    @Test("The node's own log counts only if it is settled")
    func ownAcceptance() {
        node.step(.received(.accept(TestReplica.key, TestReplica.accepted(by: NodeID(3), round: 3)), from: NodeID(3)))
        hear(2, accepted: 0)
        #expect(!isPassed)
        hear(3, accepted: 0)
        #expect(isPassed)
    }

    @Test(arguments: [1, 2, 3, 4, 5] as [UInt16])
    func majority(voters: UInt16) {
        node = TestReplica(voters: voters)
        for heard in 1...voters {
            if heard > 1 { hear(heard, accepted: 0) }
            #expect(isPassed == (heard > voters / 2))
        }
    }

    @Test("The rest of each log is read page by page, and a page that answers another request doesn't count")
    func tails() {
        hear(2, accepted: 0)
        #expect(isPassed)
        for (after, next, isComplete, expected) in [
            (3, 9, true, 0), (0, 4, false, 4), (0, 2, true, 4), (4, 5, true, nil),
        ] as [(UInt64, UInt64, Bool, UInt64?)] {
            _ = barrier.take(
                MergePage(
                    epoch: 1,
                    store: StoreID(2),
                    after: after,
                    entries: [],
                    next: next,
                    isComplete: isComplete,
                    isActive: true
                ),
                from: NodeID(2)
            )
            #expect(barrier.tails[NodeID(2)] == expected)
        }
        #expect(barrier.tails == [NodeID(1): 0])
    }
}
