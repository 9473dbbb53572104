/// Tracks which chunks of a file are done when they finish out of order.
///
/// Only the chunks before the first unfinished one count as progress. A resumed import resends everything from there,
/// which is harmless for chunks that were already done.
package struct AcknowledgedPrefix<Result: Sendable>: Sendable {
    /// The first chunk that is not done.
    package private(set) var next: Int
    private var waiting: [Int: Result] = [:]

    /// Starts at chunk `next`, which is nonzero for a resumed import.
    package init(next: Int = 0) {
        self.next = next
    }

    /// The number of finished chunks that are waiting for an earlier one.
    package var waitingCount: Int { waiting.count }

    /// Marks a chunk as done and returns the results that are now in order, if any.
    package mutating func acknowledge(_ chunk: Int, _ result: Result) -> [Result] {
        precondition(chunk >= next && waiting[chunk] == nil, "a chunk ends once")
        waiting[chunk] = result
        var results: [Result] = []
        while let result = waiting.removeValue(forKey: next) {
            results.append(result)
            next += 1
        }
        return results
    }
}
