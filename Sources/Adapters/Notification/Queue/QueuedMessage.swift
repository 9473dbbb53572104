public import Numbering

/// A message and its delivery state, as the store persists them.
public struct QueuedMessage: Hashable, Sendable {
    public var message: Message
    /// The node that sends the message. The owner is the first of the message's senders, unless another has taken over.
    public var owner: UInt16
    public var state: State
    /// The number of delivery attempts so far.
    public var attempts: Int
    /// How many of this node's calls have rung in vain.
    var unansweredCount: Int = 0
    public var queuedAt: Timestamp
    /// When the message expires; `nil` if only `QueuePolicy.lifetime` applies.
    public var expires: Timestamp?
    /// Why the last attempt failed, for administrators. The text never contains an address, a credential or message
    /// content.
    public var problem: String?

    public enum State: Hashable, Sendable {
        /// The message is waiting to be sent at this time or later.
        case waiting(until: Timestamp)
        /// The message was handed to a provider. If the provider has not responded by this time, the message counts as
        /// not sent.
        case sending(until: Timestamp)
        /// A provider accepted the message. `reference` is the ID that the delivery provider assigned to the message.
        case sent(at: Timestamp, reference: String?)
        /// Delivery failed permanently because the provider rejected the message, the message expired, or the retry
        /// period ended.
        case failed(at: Timestamp)
    }

    public init(message: Message, owner: UInt16, queuedAt: Timestamp, expires: Timestamp? = nil) {
        self.message = message
        self.owner = owner
        self.queuedAt = queuedAt
        self.expires = expires
        state = .waiting(until: queuedAt)
        attempts = 0
    }

    /// Whether the message is in a final state.
    public var isDone: Bool {
        switch state {
        case .waiting, .sending: false
        case .sent, .failed: true
        }
    }

    /// When the next attempt may start; `nil` if the message is finished.
    var due: Timestamp? {
        switch state {
        case .waiting(let until), .sending(let until): until
        case .sent, .failed: nil
        }
    }

    /// When the current attempt's lease ends, or the Unix epoch if no attempt is in progress.
    var leaseEnd: Timestamp { if case .sending(let until) = state { until } else { .epoch } }

    /// When the message reached its final state; `nil` if the message is not finished.
    var doneAt: Timestamp? {
        switch state {
        case .waiting, .sending: nil
        case .sent(let time, _), .failed(let time): time
        }
    }
}
