import Notification
import Numbering
import Registry

/// Delivers the registry's codes and notices through the configured providers.
///
/// Messages with codes exist only in this node's memory. If the node dies, the user must request a new code.
final class NodeMessenger: Messenger {
    private let sender: MessageSender
    private let writer: MessageWriter
    private let identifiers: IdentifierSource
    private let clock: @Sendable () -> Timestamp
    /// Whether a number is a landline, which gets voice calls instead of SMS.
    private let isLandline: @Sendable (TelephoneNumber) -> Bool
    let deliversCodes: Bool
    /// The channels that have a provider.
    private let channels: Set<Channel>

    init(
        sender: MessageSender,
        writer: MessageWriter,
        deliversCodes: Bool,
        channels: Set<Channel>,
        identifiers: IdentifierSource = .system,
        clock: @escaping @Sendable () -> Timestamp,
        isLandline: @escaping @Sendable (TelephoneNumber) -> Bool
    ) {
        self.sender = sender
        self.writer = writer
        self.deliversCodes = deliversCodes
        self.channels = channels
        self.identifiers = identifiers
        self.clock = clock
        self.isLandline = isLandline
    }

    func reaches(_ recipient: MessageRecipient) -> Bool {
        channels.contains(Recipient(recipient, isLandline: isLandline).channel)
    }

    func send(_ event: NotificationEvent, to recipient: MessageRecipient) {
        let address = Recipient(recipient, isLandline: isLandline)
        // Use a random cause ID, so that each call to this method counts as a separate event.
        let message = writer.message(event, cause: identifiers.gusi().base32, to: address)
        let sender = sender
        Task { try? await sender.enqueue(message, expires: event.expires) }
    }
}

extension Recipient {
    /// Chooses the channel for a recipient. A landline gets a call instead of an SMS.
    init(_ recipient: MessageRecipient, isLandline: (TelephoneNumber) -> Bool) {
        switch recipient {
        case .mail(let mail, _): self = .mail(mail.text)
        case .telephone(let number): self = isLandline(number) ? .voice(number) : .sms(number)
        case .sms(let number): self = .sms(number)
        case .voice(let number): self = .voice(number)
        }
    }
}
