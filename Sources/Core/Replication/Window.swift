/// How much may be sent before an acknowledgment, so that queues on the way stay short.
///
/// Links, processors and disks all show their limit as delay, so the window needs to know nothing else.
struct Window: Hashable, Sendable {
    private(set) var size: Int
    private let bounds: ClosedRange<Int>
    /// How long something may wait in queues, in microseconds.
    let target: UInt64
    /// Delay that the smallest window doesn't remove, such as a slow disk's. It is capped, because rivals may be causing it.
    private var unavoidable: UInt64 = 0
    private var lateAtMinimum = 0

    init(size: Int, bounds: ClosedRange<Int>, target: UInt64) {
        (self.size, self.bounds, self.target) = (size, bounds, target)
    }

    /// Notes that a round trip took `delay` while `amount` was in flight. With empty queues, the path takes `base`.
    mutating func note(_ amount: Int, delay: UInt64, base path: UInt64) {
        lateAtMinimum = size <= 2 * bounds.lowerBound && delay > path + unavoidable + target ? lateAtMinimum + 1 : 0
        unavoidable = min(lateAtMinimum >= 16 ? 2 * target : unavoidable, delay - min(delay, path))
        let base = path + unavoidable
        // Far from the limit, growing by the first ratio alone would take many round trips on a long path.
        let queued = max(delay - min(delay, base), 1)
        let fitting = max(UInt64(amount) * (base + target) / max(delay, 1), UInt64(amount) * target / (2 * queued))
        // The constant part lets nodes that share a link converge on equal shares.
        let wanted = min(Int(fitting), 4 * amount) + bounds.lowerBound / 4
        // One late round trip may be a hiccup, so it takes at most half.
        size = max(wanted, delay > base + target ? size / 2 : size)
        size = min(max(size, bounds.lowerBound), bounds.upperBound)
    }

    /// Like `note`, where a link that has become much slower gives few round trips. A very late one counts several times.
    mutating func noteRare(_ amount: Int, delay: UInt64, base: UInt64) {
        for _ in 0...min(delay / (2 * (base + target)), 7) { note(amount, delay: delay, base: base) }
    }
}
