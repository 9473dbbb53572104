import Numbering
import Paxos
import Replication

/// Whether the cluster makes scheduled backups.
public enum BackupCoverage: Hashable, Sendable {
    case scheduled
    /// No member makes them. `formerNode` is the last removed node that did.
    case missing(formerNode: NodeID?)
}

extension Nodes {
    /// Judges by the files that the nodes have described. The value is `nil` if an undescribed file could change it.
    public var backupCoverage: BackupCoverage? {
        let membership = records.status.latest
        func makesBackups(_ node: NodeID) -> Bool { record(of: node)?.file?.settings["backup.everyHours"] != nil }
        if membership.members.contains(where: { makesBackups($0.node) }) { return .scheduled }
        guard membership.members.allSatisfy({ !$0.isVoter || record(of: $0.node)?.file != nil }) else { return nil }
        let latest = (1...membership.largestNode.rawValue).reversed().prefix(Membership.memberLimit)
        return .missing(formerNode: latest.map { NodeID($0) }.first(where: makesBackups))
    }
}
