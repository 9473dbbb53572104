import Paxos
import Replication
import Testing

@Suite("Settled ranges")
struct SettledRangesTests {
    private let first = NodeID(2)
    private let second = NodeID(3)
    private let accepted = TestReplica.accepted(by: NodeID(2), round: 3)

    private func key(_ line: Int, office: Int = 0) -> RegisterKey {
        RegisterKey("n\(12_122_200_000 + office * 10_000 + line)")
    }

    private func ballot(_ round: Int) -> Ballot { Ballot(epoch: 1, round: UInt64(round + 1), node: first) }

    /// A whole feed of a hundred positions.
    private func feed(of node: NodeID, _ lines: Range<Int>, _ ballot: Ballot, _ version: Version?) -> ReplicaInput {
        let entries = zip(1..., lines).map { FeedEntry(sequence: $0, key: key($1), ballot: ballot, version: version) }
        let store = StoreID(UInt64(node.rawValue))
        return .received(.feed(store: store, after: 0, entries: entries, next: 100, head: 100), from: node)
    }

    /// Returns a node that has received 100 numbers from the first peer and has requested the second peer's feed.
    private func caughtUp() -> TestReplica {
        var node = TestReplica(voters: 3, recent: 1)
        for peer in [first, second] { node.heartbeat(from: peer, settledThrough: 100) }
        node.wait(milliseconds: 100)
        node.step(feed(of: first, 0..<100, accepted.ballot, accepted.version))
        return node
    }

    @Test("Entries repeated in a second feed need no disk lookup")
    func sparesDisk() {
        var node = caughtUp()
        let before = node.rows.lookUps
        node.step(feed(of: second, 1..<100, accepted.ballot, nil))
        #expect(node.rows.lookUps == before)
        #expect(node.writes.contains(.cursor(StoreID(3), 100)))
    }

    @Test(
        "Another number under that ballot, and a later ballot of a known number, are fetched",
        arguments: [true, false]
    )
    func fetchesTheRest(isLater: Bool) {
        var node = caughtUp()
        node.step(isLater ? feed(of: second, 5..<6, ballot(9), nil) : feed(of: second, 1..<101, accepted.ballot, nil))
        #expect(node.pulls(from: second) == [0, 0])
        #expect(!node.writes.contains(.cursor(StoreID(3), 100)))
    }

    @Test("An open acceptance under that ballot is settled by the feed")
    func settlesWhatIsOpen() {
        var node = caughtUp()
        node.step(.received(.accept(key(100), accepted), from: first))
        #expect(node.rows.unsettled == [key(100)])
        node.step(feed(of: second, 1..<101, accepted.ballot, nil))
        #expect(node.rows.unsettled.isEmpty)
    }

    @Test("It contains only entries that were added", arguments: [1, 3, 50])
    func invariant(limit: Int) {
        var random = SplitMix64(seed: UInt64(limit))
        var ranges = SettledRanges(limit: limit, seed: 1)
        var noted: Set<[Int]> = []
        var found = 0
        func draw() -> [Int] { [UInt64(70), 4, 3].map { Int(random.next() % $0) } }
        for _ in 0..<500 {
            let new = draw()
            ranges.note(key(new[0], office: new[1]), ballot(new[2]))
            noted.insert(new)
            for asked in (0..<40).map({ _ in draw() })
            where ranges.contains(key(asked[0], office: asked[1]), ballot(asked[2])) {
                #expect(noted.contains(asked))
                found += 1
            }
        }
        #expect(found > 0)
    }

    @Test("The oldest range is evicted first, and never for a ballot with only one register")
    func bounded() {
        var ranges = SettledRanges(limit: 2, seed: 1)
        for office in 0..<3 {
            for line in 0..<2 { ranges.note(key(line, office: office), ballot(office)) }
        }
        for office in 3..<9 { ranges.note(key(1, office: office), ballot(office)) }
        let remembered = (0..<9).filter { ranges.contains(key(1, office: $0), ballot($0)) }
        #expect(remembered == [1, 2])
    }
}
