import Notification
import Numbering
import Registry

/// Logic shared by notices and webhook events. Every node derives the same messages from a change.
extension MessageSender {
    /// Queues the message that a change caused, along with its current delivery status. This node sends its own
    /// messages, and takes over another node's if that node stays down.
    func take(_ message: Message, causedBy provenance: Provenance, _ registry: Registry) async {
        await take(message, owner: provenance.node, queuedAt: provenance.time, registry)
    }

    /// Queues a message that is triggered by time instead of a change. `owner` is the node responsible for sending it.
    /// Returns `false` if the queue is full.
    @discardableResult
    func take(_ message: Message, owner: UInt16, queuedAt time: Timestamp, _ registry: Registry) async -> Bool {
        let entry = QueuedMessage(message: message, owner: owner, queuedAt: time)
        if let mark = registry.messages.mark(message.id.description) {
            merge(entry.marked(mark))
        } else if entry.owner == registry.records.node {
            return (try? await enqueue(message)) != .full
        } else {
            merge(entry)
        }
        return true
    }

    /// Applies the delivery statuses that other nodes have recorded. These include messages that other nodes sent for
    /// this node while it was down.
    func takeMarks(_ registry: Registry) {
        for entry in unfinished {
            guard let mark = registry.messages.mark(entry.message.id.description) else { continue }
            merge(entry.marked(mark))
        }
    }

    /// Waits a few seconds for a message's outcome. Returns `nil` if the message is unknown.
    func outcome(of id: MessageID, within timeout: Duration) async -> QueuedMessage? {
        let end = ContinuousClock.now + timeout
        while true {
            let entry = message(id)
            let isOpen = entry.map { !$0.isDone && $0.problem == nil } ?? true
            guard isOpen, .now < end, !Task.isCancelled else { return entry }
            try? await Task.sleep(for: .milliseconds(20))
        }
    }
}
