import Numbering
import Paxos
import Replication

/// The reason that a membership change failed or has an unknown outcome.
public enum MembershipFailure: Error, Sendable {
    case denied(Refusal)
    case notPossible(MembershipError)
    /// Too few of the new voters are available, so the change would stop all writes and could not be undone.
    case noMajority(MembershipOutlook)
    /// A competing membership change was chosen for this epoch.
    case overtaken(epoch: UInt32)
    /// This node could not attempt the change.
    case unavailable
    /// The change may have taken effect, or may still do so.
    case unknown
}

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

    /// Proposes the next epoch's membership, based on the current one. If two operators propose changes at the same
    /// time, only one change succeeds.
    public func changeMembership(
        _ change: MembershipChange,
        caller: Caller
    ) async -> Result<MembershipOutlook, MembershipFailure> {
        if let denial = records.denial(of: .changeMembership, caller: caller, resource: .common) {
            return .failure(.denied(denial))
        }
        let status = records.registers.status
        guard status.next == nil else { return .failure(.unavailable) }
        let next: Membership
        do {
            next = try status.membership.applying(change)
        } catch {
            return .failure(.notPossible(error))
        }
        let level = next.largestNode.featureLevel
        if level > status.membership.largestNode.featureLevel, let refusal = records.upgradeNeeded(for: level) {
            return .failure(.denied(refusal))
        }
        guard status.canChange else { return .failure(.unavailable) }
        let outlook = await outlook(for: next)
        // If this node has been cut off in the meantime, another node may see a majority.
        guard outlook.hasMajority else {
            return .failure(records.status.canChange ? .noMajority(outlook) : .unavailable)
        }
        switch await records.registers.propose(
            Membership.key(next.epoch),
            next.change,
            timeout: records.limits.deactivationStep
        ) {
        case .chosen:
            return .success(outlook)
        case .unchanged(let found):
            // The membership change also counts as successful if another node completed this node's proposal.
            guard found.flatMap({ Membership(content: $0.version.content) }) == next else {
                return .failure(.overtaken(epoch: next.epoch))
            }
            return .success(outlook)
        case .refused:
            return .failure(.unavailable)
        case .unknown:
            return .failure(.unknown)
        }
    }

    /// Starts an anti-entropy run.
    public func startAudit(caller: Caller) -> Result<AuditReport?, Refusal> {
        if let denial = records.denial(of: .changeMembership, caller: caller, resource: .common) {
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
        if let denial = records.denial(of: .changeMembership, caller: caller, resource: .common) {
            return .failure(denial)
        }
        if starts { audit.startFileCheck() }
        return .success(audit.fileCheck)
    }

    /// Starts a backup that includes every change acknowledged so far.
    public func startBackup(caller: Caller) -> Result<BackupReport?, Refusal> {
        if let denial = records.denial(of: .backUpCluster, caller: caller, resource: .common) {
            return .failure(denial)
        }
        backup.start()
        return .success(backup.report)
    }

    /// Returns the report of the most recently requested backup.
    public func backupReport(caller: Caller) -> Result<BackupReport?, Refusal> {
        if let denial = records.denial(of: .backUpCluster, caller: caller, resource: .common) {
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
