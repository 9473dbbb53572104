import Paxos
import Replication
import Testing

/// The index finds the rows to delete by this rule.
@Suite("I28: an acceptance brings the chosen version that it replaces")
struct ReplacedVersionTests {
    private let key = TestReplica.key
    private let first = TestReplica.accepted(by: NodeID(2), round: 5)

    /// Returns the writes of accepting a version over `first`.
    private func writes(accepting version: Version, isFirstChosen: Bool = true) -> [StoreWrite] {
        var test = TestReplica(voters: 3)
        test.receive(.accept(key, first), from: NodeID(2))
        if isFirstChosen { test.receive(.chosen(key, first.ballot), from: NodeID(2)) }
        test.forgetOutput()
        let ballot = Ballot(epoch: 1, round: 9, node: NodeID(3))
        test.receive(.accept(key, Accepted(ballot: ballot, version: version)), from: NodeID(3))
        return test.writes
    }

    private func base(in writes: [StoreWrite]) -> Version? {
        if case .accept(_, _, _, let base)? = writes.last { base } else { nil }
    }

    @Test("As its base, whether or not the node knew it to be chosen", arguments: [true, false])
    func successor(isFirstChosen: Bool) {
        let second = Version(number: 2, base: first.version.hash, content: [2], hash: ValueHash(high: 2, low: 3))
        #expect(base(in: writes(accepting: second, isFirstChosen: isFirstChosen)) == first.version)
    }

    @Test("In the write just before, if it skips a version or repeats that one")
    func withoutBase() {
        let third = Version(number: 3, base: ValueHash(high: 2, low: 3), content: [3], hash: ValueHash(high: 3, low: 5))
        for writes in [third, first.version].map({ writes(accepting: $0) }) {
            #expect(base(in: writes) == nil && writes.dropLast().last == .history(key, first.version))
        }
        #expect(!writes(accepting: third, isFirstChosen: false).contains(.history(key, first.version)))
    }
}
