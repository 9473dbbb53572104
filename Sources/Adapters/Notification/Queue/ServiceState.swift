public import Numbering

/// The health of a channel's provider since this node started.
public struct ServiceState: Hashable, Sendable {
    public let channel: Channel
    /// The provider's display name, such as `Twilio`.
    public let name: String
    /// The number of messages that the provider accepted.
    public private(set) var acceptedCount = 0
    /// The number of messages that the provider rejected because of the recipient.
    public private(set) var refusedCount = 0
    /// The number of attempts that failed and can be retried.
    public private(set) var failedCount = 0
    /// When the provider last accepted a message.
    public private(set) var lastAccepted: Timestamp?
    /// Why the last attempt failed, and when the failures began; `nil` if the provider is working or has not been used.
    public private(set) var trouble: Trouble?

    public struct Trouble: Hashable, Sendable {
        public let reason: String
        public let since: Timestamp
    }

    mutating func note(_ delivery: Delivery, now: Timestamp) {
        switch delivery {
        case .accepted:
            acceptedCount += 1
            lastAccepted = now
            trouble = nil
        case .refused:
            refusedCount += 1
            trouble = nil
        case .blocked, .unanswered:
            failedCount += 1
            trouble = nil
        case .failed(let reason, _):
            failedCount += 1
            trouble = Trouble(reason: reason, since: trouble?.since ?? now)
        }
    }
}
