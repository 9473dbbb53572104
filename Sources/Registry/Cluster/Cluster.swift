import Numbering

/// Cluster membership, health and replica consistency.
public final class Cluster: Sendable {
    let records: Records
    /// Runs anti-entropy checks.
    public let audit: any ClusterAudit
    let backup: any ClusterBackup

    init(records: Records, audit: any ClusterAudit, backup: any ClusterBackup) {
        self.records = records
        self.audit = audit
        self.backup = backup
    }

    /// Starts an anti-entropy run.
    public func startAudit(caller: Caller) -> Result<AuditReport?, Refusal> {
        if let denial = records.denial(onThisNodeOf: .changeMembership, caller: caller) {
            return .failure(denial)
        }
        audit.start()
        return .success(audit.report)
    }

    /// Returns the report of the latest anti-entropy run.
    public func auditReport(caller: Caller) -> Result<AuditReport?, Refusal> {
        if let denial = denial(to: caller) { return .failure(denial) }
        return .success(audit.report)
    }

    /// Returns the state of this node's files, after starting to check them if `starts` is true.
    package func fileCheck(starts: Bool, caller: Caller) -> Result<(report: FileCheckReport?, damage: String?), Refusal>
    {
        if let denial = records.denial(onThisNodeOf: .changeMembership, caller: caller) {
            return .failure(denial)
        }
        if starts { audit.startFileCheck() }
        return .success(audit.fileCheck)
    }

    /// Starts a backup that includes every change acknowledged so far.
    public func startBackup(caller: Caller) -> Result<BackupReport?, Refusal> {
        if let denial = records.denial(onThisNodeOf: .backUpCluster, caller: caller) {
            return .failure(denial)
        }
        backup.start()
        return .success(backup.report)
    }

    /// Returns the report of the most recently requested backup.
    public func backupReport(caller: Caller) -> Result<BackupReport?, Refusal> {
        if let denial = records.denial(onThisNodeOf: .backUpCluster, caller: caller) {
            return .failure(denial)
        }
        return .success(backup.report)
    }

    /// Whether a caller may see the nodes' local settings, which only those who replace nodes need.
    public func showsSettings(to caller: Caller) -> Bool {
        records.denial(of: .changeMembership, caller: caller, resource: .common) == nil
    }

    /// Returns the reason that a caller may not view the cluster's status, or `nil` if the caller may.
    public func denial(to caller: Caller) -> Refusal? {
        records.denial(of: .showCluster, caller: caller, resource: .common)
    }
}
