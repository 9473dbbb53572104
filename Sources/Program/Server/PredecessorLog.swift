import Logging
import Numbering
import Paxos
import Registry
import Replication

/// Logs the local settings that the node which this node replaced had, and this node lacks.
struct PredecessorLog: Sendable {
    let registry: Registry
    let logger: Logger

    func noteMissing(in file: NodeFile) async {
        guard let predecessor = await predecessor(comparedWith: file), !predecessor.missingSettings.isEmpty
        else { return }
        logger.warning(
            "the node that this node replaced had settings that node.yaml lacks: add those that you need, and restart",
            metadata: [
                "predecessor.id": "\(predecessor.node)",
                "settings": "\(predecessor.missingSettings.joined(separator: "; "))",
            ]
        )
    }

    /// A node has no predecessor until it is promoted, and its store can get the promotion a few seconds later. Nothing
    /// signals either.
    private func predecessor(comparedWith file: NodeFile) async -> Predecessor? {
        var triesLeft = 60
        while triesLeft > 0 {
            if registry.records.status.isQuorumReachable {
                if let predecessor = registry.nodes.predecessor(comparedWith: file) { return predecessor }
                triesLeft -= 1
            }
            guard (try? await Task.sleep(for: .milliseconds(500))) != nil else { break }
        }
        return nil
    }
}
