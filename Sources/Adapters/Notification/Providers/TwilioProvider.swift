import AsyncHTTPClient
import Formats
import FoundationEssentials
import NIOCore
import Numbering

/// Sends SMS messages and places voice calls through Twilio's HTTP API.
///
/// Source: twilio.com/docs/messaging/api/message-resource, twilio.com/docs/voice/api/call-resource and
/// twilio.com/docs/voice/twiml.
public struct TwilioProvider: MessageProvider {
    private let exchange: HTTPExchange
    private let base: String
    private let authorization: String
    private let senders: TwilioSenders

    public static let standardURL = "https://api.twilio.com"

    /// Creates a provider.
    ///
    /// - Parameters:
    ///   - client: The HTTP client to send requests with.
    ///   - baseURL: The URL of the API, without a path.
    ///   - account: The account SID, which consists of letters and digits.
    ///   - token: The auth token, from the configuration or the environment. The token is sent only to Twilio.
    ///   - senders: What messages and calls come from.
    ///   - timeout: The timeout for each message, rounded down to whole seconds.
    package init(
        client: HTTPClient,
        baseURL: String = standardURL,
        account: String,
        token: String,
        senders: TwilioSenders,
        timeout: Duration = .seconds(20)
    ) {
        exchange = HTTPExchange(client: client, timeout: .seconds(timeout.components.seconds))
        base = HTTPExchange.base(baseURL) + "/2010-04-01/Accounts/\(PercentEncoding.encode(account))"
        authorization = "Basic " + Data("\(account):\(token)".utf8).base64EncodedString()
        self.senders = senders
    }

    public func send(_ message: Message) async -> Delivery {
        let resource: String
        let sender: TwilioSenders.Sender
        let content: (name: String, value: String)
        switch (message.recipient, message.content) {
        case (.sms(let number), .sms(let text)):
            resource = "/Messages.json"
            sender = senders.sms(to: number)
            content = ("Body", text)
        case (.voice(let number), .voice(let sentences)):
            resource = "/Calls.json"
            sender = senders.call(to: number)
            content = ("Twiml", Self.twiml(sentences))
        default:
            return .refused("the message has no content for \(message.recipient.channel.rawValue)")
        }
        let body = PercentEncoding.form([(name: "To", value: message.recipient.address), sender.field, content])
        let answer = await exchange.post(
            base + resource,
            type: "application/x-www-form-urlencoded",
            body: body,
            authorization: authorization
        )
        guard let answer else { return .failed("Twilio can't be reached") }
        return Self.delivery(answer)
    }

    /// Returns TwiML that reads the sentences twice.
    static func twiml(_ sentences: [String]) -> String {
        let once = sentences.map { "<Say>\(Escaping.markup($0))</Say>" }.joined(separator: "<Pause length=\"1\"/>")
        return """
            <?xml version="1.0" encoding="UTF-8"?>\
            <Response>\(once)<Pause length="2"/><Say>Repeating.</Say>\(once)</Response>
            """
    }

    /// The error codes that concern the destination number:
    /// - 21211, 21217, 21265: The number is invalid or is a short code.
    /// - 21214, 21614, 21635: The number is unreachable (21214) or can't receive SMS.
    /// - 21610: The recipient has opted out.
    /// - 21266: The number is the sender's own.
    /// - 21202, 21268: The number is a premium or information service.
    ///
    /// All other codes, such as 21606 for a sender that can't send SMS, indicate a problem with the Twilio account or
    /// its sender, which an administrator can fix. Source: twilio.com/docs/api/errors.
    private static let recipientErrors: Set<Int> = [
        21_202, 21_211, 21_214, 21_217, 21_265, 21_266, 21_268, 21_610, 21_614, 21_635,
    ]

    private static func delivery(_ answer: HTTPExchange.Response) -> Delivery {
        let code = (try? JSONDecoder().decode(Failure.self, from: answer.body))?.code
        switch answer.status {
        case 200...299:
            let reference = (try? JSONDecoder().decode(Created.self, from: answer.body))?.sid
            return .accepted(reference: reference.map { String($0.prefix(100)) })
        case 401: return answer.failed("Twilio rejected the account's credentials")
        case 429: return answer.failed("Twilio's rate limit was exceeded")
        case 400...499:
            guard let code else { return answer.failed("Twilio returned HTTP status \(answer.status)") }
            return recipientErrors.contains(code)
                ? .refused("Twilio rejected the recipient's number with error \(code)")
                : answer.failed("Twilio rejected this account or its sender with error \(code)")
        default: return answer.failed("Twilio returned HTTP status \(answer.status)")
        }
    }

    private struct Created: Decodable {
        var sid: String
    }

    private struct Failure: Decodable {
        var code: Int?
    }
}
