import Logging
import Paxos
import Replication

extension ReplicaEvent {
    /// Logs the event for the node's operator.
    func log(of node: NodeID, to logger: Logger) {
        switch self {
        case .quorumReachable:
            logger.notice("a majority of the nodes is reachable: changes are possible")
        case .quorumLost:
            logger.warning("can't reach a majority of the nodes: changes are rejected and reads are local only")
        case .storageLost:
            logger.error(
                "too few nodes can store changes: their disks are full or unresponsive. Only reads are possible"
            )
        case .storageFound:
            logger.notice("enough nodes can store changes again")
        case .catchingUp(let node, let behind):
            logger.notice("catching up", metadata: ["peer.id": "\(node)", "feed.behind": "\(behind)"])
        case .caughtUp(let node, let adopted):
            logger.notice("caught up", metadata: ["peer.id": "\(node)", "feed.adopted": "\(adopted)"])
        case .quarantined(let has, let had):
            logger.critical(
                """
                this node's store is missing writes that it acknowledged to other nodes: it was restored from a copy \
                or lost its most recent writes. The node is in quarantine permanently: it still replicates and serves \
                data, but does not vote. Replace this node with a new node that has an empty data directory. Never \
                start a node from a backup.
                """,
                metadata: [
                    "feed.position": "\(has.feedSequence)", "feed.seen": "\(had.feedSequence)",
                    "round.bound": "\(has.roundBound)", "round.seen": "\(had.roundBound)",
                ]
            )
        case .peerQuarantined(let peer):
            logger.error(
                "another node has lost data and is in quarantine: replace it with `e164 cluster replace`",
                metadata: ["peer.id": "\(peer)"]
            )
        case .forked(let key, let version):
            logger.critical(
                """
                a record has forked, because a node voted after it had lost data. This node keeps the value that was \
                displaced: see `e164 cluster fork list`
                """,
                metadata: ["register.key": "\(key)", "version.displaced": "\(version)"]
            )
        case .membershipChosen(let membership):
            let voters = membership.quorum.voters.map(\.description).joined(separator: " ")
            logger.notice(
                "the cluster's membership has changed",
                metadata: ["epoch": "\(membership.epoch)", "voters": "\(voters)"]
            )
            if membership.member(node) == nil {
                logger.warning("this node is no longer a member of the cluster and can be stopped")
            }
        case .epochEntered(let membership):
            logger.notice("epoch entered", metadata: ["epoch": "\(membership.epoch)"])
        case .clockOff(let other, let standing):
            let offset = Double(standing.offsetMicroseconds / 1_000) / 1_000
            guard other == node else {
                logger.warning(
                    "another node's clock is off",
                    metadata: ["peer.id": "\(other)", "clock.offset.seconds": "\(offset)"]
                )
                return
            }
            logger.error(
                """
                this node's clock is off: correct it, preferably with NTP. Until the clock is corrected, this node \
                uses its peers' time and relies on its peers to complete due ports and to end expired reservations and \
                aging periods
                """,
                metadata: ["clock.offset.seconds": "\(offset)"]
            )
        case .clockRight(let other):
            guard other == node else {
                logger.notice("another node's clock is correct again", metadata: ["peer.id": "\(other)"])
                return
            }
            logger.notice("this node's clock is correct again")
        case .settling(let count):
            logger.info("settling changes that other nodes left unfinished", metadata: ["register.count": "\(count)"])
        }
    }
}
