import AsyncHTTPClient
import Node
import Notification
import Numbering

/// The configured providers. Credentials come from the configuration or the environment and are passed only to their
/// provider.
struct MessageProviders {
    private var providers: [Channel: any MessageProvider] = [:]
    /// The provider names shown to administrators.
    private(set) var names: [Channel: String] = [:]
    private(set) var policy: QueuePolicy = QueuePolicy()

    init(_ configuration: NodeConfiguration) throws {
        guard let messages = configuration.messages else { return }
        guard messages.smtp == nil || messages.mandrill == nil else {
            throw ConfigurationError("'messages' can have 'smtp' or 'mandrill', not both")
        }
        if let smtp = messages.smtp {
            providers[.mail] = try Self.provider(smtp)
            names[.mail] = "SMTP at \(smtp.host)"
        }
        if let mandrill = messages.mandrill {
            providers[.mail] = try Self.provider(mandrill, try configuration.serviceClient())
            names[.mail] = "Mandrill"
        }
        if let twilio = messages.twilio {
            let provider = try Self.provider(twilio, try configuration.serviceClient())
            providers[.sms] = provider
            providers[.voice] = provider
            names[.sms] = "Twilio"
            names[.voice] = "Twilio"
            policy.rates[.sms] = try Self.rate(twilio.segmentsPerSecond, "messages.twilio.segmentsPerSecond")
            policy.rates[.voice] = try Self.rate(twilio.callsPerSecond, "messages.twilio.callsPerSecond")
        }
    }

    var isAny: Bool { !providers.isEmpty }

    /// Whether both email and phone providers are configured, so that every code can be delivered.
    var reachesEverybody: Bool { providers[.mail] != nil && providers[.sms] != nil }

    var channels: Set<Channel> { Set(providers.keys) }

    var all: any MessageProvider { ChannelProviders(providers) }

    private static func provider(_ smtp: NodeConfiguration.SMTP) throws -> any MessageProvider {
        let sender = try sender(smtp.from, smtp.name, "messages.smtp.from")
        var configuration = SMTPConfiguration(
            host: smtp.host,
            port: smtp.port,
            security: smtp.security.flatMap { SMTPConfiguration.Security(rawValue: $0) } ?? .startTLS,
            sender: sender
        )
        configuration.user = smtp.user
        configuration.password = smtp.password ?? SecretVariable.read("E164_SMTP_PASSWORD")
        configuration.authorities = smtp.authorities
        if let problem = configuration.problem { throw ConfigurationError("'messages.smtp': \(problem)") }
        return SMTPProvider(configuration) { WallClock.now }
    }

    private static func provider(_ mandrill: NodeConfiguration.Mandrill, _ client: HTTPClient) throws
        -> any MessageProvider
    {
        MandrillProvider(
            client: client,
            baseURL: try url(mandrill.url ?? MandrillProvider.standardURL, "messages.mandrill.url"),
            key: try credential(mandrill.key, "messages.mandrill.key", "E164_MANDRILL_KEY"),
            sender: try sender(mandrill.from, mandrill.name, "messages.mandrill.from")
        )
    }

    private static func provider(_ twilio: NodeConfiguration.Twilio, _ client: HTTPClient) throws -> any MessageProvider
    {
        TwilioProvider(
            client: client,
            baseURL: try url(twilio.url ?? TwilioProvider.standardURL, "messages.twilio.url"),
            account: twilio.account,
            token: try credential(twilio.token, "messages.twilio.token", "E164_TWILIO_TOKEN"),
            senders: try senders(twilio)
        )
    }

    // MARK: - Parts

    private static func senders(_ twilio: NodeConfiguration.Twilio) throws -> TwilioSenders {
        let standard = try smsSender(twilio.from, "messages.twilio.from")
        guard let callerID = TelephoneNumber(e164: twilio.callerID ?? twilio.from) else {
            throw ConfigurationError(
                "'messages.twilio.callerID' must be a phone number such as +12125550123, because a sender name or a "
                    + "messaging service can't place calls"
            )
        }
        var byCallingCode: [UInt16: TwilioSenders.Sender] = [:]
        for (index, entry) in (twilio.senders ?? []).enumerated() {
            let key = "messages.twilio.senders.\(index + 1)"
            guard let code = UInt16(exactly: entry.countryCode), TelephoneNumber.isCallingCode(code) else {
                throw ConfigurationError("'\(key).countryCode' must be a country calling code, such as 44")
            }
            guard byCallingCode[code] == nil else {
                throw ConfigurationError("'\(key).countryCode' repeats \(code). A country can have only one sender")
            }
            byCallingCode[code] = try smsSender(entry.from, key + ".from")
        }
        return TwilioSenders(standard: standard, callerID: callerID, byCallingCode: byCallingCode)
    }

    /// The default is what Twilio allows a ten-digit number and a new account.
    private static func rate(_ given: Int?, _ key: String) throws -> Int {
        guard (1...1_000).contains(given ?? 1) else { throw ConfigurationError("'\(key)' must be from 1 to 1000") }
        return given ?? 1
    }

    private static func smsSender(_ text: String, _ key: String) throws -> TwilioSenders.Sender {
        guard let sender = TwilioSenders.Sender(text) else {
            throw ConfigurationError(
                """
                '\(key)' must be a phone number such as +12125550123, a sender name of up to 11 unaccented letters, \
                digits and spaces with at least one letter, or a messaging service SID (MG and 32 hexadecimal digits)
                """
            )
        }
        return sender
    }

    private static func sender(_ address: String, _ name: String?, _ key: String) throws -> MailSender {
        guard let sender = MailSender(address: address, name: name ?? "") else {
            throw ConfigurationError("'\(key)' must be an email address")
        }
        return sender
    }

    private static func credential(_ value: String?, _ key: String, _ variable: String) throws -> String {
        guard let credential = value ?? SecretVariable.read(variable), !credential.isEmpty else {
            throw ConfigurationError("'\(key)' is missing; set it or the environment variable \(variable)")
        }
        return credential
    }

    /// Validates that a URL is safe for credentials: it uses HTTPS or points to this machine.
    private static func url(_ text: String, _ key: String) throws -> String {
        guard NodeConfiguration.keepsSecrets(text) else {
            throw ConfigurationError(
                "'\(key)' must begin with https:// because credentials are sent with every request"
            )
        }
        return text
    }
}
