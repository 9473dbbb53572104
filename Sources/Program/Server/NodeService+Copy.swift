import Logging
import Node
import Paxos
import PeerTransport
import Replication
import Storage

extension NodeService {
    /// Gives a newly added node the files of the first voter that offers them, which is much faster than adopting each
    /// record. If none does, the store stays empty, and the node catches up from the peers' replication logs.
    func copyStoreIfNew() async throws {
        let membership = try configuration.membership()
        guard membership.member(configuration.nodeID)?.isVoter == false else { return }
        let transport = try transportConfiguration(membership, isHandedOver: true)
        for voter in membership.members where voter.isVoter {
            let store = try openOwnStore()
            defer { store.close() }
            guard store.isNew else { return }
            var logger = logger
            logger[metadataKey: "peer.id"] = "\(voter.node)"
            do {
                return try await Self.copy(from: voter.node, over: transport, into: store, logger: logger)
            } catch {
                logger.warning("could not copy a peer's store", metadata: ["reason": "\(error)"])
            }
        }
        logger.notice("no peer sent its store, so this node copies the records one by one")
    }

    private static func copy(
        from peer: NodeID,
        over transport: PeerTransportConfiguration,
        into store: Store,
        logger: Logger
    ) async throws {
        let copy = try IncomingCopy(for: store)
        var nextReport = ContinuousClock.now
        try await transport.downloadStore(from: peer) { bytes in
            try copy.write(bytes)
            guard .now >= nextReport else { return }
            nextReport = .now + .seconds(10)
            logger.notice(
                "copying a peer's store",
                metadata: ["received.mb": "\(copy.receivedBytes >> 20)", "total.mb": "\(copy.totalBytes >> 20)"]
            )
        }
        try copy.install()
        logger.notice("copied a peer's store", metadata: ["total.mb": "\(copy.totalBytes >> 20)"])
    }
}
