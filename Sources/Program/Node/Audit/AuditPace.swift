/// The pace of background anti-entropy checks.
package enum AuditPace {
    /// The pause between stretches.
    package static let pause = Duration.milliseconds(30)
    /// Registers per stretch when peers are nearby. Kept small, because a search may be waiting for the CPU.
    private static let shortest = 256

    /// Registers per stretch, scaled up with the round-trip time to the farthest peer.
    package static func stretch(roundTrip: Duration) -> Int {
        min(shortest + Int(Double(shortest) * (roundTrip / pause)), ReplicaDriver.stretch)
    }
}
