/// Notes in a pending port or order whether it lacks a route, which only one that 0.6.0 accepted can.
///
/// A due port completes by the clock alone, even while the cluster has no majority. One with this mark expires instead.
/// An earlier date removes the mark, because it needs a route.
package struct MarkUnrouted: Sendable {
    private let context: CommandContext
    private let isUnrouted: Bool

    package init(context: CommandContext, isUnrouted: Bool) { (self.context, self.isUnrouted) = (context, isUnrouted) }

    /// A client sees nothing of the mark, so its version must not fail `If-Match`, or store a step of the port.
    package func decide<Home: PortHome>(current: Home?, version: UInt64) -> Decision<Home> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            guard current.settled(at: context.now) == current, var port = current.asPort(at: context.now),
                port.unroutedFrom != (isUnrouted ? port.dueAt : nil)
            else { return .repeated(current) }
            var home: Home = current
            port.unroutedFrom = isUnrouted ? port.dueAt : nil
            home.store(port, at: context.now, after: nil, by: nil)
            home.provenance = context.provenance(of: .completePort, after: current.provenance, isAttempt: true)
            return .write(home)
        }
    }
}
