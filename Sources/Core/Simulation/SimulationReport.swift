/// The statistics and violations of one run.
public struct SimulationReport: Sendable {
    public let options: SimulationOptions
    /// The violations found, which is an empty list if every invariant held. A run stops at its first violation.
    public let violations: [Violation]
    /// The number of client requests that completed, with any outcome.
    public let operations: Int
    /// The number of versions chosen across all registers.
    public let versions: Int
    /// Request counts by outcome: "took effect", "saw" (a read or a rejection), "unknown", "refused" or "open".
    public let endings: [String: Int]
    /// The number of messages delivered to nodes.
    public let messages: Int
    /// The total simulated time in microseconds, including the healing phase.
    public let simulatedTime: UInt64
    /// The time in microseconds from the end of all faults until the cluster was idle, or `nil` if it never was.
    public let healingTime: UInt64?
    public let faults: FaultCounts
    /// The number of forked registers, counted once for each node that keeps a displaced version.
    public let displaced: Int
    /// The number of replication log entries that nodes skipped because they had already settled those entries as part
    /// of a range.
    public let passedOver: Int
    /// The number of new nodes that started from a copy of a peer's store.
    public let copiedStores: Int
    /// The latest epoch whose membership was chosen.
    public let largestEpoch: UInt32
    /// A hash of all events. The hash is the same in every run with the same seed.
    public let traceHash: UInt64
    /// The last events of the run, oldest first. The list is empty unless there is a violation.
    public let traceTail: [String]

    public var passed: Bool { violations.isEmpty }

    /// The command that repeats this run.
    public var replayCommand: String {
        let minutes = max(1, options.duration / 60_000_000)
        return "e164 simulate --seed \(options.seed)" + (minutes == 1 ? "" : " --minutes \(minutes)")
            + (options.plantedBug.map { " --plant \($0.rawValue)" } ?? "") + (options.hasPorts ? " --ports" : "")
    }
}

extension SimulationReport: CustomStringConvertible {
    public var description: String {
        var lines = [options.description]
        lines.append(
            "\(operations) operations, \(versions) versions, \(messages) messages in \(simulatedTime / 1_000) ms; "
                + "faults: \(faults)"
        )
        if !passed {
            lines.append(contentsOf: traceTail)
            lines.append(contentsOf: violations.map { "violated \($0)" })
            lines.append("replay: \(replayCommand)")
        }
        return lines.joined(separator: "\n")
    }
}
