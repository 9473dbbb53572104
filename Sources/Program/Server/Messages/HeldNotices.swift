import Notification
import Numbering

/// The notices that wait outside the queue, for the morning or for room. A restart finds their causes again.
package struct HeldNotices {
    private let limit: Int
    private var calls: [QueuedMessage] = []
    private var overflow: [Message.Room: [MessageID: QueuedMessage]] = [:]

    /// The limit applies to the calls, and to the overflow of each room.
    package init(limit: Int = 100_000) { self.limit = limit }

    /// Keeps a call until its `queuedAt`. Returns `false` if there are too many.
    package mutating func addCall(_ entry: QueuedMessage) -> Bool {
        guard calls.count < limit else { return false }
        calls.append(entry)
        return true
    }

    /// Keeps a notice that the queue had no room for. Returns `false` if there are too many.
    package mutating func addOverflow(_ entry: QueuedMessage) -> Bool {
        guard overflow[entry.message.room]?.count ?? 0 < limit else { return false }
        overflow[entry.message.room, default: [:]][entry.message.id] = entry
        return true
    }

    /// Offers what is due to `queue`, which returns whether it had room.
    package mutating func release(at now: Timestamp, to queue: (QueuedMessage) async -> Bool) async {
        for call in calls where call.queuedAt <= now {
            overflow[call.message.room, default: [:]][call.message.id] = call
        }
        calls.removeAll { $0.queuedAt <= now }
        for room in overflow.keys {
            while let entry = overflow[room]?.values.first, await queue(entry) {
                overflow[room]?[entry.message.id] = nil
            }
        }
    }
}
