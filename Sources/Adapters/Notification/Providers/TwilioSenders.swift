import Numbering

/// Chooses the sender of an SMS or a call by its destination, because countries restrict who may send to them.
package struct TwilioSenders: Sendable {
    /// What an SMS can come from.
    package enum Sender: Hashable, Sendable {
        case number(TelephoneNumber)
        /// An alphanumeric sender ID.
        case name(String)
        /// The SID of a messaging service, which picks a sender from its own pool.
        case service(String)

        /// Returns `nil` if the text is none of the three.
        ///
        /// A name needs a letter, so that a mistyped number is not taken for one. Source:
        /// twilio.com/docs/messaging/api/alphasender-resource.
        package init?(_ text: String) {
            guard text.allSatisfy(\.isASCII) else { return nil }
            let hasNameCharacters = text.allSatisfy { $0.isLetter || $0.isNumber || " -+_&".contains($0) }
            if let number = TelephoneNumber(e164: text) {
                self = .number(number)
            } else if text.count == 34, text.hasPrefix("MG"), text.dropFirst(2).allSatisfy(\.isHexDigit) {
                self = .service(text)
            } else if text.count <= 11, hasNameCharacters, text.contains(where: \.isLetter) {
                self = .name(text)
            } else {
                return nil
            }
        }

        /// The field of a request that names this sender.
        var field: (name: String, value: String) {
            switch self {
            case .number(let number): ("From", number.description)
            case .name(let name): ("From", name)
            case .service(let sid): ("MessagingServiceSid", sid)
            }
        }
    }

    private let standard: Sender
    private let callerID: TelephoneNumber
    private let byCallingCode: [UInt16: Sender]

    /// Creates the senders. `standard` and `callerID` serve the countries that `byCallingCode` doesn't cover.
    package init(standard: Sender, callerID: TelephoneNumber, byCallingCode: [UInt16: Sender]) {
        self.standard = standard
        self.callerID = callerID
        self.byCallingCode = byCallingCode
    }

    func sms(to destination: TelephoneNumber) -> Sender { byCallingCode[destination.callingCode] ?? standard }

    /// Always returns a number, because a name or a messaging service can't place a call.
    func call(to destination: TelephoneNumber) -> Sender {
        guard case .number(let number)? = byCallingCode[destination.callingCode] else { return .number(callerID) }
        return .number(number)
    }
}
