import NIOCore

/// Tells a peer's restart from two processes that run its store at once (safety rule 17).
///
/// A process that has ended never connects again. So if one connects after a newer one did, both are running. The clone is
/// the one that does not answer at the member's address.
package struct CloneWatch {
    private struct Process {
        let run: UInt64
        var hasTwin = false
    }

    private static let limit = 8
    /// How long a clone is reported after its last attempt to connect, so that a scrape of the metrics sees it.
    private static let memory = TimeAmount.minutes(1)

    /// The processes in the order of their latest connections.
    private var processes: [Process] = []
    private var lastClone: (address: PeerAddress, time: NIODeadline)?
    /// The run that this node's link reaches, or `nil` while the link is down.
    package var reached: UInt64?

    package init() {}

    /// Records a connection, and returns whether it comes from a clone.
    package mutating func connected(_ run: UInt64, from address: PeerAddress, at now: NIODeadline) -> Bool {
        var process = Process(run: run)
        if let index = processes.firstIndex(where: { $0.run == run }) {
            process = processes.remove(at: index)
            for later in index..<processes.count { (processes[later].hasTwin, process.hasTwin) = (true, true) }
        }
        processes = processes.suffix(Self.limit - 1) + [process]
        guard process.hasTwin, run != reached, processes.contains(where: { $0.run == reached && $0.hasTwin }) else {
            return false
        }
        lastClone = (address, now)
        return true
    }

    package func clone(at now: NIODeadline) -> PeerAddress? {
        lastClone.flatMap { now - $0.time < Self.memory ? $0.address : nil }
    }
}
