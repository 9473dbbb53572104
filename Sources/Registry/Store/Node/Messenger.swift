import Numbering

/// Delivers messages by email, SMS or voice.
///
/// The messenger is called after a change is committed, so a delivery failure never affects the change.
package protocol Messenger: Sendable {
    /// Accepts a message for delivery now or later. This method must not wait on the network.
    ///
    /// The event can contain a secret, which must go only to the recipient and never into a log.
    func send(_ event: NotificationEvent, to recipient: MessageRecipient)

    /// Whether a channel is configured that can reach the recipient.
    func reaches(_ recipient: MessageRecipient) -> Bool

    /// Whether one-time codes are delivered to their recipients. If codes are not delivered, the inviter is shown the
    /// code and passes it on.
    var deliversCodes: Bool { get }
}

/// Reports the delivery status of the messages that this node knows of.
package protocol MessageDeliveries: Sendable {
    /// The messages of the last few days, newest first.
    var messages: [MessageState] { get async }

    /// The status of the email, SMS and voice providers.
    var services: [MessageServiceState] { get async }

    /// Sends a test message and waits a few seconds for the result.
    func test(_ address: ContactAddress) async -> MessageState?
}

/// A message's recipient and channel.
public enum MessageRecipient: Hashable, Sendable {
    case mail(MailAddress, name: String)
    /// The affected number itself, reached by SMS or voice depending on its line type.
    case telephone(TelephoneNumber)
    /// A contact's phone number, reached by SMS.
    case sms(TelephoneNumber)
    /// A voice call to a contact's number.
    case voice(TelephoneNumber)
}

/// A messenger that sends nothing. Invitation codes are shown to the inviter, and other messages are dropped.
public struct NoMessenger: Messenger {
    public init() {}

    public var deliversCodes: Bool { false }

    public func reaches(_ recipient: MessageRecipient) -> Bool { false }

    package func send(_ event: NotificationEvent, to recipient: MessageRecipient) {
        // There is no way to deliver the message, and secrets must not be logged.
    }
}
