import Paxos
import Replication
import Testing

@Suite("The owners in a membership")
struct MembershipOwnerTests {
    @Test(
        "Either every member has an owner with a key of its own or none has, and an owner never changes",
        arguments: 0..<50
    )
    func invariant(seed: Int) throws {
        var random = SplitMix64(seed: UInt64(seed))
        var membership = Membership(
            epoch: 1,
            members: (1...3).map { .init(node: NodeID($0), store: StoreID(UInt64($0))) }
        )
        var known: [NodeID: Membership.Owner] = [:]
        func owner() -> Membership.Owner? {
            random.next() % 6 == 0
                ? nil : Membership.Owner(company: "c\(random.next() % 3)", key: "k\(random.next() % 20)")
        }
        for _ in 0..<100 {
            let nodes = membership.members.map(\.node)
            let some = nodes[Int(random.next() % UInt64(nodes.count))]
            var new = Membership.Member(
                node: NodeID(membership.largestNode.rawValue + 1),
                store: StoreID(random.next())
            )
            new.owner = owner()
            let changes: [MembershipChange] = [
                .add(new), .promote(some, replacing: nil), .remove(some),
                .share(nodes.reduce(into: [:]) { $0[$1] = owner() }),
            ]
            membership = (try? membership.applying(changes[Int(random.next() % 4)])) ?? membership
            let keys = Set(membership.members.compactMap(\.owner?.key))
            #expect(keys.count == (known.isEmpty && !membership.isShared ? 0 : membership.members.count))
            for member in membership.members {
                #expect(known[member.node] ?? member.owner == member.owner)
                known[member.node] = member.owner
            }
            #expect(Membership(content: membership.content) == membership)
        }
        #expect(membership.isShared)
    }

    @Test("No configuration overrides a stored membership with owners", arguments: [UInt32(2), 99])
    func editedConfiguration(epoch: UInt32) throws {
        let member = Membership.Member(node: NodeID(1), store: StoreID(1))
        let stored = try Membership(epoch: 1, members: [member]).applying(
            .share([member.node: .init(company: "a", key: "k")])
        )
        let configuration = ReplicaConfiguration(
            node: member.node,
            store: member.store,
            membership: Membership(epoch: epoch, members: [member]),
            seed: 0,
            hash: { _, _, _ in .none }
        )
        let recovered = RecoveredState(membership: stored)
        var replica = Replica(
            configuration: configuration,
            recovered: recovered,
            reader: NoRegisters(),
            now: Moment(microseconds: 0)
        )
        #expect(replica.status.latest == stored)
        // A peer whose store is from before sharing does announce its configuration.
        replica.step(.received(.membership(configuration.membership), from: NodeID(2)), now: Moment(microseconds: 0))
        #expect(replica.status.latest == stored)
    }

    private struct NoRegisters: StoreReader {
        func register(_ key: RegisterKey) -> StoredRegister? { nil }
        func touched(in range: RegisterRange) -> RangeMap? { RangeMap() }
    }
}
