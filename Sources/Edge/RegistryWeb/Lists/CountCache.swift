import Numbering
import Synchronization

/// Caches reports and totals that scan too many numbers to be counted for each page view.
///
/// When a value is stale, the next request counts again while other requests still get the cached copy. Pages show the
/// value's age.
final class CountCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct Entry {
        let value: Value
        let countedAt: Timestamp
        var isBeingCounted = false
    }

    /// How long a value stays fresh, in milliseconds.
    private static var lifetime: Int64 { 60_000 }
    /// The maximum number of cached values.
    private static var capacity: Int { 64 }

    private let entries = Mutex<[Key: Entry]>([:])

    /// Returns the cached value, or counts it.
    func value(_ key: Key, now: Timestamp, count: () async throws -> Value) async throws -> Value {
        let kept: Entry? = entries.withLock { entries in
            guard let entry = entries[key] else { return nil }
            let isFresh = now < entry.countedAt.adding(milliseconds: Self.lifetime)
            if isFresh || entry.isBeingCounted { return entry }
            entries[key]?.isBeingCounted = true
            return nil
        }
        if let kept { return kept.value }
        do {
            let value = try await count()
            entries.withLock { entries in
                if entries.count >= Self.capacity, entries[key] == nil { entries.removeAll() }
                entries[key] = Entry(value: value, countedAt: now)
            }
            return value
        } catch {
            entries.withLock { $0[key]?.isBeingCounted = false }
            throw error
        }
    }
}
