/// How quickly registers are compared in the background.
package enum AuditPace {
    /// Between two stretches.
    package static let pause = Duration.milliseconds(30)
    /// Registers in a stretch among near neighbours: few, for a search may wait for the processor meanwhile.
    private static let shortest = 256

    /// Registers in a stretch: so many more as the way to the farthest neighbour makes it last longer.
    package static func stretch(roundTrip: Duration) -> Int {
        min(shortest + Int(Double(shortest) * (roundTrip / pause)), ReplicaDriver.stretch)
    }
}
