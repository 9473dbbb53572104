import Foundation
import Logging
import NIOCore
import Node
import Numbering
import Paxos
import PeerTransport
import Replication
import Storage
import Wire

extension NodeService {
    /// Creates the gate that can disconnect this node, if the configuration allows experiments.
    func openGate() -> ExperimentGate? {
        guard configuration.development?.experiment ?? false else { return nil }
        logger.warning("the experiment page can disconnect nodes: do not use it in production")
        return ExperimentGate(node: configuration.nodeID)
    }

    func openReplica(
        _ store: Store,
        _ recovered: RecoveredState,
        _ outlet: PeerOutlet,
        _ gate: ExperimentGate?,
        on threads: any EventLoopGroup
    ) throws -> ReplicaDriver {
        let (node, logger) = (configuration.nodeID, logger)
        let file = MembershipFile(configuration, beside: path)
        let replica = ReplicaDriver(
            configuration: try replicaConfiguration(store),
            store: store,
            recovered: recovered,
            eventLoop: threads.next(),
            logger: logger,
            sender: { messages, peer, lane in
                if gate?.passes(messages, to: peer) ?? true { outlet.send(messages, to: peer, in: lane) }
            },
            onMembership: { membership, isHandedOver in
                file.write(membership)
                do {
                    try outlet.connect(node, to: membership, isHandedOver: isHandedOver)
                } catch {
                    logger.critical(
                        "the new membership contains an invalid address",
                        metadata: ["reason": "\(error)"]
                    )
                }
            },
            onViolation: { violation in
                logger.critical("a safety rule was broken: stopping the node", metadata: ["violation": "\(violation)"])
                exit(70)
            }
        )
        file.write(replica.status.latest)
        return replica
    }

    private func replicaConfiguration(_ store: Store) throws -> ReplicaConfiguration {
        var replica = ReplicaConfiguration(
            node: configuration.nodeID,
            store: store.identity.store,
            membership: try configuration.membership(),
            seed: UInt64.random(in: 0...UInt64.max),
            hash: { VersionHash.hash(number: $0, base: $1, content: $2) }
        )
        // An open peer connection loses no messages, so a late response means that the peer is busy, and a retry would
        // only add to its work. A large import on a loaded machine delays responses by more than a second.
        replica.timing.attempt = 3_000_000
        replica.timing.silence = 3_000_000
        replica.limits.takesUnusedRanges = true
        // Under full load, this node must read a peer's replication log while the registers that it lists are still in
        // the in-memory table of recent ballots (about 12 MB). Otherwise each entry would need a store lookup, which
        // would take a tenth of the replica's time.
        replica.timing.pullInterval = 250_000
        replica.limits.recent = 1 << 18
        replica.moves = configuration.moves
        return replica
    }

    /// Opens the connections to the other nodes.
    func openPeers(
        _ store: Store,
        _ replica: ReplicaDriver,
        _ admission: PeerAdmission,
        _ gate: ExperimentGate?,
        on threads: any EventLoopGroup
    ) throws -> PeerTransport {
        let status = replica.status
        let settings = try transportConfiguration(status.latest, isHandedOver: status.next == nil)
        let transport = try PeerTransport(
            configuration: settings,
            codec: PeerCodec(
                encode: { PeerBatchCodec.encode($0) },
                decode: { try PeerBatchCodec.decode($0) }
            ),
            receiver: gate.map { GatedReceiver(gate: $0, receiver: replica) as any PeerReceiver } ?? replica,
            isKnownStore: { replica.status.isKnown($1, of: $0) },
            whyTooOld: { admission.whyTooOld($0, $1) },
            offer: LearnerOffer(store: store, replica: replica, logger: logger),
            group: threads,
            logger: logger
        )
        transport.update(status.latest, peers: settings.peers)
        return transport
    }

    func transportConfiguration(_ membership: Membership, isHandedOver: Bool) throws -> PeerTransportConfiguration {
        var limits = PeerLimits()
        limits.inboundConnections = budget.unverifiedPeers
        var settings = PeerTransportConfiguration(
            clusterID: configuration.cluster,
            epoch: membership.epoch,
            node: configuration.nodeID,
            store: try configuration.ownStore(),
            listenAddress: PeerAddress(
                host: ListeningHost.address(for: configuration.peer.host),
                port: configuration.peer.port
            ),
            peers: try membership.addresses(but: configuration.nodeID, isHandedOver: isHandedOver),
            credentials: peerFiles,
            limits: limits,
            program: PeerProgram(version: Self.version, level: FeatureLevel.current.rawValue)
        )
        settings.memberKeys = MemberKeys(membership)
        return settings
    }

    var peerFiles: PeerCredentialFiles { configuration.peerFiles(beside: path) }
}
