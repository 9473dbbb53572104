import Paxos
import Replication

/// Maps the replica's requests to their waiters. A request number identifies the waiter and the index within its batch.
struct Waiters {
    private static let indexBits: UInt64 = 24

    private var waiters: [UInt64: Waiter] = [:]
    private var last: UInt64 = 0
    private var unstored: UnstoredOutcomes

    init(node: NodeID) {
        unstored = UnstoredOutcomes(node: node)
    }

    var isEmpty: Bool { waiters.isEmpty }

    /// Adds a waiter and returns the ID of its first request. Its other requests have consecutive IDs. The ID is never
    /// 0, which is reserved for the replica.
    mutating func add(_ waiter: Waiter) -> UInt64 {
        precondition(waiter.count <= 1 << Self.indexBits, "orders must be submitted in smaller batches")
        last = last % (.max >> Self.indexBits) + 1
        waiters[last] = waiter
        return last << Self.indexBits
    }

    /// Reports the outcomes that need not wait for the store. `stored` is the store's last log position.
    mutating func end(after effects: Effects, stored: UInt64, now: Moment) {
        var present: (number: UInt64, waiter: Waiter?) = (0, nil)
        for ending in unstored.reportable(after: effects, stored: stored, now: now) {
            let (number, index) = ending.request.quotientAndRemainder(dividingBy: 1 << Self.indexBits)
            if number != present.number { present = (number, waiters[number]) }
            if present.waiter?.end(Int(index), ending.outcome) ?? false { waiters[number] = nil }
        }
    }
}
