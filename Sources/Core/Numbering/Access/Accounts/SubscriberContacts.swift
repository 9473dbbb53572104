/// A way to reach a subscriber other than through the number itself.
package enum ContactKind: String, CaseIterable, Sendable {
    case mail
    /// Another telephone number, such as a mobile number for a landline subscriber.
    case telephone
}

/// A subscriber's address and the channel used to reach it.
package enum ContactAddress: Hashable, Sendable {
    case mail(MailAddress)
    /// The subscriber is reached by SMS.
    case sms(TelephoneNumber)
    /// The subscriber is reached by a voice call that reads the message aloud.
    case voice(TelephoneNumber)

    package var kind: ContactKind {
        switch self {
        case .mail: .mail
        case .sms, .voice: .telephone
        }
    }

    /// The channel and the address, such as `mail jane@carrier-a.example`.
    var text: String {
        switch self {
        case .mail(let mail): "mail \(mail)"
        case .sms(let number): "sms \(number)"
        case .voice(let number): "voice \(number)"
        }
    }
}

/// A contact address that is awaiting verification. The address is verified when the subscriber enters the code that
/// was sent to it.
package struct ContactClaim: Hashable, Sendable {
    package var address: ContactAddress
    /// The verification code, whose purpose is always `.contact`.
    package var code: OneTimeCode

    package init(address: ContactAddress, code: OneTimeCode) {
        self.address = address
        self.code = code
    }
}

/// A contact address that was verified with a code.
package struct SubscriberContact: Hashable, Sendable {
    package var address: ContactAddress
    package var verifiedAt: Timestamp

    package init(address: ContactAddress, verifiedAt: Timestamp) {
        self.address = address
        self.verifiedAt = verifiedAt
    }
}

/// A subscriber's contacts: at most one of each kind, plus one awaiting verification.
///
/// Notifications go to these contacts as well as to the number itself. A password reset code can also be sent to a
/// contact on request. The contacts belong to the subscriber, so a port keeps them and a release removes them. The
/// number's history shows that the contacts changed, but not their values. See `docs/reference/PORT-RULES.md`,
/// "Contacts and notices".
package struct SubscriberContacts: Hashable, Sendable {
    package var mail: SubscriberContact? { didSet { (sealed.mail, sealed.mailVerifiedAt) = (nil, .epoch) } }
    package var telephone: SubscriberContact? {
        didSet { (sealed.telephone, sealed.telephoneVerifiedAt) = (nil, .epoch) }
    }
    package var claim: ContactClaim? { didSet { sealed.claim = nil } }
    /// The contact address that was most recently replaced or removed. A notification of that change is sent to this
    /// address.
    package var former: ContactAddress? { didSet { sealed.former = nil } }
    package var sealed: Sealed = Sealed()

    /// The `SealedText` of what this node can't read. To the rules, such a contact is absent, but it stays until one sets it.
    package struct Sealed: Hashable, Sendable {
        package var mail: String?
        package var mailVerifiedAt: Timestamp = .epoch
        package var telephone: String?
        package var telephoneVerifiedAt: Timestamp = .epoch
        package var claim: String?
        package var former: String?

        subscript(kind: ContactKind) -> String? { kind == .mail ? mail : telephone }
    }

    package static let none = SubscriberContacts()

    package init(
        mail: SubscriberContact? = nil,
        telephone: SubscriberContact? = nil,
        claim: ContactClaim? = nil,
        former: ContactAddress? = nil
    ) {
        self.mail = mail
        self.telephone = telephone
        self.claim = claim
        self.former = former
    }

    /// The verified contact of the given kind, or `nil` if there is none.
    package subscript(kind: ContactKind) -> SubscriberContact? {
        get {
            switch kind {
            case .mail: mail
            case .telephone: telephone
            }
        }
        set {
            switch kind {
            case .mail: mail = newValue
            case .telephone: telephone = newValue
            }
        }
    }

    /// Copies a contact, whether or not this node can read it.
    mutating func take(_ kind: ContactKind, from other: Self) {
        self[kind] = other[kind]
        switch kind {
        case .mail: (sealed.mail, sealed.mailVerifiedAt) = (other.sealed.mail, other.sealed.mailVerifiedAt)
        case .telephone:
            (sealed.telephone, sealed.telephoneVerifiedAt) = (other.sealed.telephone, other.sealed.telephoneVerifiedAt)
        }
    }

    /// A contact's address or `SealedText`. One address has different sealed texts under different keys.
    func text(of kind: ContactKind) -> String? { self[kind]?.address.text ?? sealed[kind] }

    /// The verified addresses that this node can read.
    package var addresses: [ContactAddress] {
        ContactKind.allCases.compactMap { self[$0]?.address }
    }
}
