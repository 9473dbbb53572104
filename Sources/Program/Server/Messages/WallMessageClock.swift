import Node
import Notification
import Numbering

/// The node's wall clock, as used by message queues.
struct WallMessageClock: MessageClock {
    var now: Timestamp { WallClock.now }

    func wait(until time: Timestamp) async {
        let rest = Int64(time.millisecondsSinceEpoch) - Int64(now.millisecondsSinceEpoch)
        try? await Task.sleep(for: .milliseconds(max(rest, 0)))
    }
}
