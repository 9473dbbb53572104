/// A service that delivers messages.
public protocol MessageProvider: Sendable {
    /// Submits a message and returns the result. The method must return before the message's lease expires
    /// (`QueuePolicy`), and soon after its task is canceled.
    func send(_ message: Message) async -> Delivery
}

/// The result of submitting a message to a provider. Failure reasons are shown to administrators and never contain
/// addresses, credentials or message content.
public enum Delivery: Hashable, Sendable {
    /// The provider accepted the message. `reference` is the ID that the delivery provider assigned to the message.
    case accepted(reference: String?)
    /// A retry may succeed: the provider is unavailable, or it rejects this sender for a reason that an administrator
    /// can fix. `wait` is the backoff that the provider requested, in seconds.
    case failed(String, wait: Int? = nil)
    /// The provider works, but this account may not reach the recipient's country or network until an administrator acts.
    case blocked(String)
    /// A call rang in vain, or the line was busy.
    case unanswered
    /// A permanent failure, caused by the recipient.
    case refused(String)
}
