import Formats
import Foundation
import NIOPosix
import Node
import Registry
import Storage

/// Node and machine metrics in Prometheus text format. The registry and the API report their own.
struct NodeMetrics: Sendable {
    /// The store's folder.
    let data: String
    let replica: ReplicaDriver
    let registry: Registry
    let audit: RegisterAudit
    /// `nil` if messaging is not configured.
    let post: MessageDispatcher?
    /// `nil` if no backups are scheduled.
    let backups: BackupSchedule?

    var text: String {
        get async {
            var metrics = PrometheusText()
            metrics.begin(.gauge, "e164_build_info", "The running version of e164.")
            metrics.add(1, [("version", NodeService.version)])
            // Read files on the thread pool so that no request is blocked.
            let (free, stored, resident, lastBackup) =
                (try? await NIOThreadPool.singleton.runIfActive { [self] in
                    (
                        DiskSpace.freeBytes(at: data), Directory.size(ofTree: data), residentBytes,
                        backups?.scheduled.last
                    )
                }) ?? (nil, nil, nil, nil)
            let gauges: [(name: String, help: String, value: UInt64?)] = [
                (
                    "e164_history_missing_entries",
                    "Records with missed versions that this node is fetching from peers.",
                    UInt64(replica.missingHistories)
                ),
                (
                    "e164_index_backlog_changes", "Changes that the store's index is due to write, merge or rebuild.",
                    UInt64(replica.indexBacklog)
                ),
                ("e164_disk_free_bytes", "Free space on the store's disk.", free),
                (
                    "e164_store_damaged", "Whether a file of the store fails its checksums.",
                    audit.fileCheck.damage == nil ? 0 : 1
                ),
                ("e164_store_size_bytes", "Total size of the store's files.", stored),
                ("process_resident_memory_bytes", "Resident memory of the process.", resident),
                (
                    "e164_backup_last_timestamp_seconds",
                    "Start time of the last completed scheduled backup, or 0 if there is none.",
                    backups.map { _ in UInt64(lastBackup?.timeIntervalSince1970 ?? 0) }
                ),
                (
                    "e164_backup_interval_seconds", "Configured interval between scheduled backups.",
                    backups.map { UInt64($0.scheduled.everyHours) * 3_600 }
                ),
                (
                    "e164_backup_failing",
                    "Whether the last scheduled backup failed, or was skipped for lack of space.",
                    backups.map { UInt64($0.isFailing ? 1 : 0) }
                ),
                ("e164_messages_failed", "Recent messages that could not be delivered.", await failedMessages),
            ]
            for case (let name, let help, let value?) in gauges { metrics.gauge(name, help, value) }
            let work: String = WorkReport.metrics(await registry.nodes.backgroundWork(), now: registry.records.now)
            return metrics.text + work + (await serviceMetrics) + audit.metrics
        }
    }

    /// Metrics for the message providers, or empty if there are none.
    private var serviceMetrics: String {
        get async {
            guard let services = await post?.services, !services.isEmpty else { return "" }
            var metrics = PrometheusText()
            metrics.begin(
                .gauge,
                "e164_message_service_failing",
                "Whether the last attempt to reach the provider failed."
            )
            for service in services { metrics.add(service.problem == nil ? 0 : 1, service.labels) }
            metrics.begin(
                .counter,
                "e164_message_deliveries_total",
                "Delivery attempts since the node started, by outcome."
            )
            for service in services {
                for (outcome, count) in [
                    ("sent", service.sentCount), ("refused", service.refusedCount), ("failed", service.failedCount),
                ] {
                    metrics.add(count, service.labels + [("outcome", outcome)])
                }
            }
            return metrics.text
        }
    }

    private var failedMessages: UInt64? {
        get async {
            guard let post else { return nil }
            return UInt64(await post.messages.count { $0.state == "failed" })
        }
    }

    private var residentBytes: UInt64? {
        guard let counts = FileManager.default.contents(atPath: "/proc/self/statm") else { return nil }
        let pages = String(decoding: counts, as: UTF8.self).split(separator: " ").dropFirst().first
        return pages.flatMap { UInt64($0) }.map { $0 * UInt64(getpagesize()) }
    }
}

extension MessageServiceState {
    /// The label values need no escaping, because provider names come from the configuration and hostnames contain no
    /// quotation marks.
    fileprivate var labels: [(String, String)] { [("channel", "\(channel)"), ("service", name)] }
}
