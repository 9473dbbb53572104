import Numbering
import Registry

// Each of these methods runs one background task once. `Registry.runDueWork` runs all of them.

extension Ports {
    /// Returns the number of ports that were due.
    @discardableResult
    public func completeDue() async -> Int { await Scheduler().runOnce(completion).started }
}

extension Numbers {
    public func expireDue() async { await Scheduler().runOnce(expiration) }

    public func expireUnindexed() async { await Scheduler().runOnce(unindexedExpiration) }
}

extension PortOrders {
    /// Returns the number of orders that were due.
    @discardableResult
    public func workOnce() async -> Int { await Scheduler().runOnce(progress).started }
}

extension PortReversals {
    public func workOnce() async { await Scheduler().runOnce(completion) }
}

extension Mergers {
    public func workOnce() async { await scheduler.runOnce(progress) }
}

extension Deactivations {
    public func workOnce() async { await scheduler.runOnce(steps) }
}

extension Orders {
    public func resumeJobs() async { await scheduler.runOnce(jobs) }
}

extension Erasures {
    /// Applies a retention period, whatever the policy says. Returns `false` if something has to be tried again.
    @discardableResult
    public func applyRetention(days: Int) async -> Bool { await Scheduler().runOnce(retention { days }).isComplete }

    public func eraseOldJobs() async { await Scheduler().runOnce(oldJobs) }
}

extension Nodes {
    /// Returns whether nothing is left to write.
    @discardableResult
    public func announce(_ file: NodeFile?) async -> Bool { await Scheduler().runOnce(announcement(file)).isComplete }
}
