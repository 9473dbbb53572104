extension PortOrderRecord {
    /// The hours of the day in which a notice may ring a phone.
    private static let callingHours = 8..<21
    /// How long an owner has at least to stop a port after a call that was held back, in milliseconds.
    private static let timeToStop: Int64 = 4 * 3_600_000

    /// Returns the morning until which a call about this version waits, or `nil` if the phone rings at once.
    package func morning(forCallAbout kind: PortOrderNotice.Kind, in zone: CivilZone) -> Timestamp? {
        let (day, hour) = zone.local(updatedAt)
        guard !Self.callingHours.contains(hour) else { return nil }
        let morning = zone.instant(
            day: hour < Self.callingHours.lowerBound ? day : day + 1,
            hour: Self.callingHours.lowerBound
        )
        // Being woken is better than losing a number.
        let isUrgent = (kind == .requested || kind == .moved) && dueAt < morning.adding(milliseconds: Self.timeToStop)
        return isUrgent ? nil : morning
    }
}
