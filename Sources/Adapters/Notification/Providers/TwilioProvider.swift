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
    private let token: String
    private let senders: TwilioSenders

    /// Voicemail would otherwise get the text during its greeting.
    private static let callOptions: [(name: String, value: String)] = [
        ("MachineDetection", "DetectMessageEnd"), ("Timeout", "45"),
    ]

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
        self.token = token
        self.senders = senders
    }

    public func send(_ message: Message) async -> Delivery {
        let resource: String
        let destination: TelephoneNumber
        let sender: TwilioSenders.Sender
        let content: (name: String, value: String)
        switch (message.recipient, message.content) {
        case (.sms(let number), .sms(let text)):
            resource = "/Messages.json"
            destination = number
            sender = senders.sms(to: number)
            content = ("Body", text)
        case (.voice(let number), .voice(let sentences)):
            resource = "/Calls.json"
            destination = number
            sender = senders.call(to: number)
            content = ("Twiml", Self.twiml(sentences))
        default:
            return .refused("the message has no content for \(message.recipient.channel.rawValue)")
        }
        let isCall: Bool = message.recipient.channel == .voice
        let body = PercentEncoding.form(
            [(name: "To", value: destination.description), sender.field, content] + (isCall ? Self.callOptions : [])
        )
        let answer = await exchange.post(
            base + resource,
            type: "application/x-www-form-urlencoded",
            body: body,
            authorization: authorization
        )
        guard let answer else { return .failed("Twilio can't be reached") }
        let delivery: Delivery = delivery(answer, to: destination)
        // Somebody who waits for a code asks for another.
        guard isCall, !message.isSecret, case .accepted(let call?) = delivery else { return delivery }
        return await isMissed(call) ? .unanswered : delivery
    }

    /// Follows a call until it is answered or has ended. One whose end is unknown counts as answered.
    private func isMissed(_ call: String) async -> Bool {
        let end: ContinuousClock.Instant = .now + .seconds(90)
        repeat {
            let answer = await exchange.get(
                base + "/Calls/\(PercentEncoding.encode(call)).json",
                authorization: authorization
            )
            guard let answer, answer.status == 200,
                let status = (try? JSONDecoder().decode(Created.self, from: answer.body))?.status
            else { return false }
            guard ["queued", "ringing"].contains(status) else {
                return ["busy", "no-answer", "failed", "canceled"].contains(status)
            }
        } while await (try? Task.sleep(for: .seconds(3))) != nil && .now < end
        return false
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
    /// - 21216: Twilio blocks calls to it.
    ///
    /// All other codes, such as 21606 for a sender that can't send SMS, indicate a problem with the Twilio account or
    /// its sender, which an administrator can fix. Source: twilio.com/docs/api/errors.
    private static let recipientErrors: Set<Int> = [
        21_202, 21_211, 21_214, 21_216, 21_217, 21_265, 21_266, 21_268, 21_610, 21_614, 21_635,
    ]
    /// Calls (21215) or SMS (21408) to the country are not enabled, or it doesn't accept the sender (21612).
    private static let countryErrors: Set<Int> = [21_215, 21_408, 21_612]

    private func delivery(_ answer: HTTPExchange.Response, to destination: TelephoneNumber) -> Delivery {
        let failure = try? JSONDecoder().decode(Failure.self, from: answer.body)
        switch answer.status {
        case 200...299:
            let reference = (try? JSONDecoder().decode(Created.self, from: answer.body))?.sid
            return .accepted(reference: reference.map { String($0.prefix(100)) })
        case 401: return answer.failed("Twilio rejected the account's credentials")
        case 429: return answer.failed("Twilio's rate limit was exceeded")
        case 400...499:
            guard let code = failure?.code else { return answer.failed("Twilio returned HTTP status \(answer.status)") }
            guard Self.recipientErrors.contains(code) || Self.countryErrors.contains(code) else {
                return answer.failed("Twilio rejected this account or its sender with error \(code)")
            }
            let reason =
                "Twilio rejected a +\(destination.callingCode) number with error \(code)"
                + ((failure?.message).map { ": " + redacted($0) } ?? "")
            return Self.countryErrors.contains(code) ? .blocked(reason) : .refused(reason)
        default: return answer.failed("Twilio returned HTTP status \(answer.status)")
        }
    }

    /// Makes Twilio's explanation safe to log and replicate. Twilio quotes numbers in several formats, some partly
    /// masked, so every word with a digit is hidden. That also covers SIDs.
    private func redacted(_ explanation: String) -> String {
        let words = Escaping.plain(explanation).split(separator: " ").map { String($0) }
        let shown = words.map { word -> String in
            word.contains(where: \.isNumber) || word.contains(token) ? "[hidden]" : word
        }
        return String(shown.joined(separator: " ").prefix(200))
    }

    private struct Created: Decodable {
        var sid: String
        var status: String?
    }

    private struct Failure: Decodable {
        var code: Int?
        var message: String?
    }
}
