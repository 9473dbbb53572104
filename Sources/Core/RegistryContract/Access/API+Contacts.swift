import Formats
import Numbering

extension API {
    /// A subscriber's backup email address and phone number.
    public struct Contacts: ResponseBody {
        public static let shape = Shape(Self())
        public let mail = Member("mail", nullable: .object(SubscriberContact.self))
        public let telephone = Member("telephone", nullable: .object(SubscriberContact.self))
        public let pending = Member("pending", nullable: .object(SubscriberContact.self), "Not verified yet.")
    }

    public struct SubscriberContact: ResponseBody {
        public static let shape = Shape(Self())
        public let address = Member("address", .text)
        public let channel = Member.messageChannel
        public let verifiedAt = Member("verifiedAt", optional: .time)
        public let expiresAt = Member("expiresAt", optional: .time, "When the code of a pending contact expires.")
    }

    /// Either an email address, or a phone number with an optional channel.
    public struct ContactDraft: RequestBody {
        @nonexhaustive(warn)
        public enum Channel: String, CaseIterable, Sendable {
            case sms, voice
        }

        public static let shape = Shape(
            Self(), rules: .exactlyOne(of: "mail", "telephone").setting("dependentRequired", ["channel": ["telephone"]])
        )
        public let mail = Member("mail", optional: .emailAddress, refusesNull: true)
        public let telephone = Member("telephone", optional: .text, refusesNull: true)
        public let channel = Member("channel", optional: .choice(Channel.self), refusesNull: true)
    }

    public struct ContactClaim: ResponseBody {
        public static let shape = Shape(Self())
        public let expiresAt = Member("expiresAt", .time)
    }

    public struct ContactCode: RequestBody {
        public static let shape = Shape(Self())
        public let code = Member("code", .text)
    }
}

extension Model<API.ContactDraft> {
    package init(mail: String) {
        self.init { $0[text: \.mail] = mail }
    }

    package init(telephone: String, isVoice: Bool) {
        self.init {
            $0.telephone = telephone
            $0.channel = isVoice ? .voice : .sms
        }
    }

    /// Creates a draft from text that is either an email address or a phone number.
    package init(address: String, isVoice: Bool) {
        self = address.contains("@") ? Model(mail: address) : Model(telephone: address, isVoice: isVoice)
    }
}
