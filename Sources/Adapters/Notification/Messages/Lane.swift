/// A group of messages that share a concurrency limit and a backoff: those of one channel, which has one provider, or
/// the events of one webhook.
public enum Lane: Hashable, Sendable {
    case channel(Channel)
    case webhook(String)
}
