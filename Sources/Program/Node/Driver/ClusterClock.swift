import Numbering
import Replication
import Synchronization

/// The time by which a node decides: its own clock's, or a majority's when that is off (`ClockComparison`).
///
/// Between two comparisons it goes on with the monotonic clock, so a wall clock that jumps is judged before it counts.
package final class ClusterClock: Sendable {
    private let lead: Atomic<Int64>
    private let isLeadCertain = Atomic(false)

    init() {
        lead = Atomic(Int64(WallClock.microseconds) - Int64(MonotonicClock.now.microseconds))
    }

    package var now: Timestamp {
        let microseconds = lead.load(ordering: .acquiring) + Int64(MonotonicClock.now.microseconds)
        return Timestamp(millisecondsSinceEpoch: UInt64(max(0, microseconds)) / 1_000)
    }

    /// Whether what is due may be done now.
    package var isCertain: Bool { isLeadCertain.load(ordering: .acquiring) }

    /// The order matters: a caller that read an uncertain time must not then see it reported as certain.
    func follow(_ time: NodeTime) {
        if !time.isCertain { isLeadCertain.store(false, ordering: .releasing) }
        lead.store(time.lead, ordering: .releasing)
        if time.isCertain { isLeadCertain.store(true, ordering: .releasing) }
    }
}
