import Numbering
import Paxos
import Replication

/// Runs anti-entropy checks between nodes. The node implements this protocol, and tests run without anti-entropy.
public protocol ClusterAudit: Sendable {
    /// Starts a full-speed anti-entropy run against all peers, unless a run is already in progress.
    func start()

    /// The report of the latest run, or `nil` if there has been no run yet.
    var report: AuditReport? { get }

    /// The number of records that still had two values under one ballot after an attempt to repair them, so that a store
    /// is damaged.
    var conflicts: Int { get }

    /// Starts verifying this node's files at full speed, unless that is already in progress.
    func startFileCheck()

    /// The latest check that was requested, and the damage that any check has found.
    var fileCheck: (report: FileCheckReport?, damage: String?) { get }
}

/// An implementation for a node with no peers to compare with.
public struct NoAudit: ClusterAudit {
    public init() {}

    public func start() {}

    public var report: AuditReport? { nil }

    public var conflicts: Int { 0 }

    public func startFileCheck() {}

    public var fileCheck: (report: FileCheckReport?, damage: String?) { (nil, nil) }
}

/// The progress and findings of an anti-entropy run that compares this node's records with its peers'.
public struct AuditReport: Sendable {
    public struct Finding: Hashable, Sendable {
        public let difference: RegisterDifference
        /// The peer that was compared.
        public let peer: NodeID
        public var isRepaired = false

        public init(difference: RegisterDifference, peer: NodeID) {
            self.difference = difference
            self.peer = peer
        }
    }

    public var isRunning = true
    /// The number of records checked on this node.
    public var checked: UInt64 = 0
    /// The peers that answered every query.
    public var compared: [NodeID] = []
    /// The members that were unreachable or stopped responding.
    public var missing: [NodeID] = []
    /// Differences that persisted for several seconds.
    public var findings: [Finding] = []

    public init() {}
}
