import Numbering
import Paxos
import Replication

/// Compares what the nodes hold. The node implements it; tests have none.
public protocol ClusterAudit: Sendable {
    /// Starts a full-speed anti-entropy run against all peers, unless one is in progress.
    func start()

    /// The comparison that was asked for last; `nil` before the first one.
    var report: AuditReport? { get }

    /// Registers for which, since the start of this node, two values under one ballot were found: what must never happen.
    var conflicts: Int { get }
}

/// An implementation for a node with no peers to compare with.
public struct NoAudit: ClusterAudit {
    public init() {}

    public func start() {}

    public var report: AuditReport? { nil }

    public var conflicts: Int { 0 }
}

/// The progress and findings of an anti-entropy run that compares this node's records with its peers'.
public struct AuditReport: Sendable {
    public struct Finding: Hashable, Sendable {
        public let difference: RegisterDifference
        /// Who was compared with.
        public let neighbour: NodeID
        public var isRepaired = false

        public init(difference: RegisterDifference, neighbour: NodeID) {
            self.difference = difference
            self.neighbour = neighbour
        }
    }

    public var isRunning = true
    /// Registers looked at, on this node.
    public var checked: UInt64 = 0
    /// The peers that answered every query.
    public var compared: [NodeID] = []
    /// Members that could not be asked, or stopped answering.
    public var missing: [NodeID] = []
    /// Differences that stayed for some seconds.
    public var findings: [Finding] = []

    public init() {}
}
