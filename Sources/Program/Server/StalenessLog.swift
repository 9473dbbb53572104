import Logging
import Registry

/// Logs when the node starts and stops answering with routes that may be old.
struct StalenessLog {
    let registry: Registry
    let logger: Logger

    /// A node is briefly behind after every reconnection, which is not worth a warning.
    private static let graceSeconds: Int = 3

    /// Runs until it is canceled.
    func run() async {
        var seconds = 0
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            guard let reason = registry.records.readiness.staleness else {
                if seconds >= Self.graceSeconds { logger.notice("this node's routes are current again") }
                seconds = 0
                continue
            }
            guard registry.routes.isReady else { continue }
            seconds += 1
            if seconds == Self.graceSeconds {
                logger.warning("this node's routes may be old", metadata: ["reason": "\(reason)"])
            }
        }
    }
}
