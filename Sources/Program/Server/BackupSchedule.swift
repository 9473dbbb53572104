import Node
import Replication
import ServiceLifecycle

/// Creates backups on the schedule set by `backup` in node.yaml.
struct BackupSchedule: Service {
    /// The interval between checks of the backup folder.
    private static let pause = Duration.seconds(30)
    /// How long to wait after a backup attempt, whether or not it succeeded.
    private static let rest = Duration.seconds(600)

    let backup: NodeBackup
    let scheduled: ScheduledBackups
    let settings: NodeConfiguration.Backup
    let replica: ReplicaDriver

    func run() async throws {
        await runUntilShutdown { await work() }
    }

    private func work() async {
        // After startup, wait for a majority, then back up if the latest backup is too old.
        while !replica.status.isQuorumReachable {
            guard (try? await Task.sleep(for: .milliseconds(500))) != nil else { return }
        }
        while !Task.isCancelled {
            let isDue = scheduled.isDue(everyHours: settings.everyHours)
            if isDue { backup.startScheduled(keeping: settings.keep ?? NodeConfiguration.Backup.standardCount) }
            try? await Task.sleep(for: isDue ? Self.rest : Self.pause)
        }
    }
}
