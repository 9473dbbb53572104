import Numbering
import Paxos
import Replication

/// A node's files, providers and settings are its own company's business.
extension Records {
    /// Whether an administrator is kept from a node, because another member company runs it.
    package func bars(_ caller: Caller, fromNode node: UInt16) -> Bool {
        guard let boundary = caller.enforcedBoundary else { return false }
        return boundary.company != status.latest.member(NodeID(node))?.owner?.company ?? knownCharter?.founder
    }

    /// Returns the refusal of an operation that burdens this node, or shows what only it has.
    func denial(onThisNodeOf operation: Numbering.Operation, caller: Caller) -> Refusal? {
        denial(of: operation, caller: caller, resource: .common)
            ?? (bars(caller, fromNode: node) ? .denied(.otherNode) : nil)
    }
}
