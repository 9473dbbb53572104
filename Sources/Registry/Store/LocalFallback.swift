import Synchronization

/// Lets quorum reads fall back to the local replica, for pages that would rather show old data than none.
public final class LocalFallback: Sendable {
    @TaskLocal private static var current: LocalFallback?

    /// Tasks that outlive the page inherit the task-local value, so the permission is withdrawn when the page is done.
    private let isAllowed = Atomic(true)
    private let isUsed = Atomic(false)

    /// Runs code that only reads. Code that decides a change must never run here.
    public static func allowing<Result>(_ body: () async throws -> Result) async rethrows -> Result {
        let fallback = LocalFallback()
        defer { fallback.isAllowed.store(false, ordering: .relaxed) }
        return try await $current.withValue(fallback) { try await body() }
    }

    /// Whether a read of the current page has fallen back to the local replica.
    public static var wasUsed: Bool { current?.isUsed.load(ordering: .relaxed) ?? false }

    /// Returns whether a read can fall back, and notes that it does. `isNeeded` is evaluated only for pages.
    static func takes(if isNeeded: @autoclosure () -> Bool) -> Bool {
        guard let current, current.isAllowed.load(ordering: .relaxed) else { return false }
        guard isNeeded() else { return false }
        current.isUsed.store(true, ordering: .relaxed)
        return true
    }
}
