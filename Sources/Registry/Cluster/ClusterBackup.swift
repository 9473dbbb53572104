import Numbering
import Paxos
import Replication

/// Writes the cluster's committed data to a file on this node. The node implements this protocol.
public protocol ClusterBackup: Sendable {
    /// Starts a backup, unless a backup is already in progress.
    func start()

    /// The report of the most recently requested backup, or `nil` if none has been requested.
    var report: BackupReport? { get }
}

/// An implementation for a node with no backup destination.
public struct NoBackup: ClusterBackup {
    public init() {}

    public func start() {}

    public var report: BackupReport? { nil }
}

/// The progress of a backup.
public struct BackupReport: Sendable {
    public enum State: String, Sendable {
        case running
        case done
        case failed
    }

    public var state = State.running
    /// The path on the node's file system. The file exists only once the backup is complete.
    public let file: String
    /// The number of records written.
    public var registers: UInt64 = 0
    /// The number of versions in the backup, including the current ones.
    public var versions: UInt64 = 0
    /// The number of earlier versions that are missing from the backup because no reachable node has them.
    public var missingVersions: UInt64 = 0
    public var bytes: UInt64 = 0
    /// The hexadecimal SHA-256 digest of the file's contents, available once the backup is complete.
    public var digest: String?
    /// A sentence that tells the operator why the backup failed.
    public var problem: String?

    public init(file: String) {
        self.file = file
    }
}
