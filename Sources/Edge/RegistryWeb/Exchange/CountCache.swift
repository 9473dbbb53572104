import Numbering
import Synchronization

/// Caches reports and totals that scan too many numbers to be counted for each page view.
///
/// When a value is stale, the next request counts again while other requests still get the cached copy. If there is no
/// copy yet, they wait for that one count. Pages show the value's age.
package final class CountCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private typealias Count = Task<Value, any Error>

    private struct Entry {
        /// The last count that finished, or the first one while it runs.
        let count: Count
        let countedAt: Timestamp
        var isBeingCounted = false
    }

    /// How long a value stays fresh, in milliseconds.
    private static var lifetime: Int64 { 60_000 }
    /// The maximum number of cached values.
    private static var capacity: Int { 64 }

    private let entries = Mutex<[Key: Entry]>([:])

    package init() {}

    /// Returns the cached value, or counts it. `now` is read again after the count, so that a slow count is not
    /// stale when it ends.
    package func value(
        _ key: Key,
        now: @autoclosure () -> Timestamp,
        count: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        let start = now()
        let (task, isNew) = entries.withLock { entries -> (Count, Bool) in
            if let entry = entries[key] {
                let isFresh = start < entry.countedAt.adding(milliseconds: Self.lifetime)
                if isFresh || entry.isBeingCounted { return (entry.count, false) }
            } else if entries.count >= Self.capacity {
                let oldest = entries.min { $0.value.countedAt < $1.value.countedAt }
                if let oldest { entries[oldest.key] = nil }
            }
            // The count has its own task, so that it goes on for the others if this request is canceled.
            let task: Count = Task { try await count() }
            entries[key, default: Entry(count: task, countedAt: start)].isBeingCounted = true
            return (task, true)
        }
        guard isNew else { return try await task.value }
        do {
            let value = try await task.value
            let end = now()
            entries.withLock { entries in
                // An entry that was evicted meanwhile stays out, which keeps the cache within its capacity.
                if entries[key] != nil { entries[key] = Entry(count: task, countedAt: end) }
            }
            return value
        } catch {
            entries.withLock { entries in entries[key] = nil }
            throw error
        }
    }
}
