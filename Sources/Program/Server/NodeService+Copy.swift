import Logging
import Node
import Paxos
import PeerTransport
import Registry
import Replication
import Storage

extension NodeService {
    /// Opens the store. A newly added node gets the files of the first voter that offers them, which is much faster
    /// than adopting each record. If none does, the node catches up from the peers' replication logs.
    func openOrCopyStore(_ keyring: Keyring) async throws -> Store {
        var store = try openOwnStore(keyring)
        guard store.isNew else { return store }
        let membership = try (store.recover().membership ?? configuration.membership()).moving(configuration.moves)
        guard let own = membership.member(configuration.nodeID), !own.isVoter else { return store }
        let transport = try transportConfiguration(membership, isHandedOver: true)
        // Another company's index has its private data, and lacks this one's.
        for voter in membership.members where voter.isVoter && voter.owner?.company == own.owner?.company {
            var logger = logger
            logger[metadataKey: "peer.id"] = "\(voter.node)"
            do {
                try await Self.copy(from: voter.node, over: transport, into: store, logger: logger)
            } catch {
                logger.warning("could not copy a peer's store", metadata: ["reason": "\(error)"])
            }
            // Even an attempt that failed may have closed or replaced the store.
            store.close()
            store = try openOwnStore(keyring)
            guard store.isNew else { return store }
        }
        logger.notice("no peer sent its store, so this node copies the records one by one")
        return store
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
        logger.notice("verifying the copy's checksums")
        try copy.install()
        logger.notice("copied a peer's store", metadata: ["total.mb": "\(copy.totalBytes >> 20)"])
    }
}
