import Paxos
import Replication
import Wire

extension ReplicaStatus {
    /// Returns the status of a real replica that has just started. `peersPosition` is the end of its peers' logs, or
    /// `nil` if it doesn't hear from them.
    static func of(
        _ node: NodeID,
        among voters: [NodeID],
        learners: Set<NodeID>,
        peersPosition: UInt64?,
        at lastPosition: UInt64,
        isDiskFull: Bool
    ) -> ReplicaStatus {
        let configuration = ReplicaConfiguration(
            node: node,
            store: StoreID(7),
            membership: Membership(
                epoch: 1,
                members: voters.map { voter in
                    let store = StoreID(UInt64(voter.rawValue))
                    return Membership.Member(node: voter, store: store, isVoter: !learners.contains(voter))
                }
            ),
            seed: 0,
            hash: VersionHash.hash
        )
        let recovered = RecoveredState(feedSequence: lastPosition)
        let moment = Moment(microseconds: 0)
        var replica = Replica(configuration: configuration, recovered: recovered, reader: NoRegisters(), now: moment)
        for peer in voters where peer != node {
            guard let peersPosition else { break }
            let heartbeat = Heartbeat(
                store: StoreID(UInt64(peer.rawValue)),
                round: 0,
                settledThrough: peersPosition,
                sentAt: moment,
                echo: nil,
                run: 1,
                answeredRun: replica.run,
                witness: StoreWitness.none,
                seen: [:],
                epoch: 1
            )
            replica.step(.linkUp(peer), now: moment)
            replica.step(.received(.heartbeat(heartbeat), from: peer), now: moment)
        }
        if isDiskFull { replica.step(.stop(.diskFull), now: moment) }
        return replica.status
    }
}

/// A store with nothing in it.
private struct NoRegisters: StoreReader {
    func register(_ key: RegisterKey) -> StoredRegister? { nil }
    func touched(in range: RegisterRange) -> RangeMap { RangeMap() }
}
