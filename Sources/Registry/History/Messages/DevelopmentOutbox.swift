import Numbering
import Synchronization

/// Stores messages in memory instead of sending them, so that a system administrator can read them on this node.
///
/// The outbox is meant only for trial installations. Anyone who can read the outbox can log in as any user who was just
/// sent a code.
public final class DevelopmentOutbox: Messenger {
    /// A message that would have been sent.
    public struct Entry: Sendable {
        public let time: Timestamp
        package let content: Content
        public let recipient: MessageRecipient
        public let rendering: Rendering?

        /// The event that the registry sent directly, or `nil` for a notice about a number.
        package var event: NotificationEvent? {
            guard case .event(let event) = content else { return nil }
            return event
        }
    }

    package enum Content: Sendable {
        /// An event that the registry sends directly.
        case event(NotificationEvent)
        /// A notice about a change, with a name such as `port-completed`.
        case notice(name: String)
    }

    /// A message as its recipient gets it.
    public enum Rendering: Hashable, Sendable {
        case mail(subject: String, text: String)
        case sms(String)
        /// What a call says.
        case voice(String)

        public var text: String {
            switch self {
            case .mail(_, let text), .sms(let text), .voice(let text): text
            }
        }
    }

    /// The number of recent messages to keep.
    public static let capacity = 1_000

    private let clock: @Sendable () -> Timestamp
    private let render: @Sendable (NotificationEvent, MessageRecipient) -> Rendering?
    private let messages = Mutex<[Entry]>([])

    /// Creates an outbox that timestamps messages with `clock`, the node's wall clock. `render` words the events that the
    /// registry sends directly.
    package init(
        clock: @escaping @Sendable () -> Timestamp,
        render: @escaping @Sendable (NotificationEvent, MessageRecipient) -> Rendering? = { _, _ in nil }
    ) {
        self.clock = clock
        self.render = render
    }

    public var deliversCodes: Bool { false }

    public func reaches(_ recipient: MessageRecipient) -> Bool { true }

    package func send(_ event: NotificationEvent, to recipient: MessageRecipient) {
        keep(.event(event), as: render(event, recipient), for: recipient)
    }

    /// Keeps a message that would have been sent.
    package func keep(_ content: Content, as rendering: Rendering?, for recipient: MessageRecipient) {
        let entry = Entry(time: clock(), content: content, recipient: recipient, rendering: rendering)
        messages.withLock { messages in
            if messages.count == Self.capacity { messages.removeFirst() }
            messages.append(entry)
        }
    }

    /// The stored messages, newest first.
    public var entries: [Entry] {
        messages.withLock { $0.reversed() }
    }
}

extension Messages {
    /// Returns the messages that this node would have sent, newest first. Throws `.notFound` if the node sends real
    /// messages.
    package func outbox(for caller: Caller) throws(RequestFailure) -> [DevelopmentOutbox.Entry] {
        try refuse(records.denial(onThisNodeOf: .readOutbox, caller: caller))
        guard let outbox = messenger as? DevelopmentOutbox else { throw .rejected(.notFound) }
        return outbox.entries
    }
}
