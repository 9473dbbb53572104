import Paxos
import Registry
import Replication
import Testing
import Wire

@Suite("Whether a membership change leaves a majority")
struct MembershipOutlookTests {
    enum Health: CaseIterable, Sendable {
        case fine, down, justFailed, full, quarantined
    }

    private struct NoRegisters: StoreReader {
        func register(_ key: RegisterKey) -> StoredRegister? { nil }
        func touched(in range: RegisterRange) -> RangeMap? { RangeMap() }
    }

    /// Node 1's outlook, in a cluster of `voters` followed by one learner. Every node but `sick` is fine.
    private func outlook(
        _ change: MembershipChange,
        voters: UInt16,
        sick: UInt16,
        _ health: Health
    ) throws -> MembershipOutlook {
        let members = (1...voters + 1).map {
            Membership.Member(node: NodeID($0), store: StoreID(UInt64($0)), isVoter: $0 <= voters)
        }
        let membership = Membership(epoch: 1, members: members)
        var replica = Replica(
            configuration: ReplicaConfiguration(
                node: NodeID(1),
                store: StoreID(1),
                membership: membership,
                seed: 0,
                hash: VersionHash.hash
            ),
            recovered: RecoveredState(feedSequence: 0),
            reader: NoRegisters(),
            now: Moment(microseconds: 0)
        )
        var statuses: [ReplicaStatus] = []
        for round in UInt64(1)...2 {
            let now = Moment(microseconds: round)
            for member in members.dropFirst() {
                let state = member.node == NodeID(sick) ? health : .fine
                if state == .down || (state == .justFailed && round == 2) { continue }
                let heartbeat = Heartbeat(
                    store: member.store,
                    round: 0,
                    settledThrough: 0,
                    sentAt: now,
                    echo: nil,
                    run: 1,
                    answeredRun: nil,
                    witness: state == .quarantined ? nil : StoreWitness(feedSequence: 0, roundBound: 0),
                    seen: [:],
                    epoch: 1,
                    canStore: state != .full
                )
                if round == 1 { replica.step(.linkUp(member.node), now: now) }
                replica.step(.received(.heartbeat(heartbeat), from: member.node), now: now)
            }
            statuses.append(replica.status)
        }
        return MembershipOutlook(try membership.applying(change), status: statuses[1], earlier: statuses[0])
    }

    @Test("A voter that can't vote on changes doesn't count, however it failed", arguments: Health.allCases)
    func removal(health: Health) throws {
        #expect(try outlook(.remove(NodeID(2)), voters: 3, sick: 3, health).hasMajority == (health == .fine))
        #expect(try outlook(.remove(NodeID(3)), voters: 3, sick: 3, health).hasMajority)
        #expect(try outlook(.remove(NodeID(4)), voters: 3, sick: 3, health).hasMajority)
        #expect(try outlook(.remove(NodeID(2)), voters: 5, sick: 3, health).hasMajority)
    }

    @Test("A node that is down can be promoted only if the others make a majority")
    func promotion() throws {
        #expect(try !outlook(.promote(NodeID(2), replacing: nil), voters: 1, sick: 2, .down).hasMajority)
        #expect(try !outlook(.promote(NodeID(2), replacing: NodeID(1)), voters: 1, sick: 2, .down).hasMajority)
        #expect(try outlook(.promote(NodeID(4), replacing: nil), voters: 3, sick: 4, .down).hasMajority)
        #expect(try outlook(.promote(NodeID(4), replacing: NodeID(2)), voters: 3, sick: 3, .down).hasMajority)
    }
}
