import Paxos
import Replication
import Synchronization

/// A cache of recent quorum reads, for records that are missing or outdated in this node's tables.
///
/// A request that only consults a record reads it at most once per lifetime. One that is about to be refused because of
/// a record always reads it, because another node may just have acknowledged a change to it.
final class MajorityReads: Sendable {
    private struct Reading {
        var moment: ContinuousClock.Instant
        /// The version that the quorum read returned, or `nil` if the record was never written.
        var version: Version?
    }

    private static let limit = 16_384

    private let lifetime: Duration
    private let readings = Mutex<[RegisterKey: Reading]>([:])

    init(lifetime: Duration) {
        self.lifetime = lifetime
    }

    /// Returns the version from the latest quorum read. The local replica may have a newer one by now.
    func version(of key: RegisterKey) -> Version? {
        readings.withLock { $0[key]?.version }
    }

    func isFresh(_ key: RegisterKey, at now: ContinuousClock.Instant) -> Bool {
        readings.withLock { $0[key].map { now < $0.moment + lifetime } ?? false }
    }

    func note(_ key: RegisterKey, _ version: Version?, at now: ContinuousClock.Instant) {
        readings.withLock { readings in
            if readings.count >= Self.limit { readings = readings.filter { now < $0.value.moment + lifetime } }
            if readings.count >= Self.limit { readings = [:] }
            readings[key] = Reading(moment: now, version: version)
        }
    }
}
