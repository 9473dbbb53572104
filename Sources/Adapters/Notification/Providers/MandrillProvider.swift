public import AsyncHTTPClient
import FoundationEssentials
import NIOCore

/// Sends email through Mandrill's HTTP API.
///
/// Source: mailchimp.com/developer/transactional/api/messages/send-new-message. The `reject_reason` values are
/// described at mandrillapp.com/api/docs/messages.html.
public struct MandrillProvider: MessageProvider {
    private let exchange: HTTPExchange
    private let url: String
    private let key: String
    private let sender: MailSender

    public static let standardURL = "https://mandrillapp.com"

    /// Creates a provider.
    ///
    /// `key` is the API key from the configuration or the environment, and appears only in requests. `timeout` applies
    /// to each message and is rounded down to whole seconds.
    public init(
        client: HTTPClient,
        baseURL: String = standardURL,
        key: String,
        sender: MailSender,
        timeout: Duration = .seconds(20)
    ) {
        exchange = HTTPExchange(client: client, timeout: .seconds(timeout.components.seconds))
        url = HTTPExchange.base(baseURL) + "/api/1.0/messages/send.json"
        self.key = key
        self.sender = sender
    }

    public func send(_ message: Message) async -> Delivery {
        guard case .mail(let subject, let text, let html) = message.content else {
            return .refused("the message has no email content")
        }
        let body = Request(
            key: key,
            message: Request.Mail(
                html: html,
                text: text,
                subject: subject,
                from_email: sender.address,
                from_name: sender.name,
                to: [.init(email: message.recipient.address, type: "to")],
                headers: ["X-Message-Id": message.id.description],
                metadata: ["message_id": message.id.description],
                view_content_link: message.isSecret ? false : nil
            )
        )
        guard let json = try? JSONEncoder().encode(body) else {
            return .refused("the message can't be encoded as JSON")
        }
        let text8 = String(decoding: json, as: UTF8.self)
        guard let answer = await exchange.post(url, type: "application/json", body: text8) else {
            return .failed("Mandrill can't be reached")
        }
        return Self.delivery(answer)
    }

    private static func delivery(_ answer: HTTPExchange.Response) -> Delivery {
        guard answer.status == 200 else {
            // Mandrill reports every kind of error as status 500 with an error name.
            switch (try? JSONDecoder().decode(Failure.self, from: answer.body))?.name {
            case "Invalid_Key": return answer.failed("Mandrill rejected the API key")
            case "PaymentRequired": return answer.failed("the Mandrill account requires payment")
            case "ValidationError": return .failed("Mandrill rejected the message as malformed")
            default: return answer.failed("Mandrill returned HTTP status \(answer.status)")
            }
        }
        guard let result = (try? JSONDecoder().decode([Result].self, from: answer.body))?.first else {
            return .failed("Mandrill's response can't be parsed")
        }
        switch result.status {
        // With any of these statuses, Mandrill has accepted the message for delivery, regardless of `queued_reason`.
        case "sent", "queued", "scheduled": return .accepted(reference: result._id.map { String($0.prefix(100)) })
        case "rejected": return rejection(result.reject_reason)
        case "invalid": return .refused("Mandrill rejected the recipient's address as invalid")
        default: return .failed("Mandrill's response can't be parsed")
        }
    }

    /// Decides whether Mandrill's rejection of a message is temporary or permanent. A message that was rejected because
    /// of the sender's account is retried, because an administrator can fix the account.
    private static func rejection(_ reason: String?) -> Delivery {
        switch reason {
        case "unsigned": .failed("Mandrill requires a verified sender domain with SPF and DKIM records")
        case "invalid-sender": .failed("Mandrill rejected the sender's address")
        case "test-mode-limit": .failed("Mandrill's daily limit for test mode was reached")
        case "rule": .failed("a rule in the Mandrill account rejected the message")
        // Mandrill blocks an address only temporarily after a soft bounce, so the message can be retried.
        case "soft-bounce": .failed("Mandrill temporarily blocked the recipient after a soft bounce")
        case "hard-bounce": .refused("Mandrill reports that the mailbox does not exist (hard bounce)")
        case "spam", "unsub": .refused("the recipient unsubscribed or reported the Mandrill account's email as spam")
        default: .refused("Mandrill rejected the recipient")
        }
    }

    private struct Request: Encodable {
        struct Mail: Encodable {
            struct To: Encodable {
                var email: String
                var type: String
            }

            var html: String
            var text: String
            var subject: String
            var from_email: String
            var from_name: String
            var to: [To]
            var headers: [String: String]
            var metadata: [String: String]
            /// Setting this field to `false` hides the message's content from Mandrill's dashboard. The field is
            /// omitted for messages that are not secret.
            var view_content_link: Bool?
            /// Keeps Mandrill from evaluating a merge tag, such as `*|UNSUB:...|*`, in a name that a user chose.
            var merge = false
        }

        var key: String
        var message: Mail
        var async = false
    }

    private struct Result: Decodable {
        var status: String
        var _id: String?
        var reject_reason: String?
    }

    private struct Failure: Decodable {
        var name: String
    }
}
