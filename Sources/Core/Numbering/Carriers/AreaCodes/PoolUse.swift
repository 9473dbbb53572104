/// How much of a carrier's monthly open pool quota has been leased to nodes.
///
/// Nodes lease quota in advance so that an allocation does not need a second consensus round. If a node stops, its
/// unused quota is lost for the rest of the month.
package struct PoolUse: Hashable, Sendable {
    /// The month in UTC, as `year * 12 + month`, where January is 0.
    package var month: UInt32
    /// The count of numbers leased this month.
    package var leased: UInt32
    /// The size of the most recent lease.
    package var last: UInt32

    package init(month: UInt32, leased: UInt32 = 0, last: UInt32 = 0) {
        self.month = month
        self.leased = leased
        self.last = last
    }

    /// Returns the month that contains `time`.
    package static func month(of time: Timestamp) -> UInt32 {
        let date = CivilDate(daysSinceEpoch: Int(time.millisecondsSinceEpoch / 86_400_000))
        return UInt32(date.year * 12 + date.month - 1)
    }

    /// Returns the end of a month.
    package static func end(of month: UInt32) -> Timestamp {
        let next = Int(month) + 1
        guard let date = CivilDate(year: next / 12, month: next % 12 + 1, day: 1) else {
            return .latest
        }
        return Timestamp(millisecondsSinceEpoch: UInt64(date.daysSinceEpoch) * 86_400_000)
    }
}
