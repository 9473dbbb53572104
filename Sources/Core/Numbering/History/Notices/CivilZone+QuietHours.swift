extension CivilZone {
    /// The hours of the day in which a notice about a port may ring a phone.
    private static let callingHours = 8..<21
    /// How long an owner has at least to stop a port after a call that was held back, in milliseconds.
    private static let timeToStop: Int64 = 4 * 3_600_000

    /// Returns the morning until which a call waits, or `nil` if the phone rings at once. `due` is when a port that the call
    /// announces would complete.
    package func morning(forCallAt time: Timestamp, due: Timestamp?) -> Timestamp? {
        let (day, hour) = local(time)
        guard !Self.callingHours.contains(hour) else { return nil }
        let morning = instant(
            day: hour < Self.callingHours.lowerBound ? day : day + 1,
            hour: Self.callingHours.lowerBound
        )
        // Being woken is better than losing a number.
        return due ?? .latest < morning.adding(milliseconds: Self.timeToStop) ? nil : morning
    }
}
