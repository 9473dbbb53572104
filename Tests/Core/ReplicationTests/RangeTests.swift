import Paxos
import Replication
import Testing

/// Range promises. The tests play the role of the node's peers.
@Suite("Range promises")
struct RangeTests {
    private static func key(_ suffix: Int) -> RegisterKey { RegisterKey("n1212555\(suffix)") }

    private static let range = RegisterRange(checking: RegisterKey("n1212555"))

    @Test("A number or thousands-block belongs to the range named by all but its last four digits")
    func places() throws {
        let place = try #require(RangeTests.key(1234).place)
        #expect(place.range == RangeTests.range && place.index == 1234)
        let block = try #require(RegisterKey("b1212736-5").place)
        #expect(block.range == RegisterRange(checking: RegisterKey("b1212")) && block.index == 7365)
        for key in ["n12125550000", "n12125559999", "n4930123456781234", "b1212736-5", "b1212000-0"].map({
            RegisterKey($0)
        }) {
            let place = try #require(key.place)
            #expect(place.range.key(at: place.index) == key)
        }
        #expect(RegisterKey("b12125550123").place == nil)
        #expect(RegisterKey("k12125550123").place == nil)
        #expect(RegisterKey("n121255501x3").place == nil)
        #expect(RegisterRange(checking: RegisterKey("k1212555")) == nil)
        #expect(RegisterRange(checking: RegisterKey("n12")) == nil)
    }

    @Test("Each position in an area code's range is one block or CO code, ranked in key order")
    func wholeCodes() throws {
        let range = try #require(RegisterKey("b1212736").place?.range)
        #expect(range == RegisterRange(checking: RegisterKey("b1212")))
        #expect(range.places.count == 11_000 && range.key(at: 10_036) == RegisterKey("b1212036"))
        let keys = range.places.map(range.key)
        #expect(keys.map { $0.place?.index } == Array(range.places) && keys.allSatisfy { $0.place?.range == range })
        let ranks = keys.sorted().compactMap { $0.place?.rank }
        #expect(ranks == ranks.sorted())
        for other in ["b121273", "b12127366", "b121273x", "b1212-36", "o1212736"] {
            #expect(RegisterKey(other).place == nil, "\(other)")
        }
        #expect(RangeTests.range?.places.count == 10_000)
    }

    @Test("A promise for an area code's blocks covers its CO codes and lists the touched ones")
    func promiseOfWholeCodes() throws {
        var test = TestReplica(voters: 3)
        let (taken, free) = (RegisterKey("b1212736"), RegisterKey("b1212737"))
        let range = try #require(taken.place?.range)
        let low = TestReplica.accepted(by: NodeID(2), round: 5)
        let high = Ballot(epoch: 1, round: 9, node: NodeID(3))
        test.receive(.accept(taken, low), from: NodeID(2))
        test.receive(.prepareRange(range, high), from: NodeID(3))
        #expect(test.sends.last?.message == .promiseRange(range, high, touched: RangeMap(places: [10_736])))
        test.receive(.accept(free, low), from: NodeID(2))
        #expect(test.sends.last?.message == .refused(free, low.ballot, seen: high))
    }

    @Test("A range map supports insertion and union")
    func maps() {
        var map = RangeMap()
        map.insert(0)
        map.insert(10_999)
        var other = RangeMap()
        other.insert(64)
        other.formUnion(map)
        #expect(
            [0, 64, 10_999].allSatisfy(other.contains) && !other.contains(1) && map.words.count == RangeMap.wordLimit
        )
    }

    @Test("After a few requests a node asks for the range, then proposes without phase 1")
    func fastPath() throws {
        var test = TestReplica(voters: 3)
        let ballot = try ask(&test)
        test.receive(.promiseRange(try #require(RangeTests.range), ballot, touched: RangeMap()), from: NodeID(2))
        // The request that was waiting uses the range's ballot, and so does a new one.
        #expect(test.accepts.last?.ballot == ballot)
        test.forgetOutput()
        test.claim(RangeTests.key(2000))
        #expect(test.prepares.isEmpty)
        #expect(test.accepts.map(\.ballot) == [ballot])
    }

    @Test(
        "The first request takes a range, unless that has many rows or another node holds it",
        arguments: [(false, false), (true, false), (false, true)]
    )
    func unused(isFull: Bool, isHeld: Bool) throws {
        var test = TestReplica(voters: 3, takesUnusedRanges: true)
        let range = try #require(RangeTests.range)
        if isHeld { test.receive(.prepareRange(range, Ballot(epoch: 1, round: 9, node: NodeID(3))), from: NodeID(3)) }
        test.rows.scansSlowly = isFull
        test.claim(RangeTests.key(2000))
        let asks = test.sends.contains { if case .prepareRange = $0.message { true } else { false } }
        #expect(asks == !(isFull || isHeld) && test.prepares.isEmpty == asks)
    }

    @Test("A request waiting for an unanswered range ends at its deadline", arguments: [300, 1_000, 2_500])
    func deadline(milliseconds: Int) throws {
        var test = TestReplica(voters: 3)
        _ = try ask(&test)
        let deadline = test.now.advanced(byMicroseconds: UInt64(milliseconds) * 1_000)
        test.step(.propose(request: 1, RangeTests.key(2000), .first, deadline: deadline))
        test.wait(milliseconds: milliseconds - 1)
        #expect(!test.endings.contains { $0.request == 1 })
        test.wait(milliseconds: 1)
        #expect(test.endings.first { $0.request == 1 }?.outcome == .refused(.noQuorum))
    }

    @Test("A range's ballot is used only once per register")
    func once() throws {
        var test = TestReplica(voters: 3)
        let ballot = try ask(&test)
        test.receive(.promiseRange(try #require(RangeTests.range), ballot, touched: RangeMap()), from: NodeID(2))
        test.claim(RangeTests.key(2000))
        test.forgetOutput()
        // The first attempt times out, and the next one uses its own ballot.
        test.wait(milliseconds: 2_500)
        test.claim(RangeTests.key(2000))
        #expect(test.accepts.allSatisfy { $0.ballot != ballot })
        #expect(test.prepares.allSatisfy { $0 > ballot } && !test.prepares.isEmpty)
    }

    @Test("A register that a voter reports as touched takes both phases")
    func exceptions() throws {
        var test = TestReplica(voters: 3)
        let ballot = try ask(&test)
        var touched = RangeMap()
        touched.insert(2000)
        test.receive(.promiseRange(try #require(RangeTests.range), ballot, touched: touched), from: NodeID(2))
        test.forgetOutput()
        test.claim(RangeTests.key(2000))
        #expect(test.accepts.isEmpty && test.prepares.count == 1)
    }

    @Test("A range promise refuses lower ballots for each of its registers and lists the touched ones")
    func promise() throws {
        var test = TestReplica(voters: 3)
        let range = try #require(RangeTests.range)
        let low = Ballot(epoch: 1, round: 5, node: NodeID(2))
        let version = TestReplica.accepted(by: NodeID(2), round: 5).version
        let high = Ballot(epoch: 1, round: 9, node: NodeID(3))
        test.receive(.accept(RangeTests.key(1000), Accepted(ballot: low, version: version)), from: NodeID(2))
        test.receive(.prepareRange(range, high), from: NodeID(3))
        var touched = RangeMap()
        touched.insert(1000)
        #expect(test.sends.last?.message == .promiseRange(range, high, touched: touched))
        test.receive(.prepare(RangeTests.key(1001), low), from: NodeID(2))
        #expect(test.sends.last?.message == .refused(RangeTests.key(1001), low, seen: high))
        test.receive(.accept(RangeTests.key(1001), Accepted(ballot: low, version: version)), from: NodeID(2))
        #expect(test.sends.last?.message == .refused(RangeTests.key(1001), low, seen: high))
        test.receive(.accept(RangeTests.key(1001), Accepted(ballot: high, version: version)), from: NodeID(3))
        #expect(test.sends.last?.message == .accepted(RangeTests.key(1001), high))
        test.receive(.prepareRange(range, low), from: NodeID(2))
        #expect(test.sends.last?.message == .refusedRange(range, low, seen: high))
    }

    @Test("A promise that waits for a scan lists the rows that were written before, during and beside it")
    func slowScan() throws {
        var test = TestReplica(voters: 3)
        let range = try #require(RangeTests.range)
        let accepted = TestReplica.accepted(by: NodeID(2), round: 5)
        let (high, higher) = (Ballot(epoch: 1, round: 9, node: NodeID(3)), Ballot(epoch: 1, round: 10, node: NodeID(2)))
        test.rows.scansSlowly = true
        test.holdsWrites = true
        test.receive(.accept(RangeTests.key(1000), accepted), from: NodeID(2))
        test.receive(.prepareRange(range, high), from: NodeID(3))
        test.receive(.accept(RangeTests.key(1001), accepted), from: NodeID(2))
        // Both registers leave memory, and nothing is promised yet.
        test.holdsWrites = false
        test.sync()
        for line in [1000, 1001] { test.receive(.chosen(RangeTests.key(line), accepted.ballot), from: NodeID(2)) }
        #expect(test.sends.contains { $0.message == .accepted(RangeTests.key(1001), accepted.ballot) })
        test.forgetOutput()
        test.step(.scanned(range, RangeMap(places: [7])))
        let touched = RangeMap(places: [7, 1000, 1001])
        #expect(test.sends.map(\.message) == [.promiseRange(range, high, touched: touched)])
        test.receive(.prepareRange(range, higher), from: NodeID(2))
        #expect(test.sends.last?.message == .promiseRange(range, higher, touched: touched))
        #expect(test.rangeScans == [range])
    }

    @Test("A node that loses its range runs waiting requests individually, and pauses before asking again")
    func lost() throws {
        var test = TestReplica(voters: 3)
        let ballot = try ask(&test)
        let seen = Ballot(epoch: 1, round: ballot.round + 50, node: NodeID(3))
        test.forgetOutput()
        for node in [NodeID(2), NodeID(3)] {
            test.receive(.refusedRange(try #require(RangeTests.range), ballot, seen: seen), from: node)
        }
        #expect(!test.prepares.isEmpty && test.prepares.allSatisfy { $0 > seen })
        for suffix in 3000..<3010 { test.claim(RangeTests.key(suffix)) }
        #expect(test.rangeBallots.isEmpty)
    }

    /// Claims registers until the node asks for their range.
    private func ask(_ test: inout TestReplica) throws -> Ballot {
        for suffix in 1000..<1004 { test.claim(RangeTests.key(suffix)) }
        return try #require(test.rangeBallots.last)
    }
}

extension TestReplica {
    /// Proposes the first version of a register.
    fileprivate mutating func claim(_ key: RegisterKey) {
        let deadline = now.advanced(byMicroseconds: 2_000_000)
        step(.propose(request: UInt64(sends.count) + 1_000, key, .first, deadline: deadline))
    }

    /// The proposals sent to peer 2.
    fileprivate var accepts: [Accepted] {
        sends.compactMap { send in
            guard send.to == NodeID(2), case .accept(_, let accepted) = send.message else { return nil }
            return accepted
        }
    }

    fileprivate var prepares: [Ballot] { ballotsPrepared(at: NodeID(2)) }

    fileprivate var rangeBallots: [Ballot] {
        sends.compactMap { send in
            guard send.to == NodeID(2), case .prepareRange(_, let ballot) = send.message else { return nil }
            return ballot
        }
    }
}

extension Change {
    /// Writes a first version, and leaves an existing one unchanged.
    fileprivate static let first = Change(remembered: nil) { $0 == nil ? [1] : nil }
}
