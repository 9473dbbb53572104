/// Notes in a pending port or order whether it lacks a route, which only one that 0.6.0 accepted can.
///
/// A due port completes by the clock alone, even while the cluster has no majority. One with this mark expires instead.
/// An earlier date removes the mark, because it needs a route.
package struct MarkUnrouted: Sendable {
    private let context: CommandContext
    private let isUnrouted: Bool

    package init(context: CommandContext, isUnrouted: Bool) { (self.context, self.isUnrouted) = (context, isUnrouted) }

    package func decide(number current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        marking(current, settled: current?.settled(at: context.now)) {
            let mark: Timestamp? = isUnrouted ? $0.port?.dueAt : nil
            $0.port?.unroutedFrom = mark
        }
    }

    package func decide(order current: PortOrderRecord?, version: UInt64) -> Decision<PortOrderRecord> {
        marking(current, settled: current?.settled(at: context.now)) { $0.unroutedFrom = isUnrouted ? $0.dueAt : nil }
    }

    /// A client sees nothing of the mark, so its version must not fail `If-Match`, or store a step of the port.
    private func marking<Record: RegistryRecord>(_ current: Record?, settled: Record?, _ mark: (inout Record) -> Void)
        -> Decision<Record>
    {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            var record: Record = current
            mark(&record)
            guard record != current, settled == current else { return .repeated(current) }
            record.provenance = context.provenance(of: .completePort, after: current.provenance, isAttempt: true)
            return .write(record)
        }
    }
}
