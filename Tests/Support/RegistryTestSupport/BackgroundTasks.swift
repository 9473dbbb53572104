import Numbering
import Registry

// These methods run one background task once, or wait for it. `Registry.runDueWork` runs all of the tasks.

extension Ports {
    /// Returns the number of ports that were due.
    @discardableResult
    package func completeDue() async -> Int { await Scheduler().runOnce(completion).started }
}

extension Numbers {
    package func expireDue() async { await Scheduler().runOnce(expiration) }
}

extension PortOrders {
    /// Returns the number of orders that were due.
    @discardableResult
    package func workOnce() async -> Int { await Scheduler().runOnce(progress).started }
}

extension PortReversals {
    package func workOnce() async { await Scheduler().runOnce(completion) }
}

extension Mergers {
    package func workOnce() async { await scheduler.runOnce(progress) }
}

extension Deactivations {
    package func workOnce() async { await scheduler.runOnce(steps) }
}

extension Jobs {
    package func resumeJobs() async { await scheduler.runOnce(progress) }

    /// Waits until the jobs that this node is running have ended or stopped. Unlike `resumeJobs`, it starts none.
    package func waitForJobs() async { await scheduler.finishSteps(of: progress) }
}

extension Erasures {
    /// Applies a retention period, whatever the policy says. Returns `false` if something has to be tried again.
    @discardableResult
    package func applyRetention(days: Int) async -> Bool { await Scheduler().runOnce(retention { days }).isComplete }

    package func eraseOldJobs() async { await Scheduler().runOnce(oldJobs) }
}

extension Registry {
    package func sealOnce() async { await Scheduler().runOnce(sealing) }
}

extension Proposals {
    package func workOnce() async { await Scheduler().runOnce(progress) }
}

extension Nodes {
    /// Returns whether nothing is left to write.
    @discardableResult
    package func announce(_ file: NodeFile?) async -> Bool { await Scheduler().runOnce(announcement(file)).isComplete }
}
