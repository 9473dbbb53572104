import Notification
import Numbering
import Registry

/// Hands messages to the development outbox, where an administrator reads them.
package struct OutboxProvider: MessageProvider {
    package let outbox: DevelopmentOutbox

    static let names: [Channel: String] = Dictionary(
        uniqueKeysWithValues: Channel.ofPeople.map { ($0, "development outbox") }
    )

    /// Creates an outbox that words codes and chooses their channel as `NodeMessenger` does.
    package init(
        writer: MessageWriter,
        clock: @escaping @Sendable () -> Timestamp,
        isLandline: @escaping @Sendable (TelephoneNumber) -> Bool
    ) {
        outbox = DevelopmentOutbox(clock: clock) { event, recipient in
            Self.rendering(writer.content(event, channel: Recipient(recipient, isLandline: isLandline).channel))
        }
    }

    package func send(_ message: Message) async -> Delivery {
        guard let rendering = Self.rendering(message.content) else {
            return .refused("this content can only be sent to a webhook")
        }
        let recipient: MessageRecipient
        switch message.recipient {
        case .mail(let address):
            guard let mail = MailAddress(address) else { return .refused("the address is not well-formed") }
            recipient = .mail(mail, name: "")
        case .sms(let number): recipient = .sms(number)
        case .voice(let number): recipient = .voice(number)
        case .webhook: return .refused("the recipient is a webhook, not a person")
        }
        outbox.keep(.notice(name: message.event), as: rendering, for: recipient)
        return .accepted(reference: nil)
    }

    private static func rendering(_ content: MessageContent) -> DevelopmentOutbox.Rendering? {
        switch content {
        case .mail(let subject, let text, _): .mail(subject: subject, text: text)
        case .sms(let text): .sms(text)
        case .voice(let sentences): .voice(sentences.joined(separator: " "))
        case .event, .removed: nil
        }
    }
}
