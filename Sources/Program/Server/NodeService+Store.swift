import Foundation
import Logging
import Numbering
import Node
import Paxos
import Registry
import Replication
import Storage
import Wire

extension NodeService {
    /// Opens the data directory, and checks that it belongs to this node.
    func openOwnStore(_ keyring: Keyring) throws -> Store {
        let store = try Store.open(
            at: configuration.resolve(configuration.data, beside: path),
            expecting: (configuration.cluster, configuration.nodeID),
            options: StoreOptions(hotKind: RegisterKind.block.letter.asciiValue, openFileLimit: budget.storeFiles),
            indexRules: .registry(keyring),
            // Exit immediately, because cleanup might write to the store.
            onFatal: { [logger] error in
                logger.critical("\(error.message)")
                _exit(70)
            }
        )
        guard try store.identity.store == configuration.ownStore() else {
            throw ConfigurationError(
                """
                the data directory holds the store \(store.identity.store), but the configuration expects the store \
                \(try configuration.ownStore()). The existing store belongs to a different configuration of this node
                """
            )
        }
        return store
    }

    /// Opens the store and recovers its state.
    func openStore(_ keyring: Keyring) async throws -> (Store, RecoveredState) {
        let store = try await openOrCopyStore(keyring)
        let recovered = store.recover()
        // Otherwise a copy of a store from before sharing would announce any members that its operator lists.
        if try configuration.membership().isShared, recovered.membership?.isShared != true {
            throw ConfigurationError(
                """
                the configuration names the members' companies, but this node didn't join a shared cluster. Remove \
                `company` and `key` from `members`, and the node will learn them from its peers
                """
            )
        }
        if let charter = store.charter {
            let company = recovered.membership?.member(configuration.nodeID)?.owner?.company
            try neededKeys.file.check(keyring, has: charter.keyNames(of: company))
        }
        logger.notice(
            "store open",
            metadata: [
                "store.id": "\(store.identity.store)", "feed.position": "\(recovered.feedSequence)",
                "register.unsettled": "\(recovered.unsettled.count)",
            ]
        )
        if let lost = store.lost {
            logger.critical(
                """
                the database has lost writes because the end of its log is damaged. The node stays in \
                quarantine: it still replicates and serves data, but does not vote. Replace it with \
                a new node and an empty data directory, and check the disk.
                """,
                metadata: ["feed.position": "\(recovered.feedSequence)", "feed.seen": "\(lost.feedSequence)"]
            )
        } else if recovered.isQuarantined {
            logger.critical("this store has lost writes: the node stays in quarantine and must be replaced")
        }
        return (store, recovered)
    }
}
