import Numbering

/// A message as shown to administrators, without its content, code or address.
public struct MessageState: Sendable {
    public let id: String
    /// The event name, such as `port-completed`.
    public let event: String
    /// The delivery channel: `mail`, `sms` or `voice`.
    public let channel: String
    public let owner: UInt16
    /// The delivery state: `waiting`, `sending`, `sent` or `failed`.
    public let state: String
    public let attempts: Int
    public let queuedAt: Timestamp
    /// When the message entered its state, or when it will be retried.
    public let time: Timestamp
    public let problem: String?

    public init(
        id: String,
        event: String,
        channel: String,
        owner: UInt16,
        state: String,
        attempts: Int,
        queuedAt: Timestamp,
        time: Timestamp,
        problem: String?
    ) {
        self.id = id
        self.event = event
        self.channel = channel
        self.owner = owner
        self.state = state
        self.attempts = attempts
        self.queuedAt = queuedAt
        self.time = time
        self.problem = problem
    }
}
