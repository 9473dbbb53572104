import Numbering

/// Brings messages to people: by mail, SMS or voice, or not at all.
///
/// It has one method, and it is asked after the decision: what becomes of a message changes nothing that was decided.
public protocol Messenger: Sendable {
    /// Takes a message over, to deliver it now or later. Must not wait for the outside world.
    ///
    /// The event may hold a secret: it goes to the recipient, and into no log.
    func send(_ event: NotificationEvent, to recipient: MessageRecipient)

    /// Whether there is a way to send anything there.
    func reaches(_ recipient: MessageRecipient) -> Bool

    /// Whether codes are delivered to their recipients. If not, the inviter is shown the code to pass on.
    var deliversCodes: Bool { get }
}

/// Knows what became of the messages that this node knows of.
public protocol MessageDeliveries: Sendable {
    /// The messages of the last days, the latest first.
    var messages: [MessageState] { get async }

    /// How the providers do.
    var services: [MessageServiceState] { get async }

    /// Sends a message that says nothing, and waits some seconds for what becomes of it.
    func test(_ address: ContactAddress) async -> MessageState?
}

/// Who is to be told, and where.
public enum MessageRecipient: Hashable, Sendable {
    case mail(MailAddress, name: String)
    /// The number that it is about, by SMS or voice as its kind of line wants it.
    case telephone(TelephoneNumber)
    /// A contact's phone number, reached by SMS.
    case sms(TelephoneNumber)
    /// A contact's number, by a call.
    case voice(TelephoneNumber)
}

/// A messenger that sends nothing. Invitation codes are shown to the inviter, and other messages are dropped.
public struct NoMessenger: Messenger {
    public init() {}

    public var deliversCodes: Bool { false }

    public func reaches(_ recipient: MessageRecipient) -> Bool { false }

    public func send(_ event: NotificationEvent, to recipient: MessageRecipient) {
        // There is nobody to hand it to, and a log is no place for secrets.
    }
}
