import Logging
import Node
import Numbering
import Paxos
import Registry
import Replication
import Storage
import Wire

extension NodeService {
    /// Rewrites a stopped node's store in the format of the previous release.
    ///
    /// - Parameters:
    ///   - path: The configuration file.
    ///   - progress: Hears how many index rows have been written.
    /// - Throws: `ConfigurationError` or `StoreError`.
    package static func downgrade(configuration path: String, progress: (Int) -> Void) throws {
        let configuration = try NodeConfiguration.loadForServer(path)
        let keyring: Keyring = try NeededKeys(configuration, beside: path).keyring()
        // The store keeps each of its files open.
        _ = DescriptorBudget.raiseLimit()
        try Store.downgrade(
            at: configuration.resolve(configuration.data, beside: path),
            expecting: (configuration.cluster, configuration.nodeID),
            indexRules: .registry(keyring),
            isRead: { !IndexPrefix.added.contains(IndexPrefix(of: $0)) },
            otherRows: { $0.charter.map(keyring.rowsOfMissingKeys) ?? [] },
            progress: progress
        )
    }
}

extension Store {
    /// The charter that a shared cluster's store has.
    var charter: Charter? {
        chosenVersion(RegisterKeys.charter)?.version.flatMap { try? Charter(decoding: $0.content) }
    }
}
