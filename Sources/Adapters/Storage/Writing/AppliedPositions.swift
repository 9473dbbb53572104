import Synchronization

/// The feed's positions on disk as of the last written batch.
///
/// A reader takes these *before* it reads rows. They only increase, so rows read later are at least as new.
final class AppliedPositions: Sendable {
    private let settled: Atomic<UInt64>
    private let last: Atomic<UInt64>

    init(settledThrough: UInt64, last: UInt64) {
        settled = Atomic(settledThrough)
        self.last = Atomic(last)
    }

    /// Every acceptance on disk up to this position is chosen or superseded.
    var settledThrough: UInt64 { settled.load(ordering: .acquiring) }

    /// The last position on disk. No new row will appear at or below it.
    var lastPosition: UInt64 { last.load(ordering: .acquiring) }

    func raise(settledThrough: UInt64, last position: UInt64) {
        // The queue is the only writer.
        if position > lastPosition { last.store(position, ordering: .releasing) }
        if settledThrough > self.settledThrough { settled.store(settledThrough, ordering: .releasing) }
    }
}
