import Logging
import Numbering
import Registry
import ServiceLifecycle

/// Logs each version of the cluster's policy that the node applies, and each disagreement that involves its file.
struct PolicyLog: Service {
    let registry: Registry
    let logger: Logger

    func run() async throws {
        await runUntilShutdown {
            var version: UInt64 = 0
            var warnings: [String] = []
            // The policy and the nodes' records change rarely, so polling is enough.
            while (try? await Task.sleep(for: .seconds(2))) != nil {
                let report = registry.policies.report
                if report.version != version {
                    version = report.version
                    logger.notice("applying the cluster's policy", metadata: ["version": "\(version)"])
                }
                let current = report.differences.filter { $0.values[registry.records.node] != nil }.map(\.sentence)
                for warning in current where !warnings.contains(warning) { logger.warning("\(warning)") }
                warnings = current
            }
        }
    }
}
