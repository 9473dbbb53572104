import Paxos

/// An input to the replica's state machine.
public enum ReplicaInput: Sendable {
    /// A client of this node requests a change to a register. Proposing `Change.identity` reads the register.
    ///
    /// - Parameters:
    ///   - request: Identifies the request in `Effects.endings`. Must be unique within this run of the node.
    ///   - deadline: When the request is abandoned if it has not completed.
    case propose(request: UInt64, RegisterKey, Change, deadline: Moment)
    /// A client of this node requests a linearizable read.
    case read(request: UInt64, RegisterKey, deadline: Moment)
    /// A client of this node requests many changes or reads, which give way to single ones.
    case batch(Batch)
    /// Stop voting for proposals up to and including `round`.
    ///
    /// The request ends with `.unchanged(nil)` once all earlier acceptances are settled and all earlier writes are
    /// durable, or with `.unknown` at the deadline.
    ///
    /// - Parameter round: The last round to reject, or 0 to only wait for earlier writes.
    case fence(request: UInt64, round: UInt64, deadline: Moment)
    /// A linearizable read proved that this version is chosen. The local store may not have the version yet.
    case learned(RegisterKey, Accepted)
    /// The hash chain shows that this version in the local history is no ancestor of the register's current one.
    case strayed(RegisterKey, Version)
    case received(PeerMessage, from: NodeID)
    /// A message has arrived in the bulk lane.
    case receivedBulk(PeerMessage, from: NodeID)
    /// Every write up to this commit sequence is durable.
    case durable(through: UInt64)
    /// The registers that have a row in one of `Effects.rangeScans`.
    case scanned(RegisterRange, RangeMap)
    /// The outgoing connection to the given peer is up.
    case linkUp(NodeID)
    case linkDown(NodeID)
    /// The node's wall clock, in microseconds since 1970. The driver sends this input before each tick.
    case clock(UInt64)
    /// Whether the store is rebuilding its index. The replica only tells its peers.
    case indexing(Bool)
    /// A `ReadBarrier` is waiting, so read the peers' logs without the usual pause.
    case readLogs
    /// Fires due timers and runs periodic work. The driver sends this input every few milliseconds.
    case tick
    /// Refuse new requests for this reason until `.resume`.
    case stop(Outcome.Refusal)
    /// Accept new requests again.
    case resume

    package init(_ message: PeerMessage, from node: NodeID, in lane: Lane) {
        self = lane == .bulk ? .receivedBulk(message, from: node) : .received(message, from: node)
    }
}
