import FoundationEssentials
import Numbering

/// The machine's wall clock, for local timestamps. The registry's decisions use `ClusterClock`.
package enum WallClock {
    package static var now: Timestamp { Timestamp(Date()) }

    /// The microseconds since 1970.
    static var microseconds: UInt64 { UInt64(max(0, Date().timeIntervalSince1970 * 1_000_000)) }
}

extension Timestamp {
    package init(_ date: Date) {
        self.init(millisecondsSinceEpoch: UInt64(max(0, date.timeIntervalSince1970) * 1_000))
    }
}
