import Paxos
import Replication
import Testing

@Suite("Admission control, and timers that follow the delay")
final class AdmissionTests {
    private var node = TestReplica(voters: 3)
    private let change = Change(remembered: nil) { _ in [1] }
    private var prepared: [Ballot] { node.ballotsPrepared(at: NodeID(2)) }

    private func submit(_ count: UInt64, first: UInt64, prefix: String = "f", timeout: UInt64 = 30_000_000) {
        let items = (first..<first + count).map { (key: RegisterKey("\(prefix)\($0)"), change: change) }
        node.step(.batch(Batch(first: first, items, isRead: false, timeout: timeout)))
    }

    private func proposeOne() {
        node.step(
            .propose(request: 1, TestReplica.key, change, deadline: node.now.advanced(byMicroseconds: 30_000_000))
        )
    }

    private func hear(nearest: UInt64) {
        for (peer, roundTrip) in [(2, nearest), (3, 900_000)] as [(UInt64, UInt64)] {
            let heartbeat = Heartbeat(
                store: StoreID(peer),
                round: 0,
                settledThrough: 0,
                sentAt: node.now,
                echo: Moment(microseconds: node.now.microseconds - roundTrip),
                run: peer,
                answeredRun: node.run,
                witness: StoreWitness(feedSequence: 0, roundBound: 0),
                seen: [:],
                epoch: 1
            )
            node.step(.received(.heartbeat(heartbeat), from: NodeID(UInt16(peer))))
        }
    }

    @Test("Bulk work waits for acknowledgments, and a single request doesn't")
    func singleFirst() {
        submit(1_000, first: 1_000)
        #expect(prepared.count == 16, "each slice has a frame of its own")
        node.wait(milliseconds: 10)
        #expect(prepared.count == 64 && node.status.requests == 1_000)
        proposeOne()
        #expect(prepared.count == 65)
    }

    @Test("A lone voter's reads don't wait for acknowledgments that never come, and leave room for single requests")
    func loneReads() {
        node = TestReplica(voters: 1)
        node.wait(milliseconds: 1)
        let items = (0..<3_000).map { (key: RegisterKey("f\($0)"), change: Change.identity) }
        node.step(.batch(Batch(first: 1, items, isRead: true, timeout: 30_000_000)))
        #expect(node.endings.count < 1_100)
        node.wait(milliseconds: 3)
        #expect(node.endings.count == 3_000 && node.endings.allSatisfy { $0.outcome == .unchanged(nil) })
    }

    @Test("Behind a long backlog, a large batch is refused whole before anything is proposed")
    func refusal() {
        submit(21_000, first: 100_000)
        node.forgetOutput()
        submit(20, first: 100)
        submit(1_000, first: 1_000)
        #expect(node.sends.isEmpty && node.endings.map(\.request) == Array(1_000..<2_000))
        #expect(node.endings.allSatisfy { $0.outcome == .refused(.overloaded) })
    }

    @Test("Every request ends once, even if it never starts", arguments: [false, true])
    func expiry(isStopping: Bool) {
        submit(1_000, first: 1_000, timeout: 100_000)
        if isStopping { node.step(.stop(.stopping)) }
        node.wait(milliseconds: isStopping ? 110 : 2_000)
        #expect(node.endings.map(\.request).sorted() == Array(1_000..<2_000) && node.status.requests == 0)
        #expect(!node.endings.contains { $0.outcome == .unknown })
    }

    @Test(
        "Nothing is sent again while the nearest majority's replies are on their way",
        arguments: [1_000, 700_000] as [UInt64]
    )
    func timers(nearest: UInt64) {
        hear(nearest: nearest)
        proposeOne()
        node.step(.read(request: 2, RegisterKey("f1"), deadline: node.now.advanced(byMicroseconds: 5_000_000)))
        node.wait(milliseconds: 1_200)
        #expect((prepared.count == 1) == (nearest > 1_000))
        #expect((node.roundsAsked(of: NodeID(2)).count == 1) == (nearest > 1_000))
    }

    @Test("An attempt waits longer if the delay grows after it began, until it shrinks")
    func growingDelay() {
        proposeOne()
        node.wait(milliseconds: 800)
        hear(nearest: 800_000)
        node.wait(milliseconds: 1_100)
        #expect(prepared.count == 1)
        hear(nearest: 1_000)
        node.wait(milliseconds: 200)
        #expect(prepared.count == 2)
    }

    @Test("Asking for a range doesn't preempt the node's own attempts")
    func ownRange() throws {
        submit(4, first: 1_000, prefix: "n1212555")
        let ranges = node.sends.compactMap { if case .prepareRange(_, let ballot) = $0.message { ballot } else { nil } }
        let range = try #require(ranges.first)
        #expect(prepared.count { $0 > range } == 3)
    }

    @Test(
        "A silent voter is left out of bulk work on numbers, but gets single requests and retries",
        arguments: ["n", "f"]
    )
    func silentVoter(kind: String) {
        submit(8_000, first: 1_000, prefix: kind)
        var seen = 0
        while node.endings.count < 1_000, node.now.microseconds < 2_000_000 {
            for send in node.sends[exchange(&seen, with: node.sends.count)...] where send.to == NodeID(2) {
                switch send.message {
                case .prepare(let key, let ballot): node.step(.received(.promise(key, ballot, nil), from: send.to))
                case .accept(let key, let value): node.step(.received(.accepted(key, value.ballot), from: send.to))
                default: break
                }
            }
            node.wait(milliseconds: 1)
        }
        guard kind == "n" else { return #expect(node.ballotsPrepared(at: NodeID(3)) == prepared) }
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 512)
        #expect(node.sends.count { if case .chosen = $0.message { $0.to == NodeID(3) } else { false } } == 512)
        node.forgetOutput()
        proposeOne()
        #expect(node.ballotsPrepared(at: NodeID(3)).count == 1)
        node.wait(milliseconds: 2_500)
        #expect(
            node.sends.contains {
                if case .prepare(let key, _) = $0.message {
                    $0.to == NodeID(3) && key != TestReplica.key
                } else {
                    false
                }
            }
        )
    }

    @Test(
        "An attempt that loses to a fence is retried at once, and one that loses to a rival yields",
        arguments: [true, false]
    )
    func fence(isFence: Bool) throws {
        proposeOne()
        let first = try #require(prepared.first)
        let seen = isFence ? Ballot.floor(epoch: 1, round: 50) : Ballot(epoch: 1, round: 50, node: NodeID(2))
        for peer in [NodeID(2), NodeID(3)] {
            node.step(.received(.refused(TestReplica.key, first, seen: seen), from: peer))
        }
        #expect(prepared.count == (isFence ? 2 : 1))
    }
}
