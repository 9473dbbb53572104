import Synchronization

/// Whether a connection's client has left, for a handler that runs on another thread.
final class ClientDeparture: Sendable {
    /// A client that closed only its sending side looks the same, so it gets this long to have its table read.
    private static let gracePeriod: Duration = .seconds(1)

    private let time: Mutex<ContinuousClock.Instant?> = Mutex(nil)

    var hasHappened: Bool { time.withLock { $0.map { $0 + Self.gracePeriod < .now } ?? false } }

    func note() { time.withLock { $0 = $0 ?? .now } }
}
