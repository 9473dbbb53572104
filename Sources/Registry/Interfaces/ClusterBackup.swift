import Numbering
import Paxos
import Replication

/// Writes what the cluster has decided into a file on this node. The node implements it; tests have none.
public protocol ClusterBackup: Sendable {
    /// Starts a backup, unless one is in progress.
    func start()

    /// The backup that was asked for last; `nil` before the first one.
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
    /// Registers written.
    public var registers: UInt64 = 0
    /// Their versions, the present ones included.
    public var versions: UInt64 = 0
    /// Earlier versions that no reachable node has.
    public var missingVersions: UInt64 = 0
    public var bytes: UInt64 = 0
    /// SHA-256 over everything in the file, in hexadecimal digits, once it is done.
    public var digest: String?
    /// Why it failed, in a sentence for the operator.
    public var problem: String?

    public init(file: String) {
        self.file = file
    }
}
