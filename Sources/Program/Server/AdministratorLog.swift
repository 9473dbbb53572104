import Logging
import Numbering
import Registry
import Replication

/// Logs the changes to who is in charge, on whichever node they were made: new memberships and proposals, and the attempts
/// to become a system administrator without a credential.
package struct AdministratorLog: Sendable {
    package static let recovery = "administrator access was recovered with the cluster's CA key"

    private let registry: Registry
    private let logger: Logger
    private let firstEpoch: UInt32

    /// Create the log before the registry starts and the peers connect, so that it misses no recovery.
    init(_ registry: Registry, logger: Logger) {
        self.registry = registry
        self.logger = logger
        firstEpoch = registry.records.status.latest.epoch
        registry.accounts.observeAdministratorResets { account in
            logger.warning(
                "a system administrator's password was reset with a code",
                metadata: ["account": "\(account.mail.text)", "reset.time": "\(account.passwordResetAt ?? .epoch)"]
            )
        }
        registry.proposals.observeNew { proposal in
            logger.notice(
                "a proposal awaits the member companies",
                metadata: ["proposal.id": "\(proposal.id)", "company": "\(proposal.company)"]
            )
        }
        registry.apiKeys.observeRecoveries { key in
            // A node that joins later also learns of recoveries that were dealt with long ago.
            logger.log(
                level: key.revokedAt == nil ? .critical : .notice,
                "\(Self.recovery)",
                metadata: ["key.id": "\(key.id)", "key.created": "\(key.createdAt)"]
            )
        }
    }

    /// Runs until the task is canceled. A node that was offline logs the changes that it missed.
    func noteMembershipChanges() async {
        var logged = firstEpoch
        // The membership changes rarely, so polling is enough.
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            while logged < registry.records.status.latest.epoch,
                let event = await registry.cluster.event(of: logged + 1)
            {
                logged += 1
                var metadata: Logger.Metadata = [
                    "epoch": "\(logged)", "change": "\(event.summary)",
                    "author": "\(event.author?.actor ?? "not recorded")",
                ]
                metadata["company"] = event.company.map { .string($0) }
                logger.notice("an administrator changed the members", metadata: metadata)
            }
        }
    }

    func noteIgnored(_ key: BootstrapKey?, _ account: BootstrapAccount?) async {
        if let key, await registry.ignores(key) { warn("firstKey", ["key.id": "\(key.id)"]) }
        if let account, await registry.ignores(account) { warn("firstAccount", [:]) }
    }

    private func warn(_ setting: String, _ metadata: Logger.Metadata) {
        logger.warning(
            """
            '\(setting)' in node.yaml is ignored, because the cluster was not created with it. To regain access, run \
            e164 cluster recover-access
            """,
            metadata: metadata
        )
    }
}
