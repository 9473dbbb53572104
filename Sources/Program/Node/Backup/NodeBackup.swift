import Foundation
import Logging
import Paxos
import Registry
import Replication
import Storage
import Synchronization

/// Backs up everything that was decided before the request, while the node keeps running.
///
/// The node first confirms with a majority that no later epoch has been chosen, because other nodes might have made
/// decisions in that epoch. See docs/internals/decisions/0007-backup.md.
package final class NodeBackup: ClusterBackup {
    private let driver: ReplicaDriver
    private let folder: String
    private let cluster: String
    private let logger: Logger
    private let scheduled: ScheduledBackups
    private let state = Mutex<BackupReport?>(nil)

    /// Creates the backup service of a node.
    /// - Parameters:
    ///   - driver: The node's replica.
    ///   - folder: The backup folder, which is created with the first backup.
    ///   - cluster: The cluster ID.
    ///   - logger: The logger for messages to the operator.
    package init(driver: ReplicaDriver, folder: String, cluster: String, logger: Logger) {
        self.driver = driver
        self.folder = folder
        self.cluster = cluster
        self.logger = logger
        scheduled = ScheduledBackups(folder: folder, cluster: cluster, node: driver.node.rawValue)
    }

    package var report: BackupReport? { state.withLock { $0 } }

    /// The prefix and suffix of this node's backup file names.
    private var names: (start: String, end: String) {
        ("\(cluster.prefix(8))-", "-node-\(driver.node.rawValue).e164")
    }

    package func start() {
        guard let (path, stamp) = begin(ending: names.end) else { return }
        // The task ends when the backup is written.
        Task { await run(path, began: stamp) }
    }

    /// Starts a scheduled backup unless one is in progress. Once it completes, deletes all but the newest `count`.
    package func startScheduled(keeping count: Int) {
        guard let (path, stamp) = begin(ending: scheduled.end) else { return }
        // The task ends when the backup is written.
        Task {
            guard await run(path, began: stamp) else { return }
            DispatchQueue(label: "space.e164.backup").async { [scheduled] in scheduled.thin(to: count) }
        }
    }

    /// The file and start time of a new backup, or `nil` if one is in progress.
    private func begin(ending end: String) -> (path: String, stamp: String)? {
        let stamp = NodeBackup.stamp(Date())
        let path = "\(folder)/\(names.start)\(stamp.filter { $0 != "-" && $0 != ":" })\(end)"
        let isNew = state.withLock { report in
            guard report?.state != .running else { return false }
            report = BackupReport(file: path)
            return true
        }
        return isNew ? (path, stamp) : nil
    }

    /// Returns whether the backup completed.
    @discardableResult
    private func run(_ path: String, began: String) async -> Bool {
        do {
            let digest = try await write(path, began: began)
            update { report in
                report.state = .done
                report.digest = digest
            }
            logger.notice(
                "backup done",
                metadata: ["file": "\(path)", "register.count": "\(report?.registers ?? 0)", "digest": "\(digest)"]
            )
            return true
        } catch {
            update { report in
                report.state = .failed
                report.problem = "\(error)"
            }
            logger.error("the backup failed", metadata: ["reason": "\(error)"])
            return false
        }
    }

    private func update(_ change: (inout BackupReport) -> Void) {
        state.withLock { report in
            guard var changed = report else { return }
            change(&changed)
            report = changed
        }
    }

    private func write(_ path: String, began: String) async throws -> String {
        guard driver.store.damage == nil else { throw BackupError("this node's store is damaged; use another node") }
        let status = driver.status
        guard status.standing == .voting, status.next == nil else {
            throw BackupError(
                "this node is not voting right now; use another node, or try again later. "
                    + "If a majority is lost for good, see `e164 cluster backup --help`"
            )
        }
        guard try await driver.decided(Membership.key(status.epoch + 1)) == nil else {
            throw BackupError("the membership is changing; try again when the change is complete")
        }
        let head = BackupHead(cluster: cluster, node: driver.node.rawValue, epoch: status.epoch, began: began)
        let file = try await BackupFile.create { [folder, names, scheduled, store = driver.store] in
            try NodeBackup.make(folder)
            for end in [names.end, scheduled.end] {
                BackupWriter.removeUnfinished(in: folder, beginning: names.start, ending: end)
            }
            let reserve = NodeBackup.shareDisk(folder, store.path) ? store.options.diskReserveBytes : 0
            return try BackupWriter(path: path, head, leaving: reserve)
        }
        do {
            try await BackupPass(driver: driver, file: file, update: update).run(status)
            let (digest, bytes) = try await file.write { (try $0.finish(), $0.bytes) }
            update { $0.bytes = bytes }
            return digest
        } catch {
            try? await file.write { $0.abandon() }
            throw error
        }
    }

    private static func make(_ folder: String) throws(BackupError) {
        do {
            try FileManager.default.createDirectory(
                atPath: folder,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
        } catch {
            throw BackupError("\(folder) can't be created: \(error.localizedDescription)")
        }
    }

    /// Whether two paths are on the same file system. Returns `true` if unknown.
    private static func shareDisk(_ first: String, _ second: String) -> Bool {
        let devices = [first, second].map { path in
            (try? FileManager.default.attributesOfItem(atPath: path))?[.systemNumber] as? Int
        }
        return devices[0] == nil || devices[0] == devices[1]
    }

    /// Formats a date like `2026-01-31T12:00:00Z`.
    private static func stamp(_ date: Date) -> String { date.formatted(.iso8601) }

    /// Parses a timestamp without hyphens and colons, as used in file names. Returns `nil` for anything else.
    static func time(of text: String) -> Date? {
        guard let parts = text.wholeMatch(of: /(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/)?.output else { return nil }
        let stamp = "\(parts.1)-\(parts.2)-\(parts.3)T\(parts.4):\(parts.5):\(parts.6)Z"
        return try? Date(stamp, strategy: .iso8601)
    }
}
