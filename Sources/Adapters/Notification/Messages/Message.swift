/// One message to one recipient, ready to be sent.
public struct Message: Hashable, Sendable {
    /// The message's cluster-wide ID, which lets the queue and the recipient detect duplicates.
    ///
    /// The ID is derived from the event that caused the message (`MessageID.init(cause:recipient:)`), so reporting the
    /// same event twice does not queue a second message.
    public var id: MessageID
    public var recipient: Recipient
    /// The event name, shown in listings. The name reveals nothing about the message's content.
    public var event: String
    public var content: MessageContent
    /// Whether the content includes a one-time code or another secret. A secret message stays on the node that created
    /// it and is never displayed. A secret message's content is erased once the message is sent or fails.
    public var isSecret: Bool
    public var priority: Priority
    /// The only nodes that may send the message, in the order in which they take over.
    package var senders: [UInt16]?
    /// Whether only their company may know the recipient.
    package var isPrivate: Bool = false

    /// Decides which of the due messages is sent first.
    public enum Priority: Comparable, CaseIterable, Sendable {
        /// A one-time code, or a message about a port.
        case urgent
        /// A webhook event for one of the numbers of a port order, which can have thousands.
        case portOrder
        case ordinary
    }

    /// The messages that share a limit in a queue, so that a bulk change displaces neither a code nor a desk's email.
    package struct Room: Hashable, Sendable {
        let channel: Channel
        let priority: Priority
        let isSecret: Bool
    }

    package var room: Room { Room(channel: recipient.channel, priority: priority, isSecret: isSecret) }

    public init(
        id: MessageID,
        recipient: Recipient,
        event: String,
        content: MessageContent,
        isSecret: Bool,
        priority: Priority = .ordinary
    ) {
        self.id = id
        self.recipient = recipient
        self.event = event
        self.content = content
        self.isSecret = isSecret
        self.priority = priority
    }
}

/// The content of a message, in its channel's format.
public enum MessageContent: Hashable, Sendable {
    case mail(subject: String, text: String, html: String)
    case sms(String)
    /// Sentences that are read aloud. One-time codes are spelled out character by character.
    case voice([String])
    /// A webhook event with a JSON body. `id` is the same on every attempt, so the receiver can detect duplicates.
    case event(id: String, body: String)
    /// Secret content that has been erased.
    case removed
}
