/// An event that users are notified of. The associated values are inserted into message templates. Secret values appear
/// only in messages marked secret.
package enum NotificationEvent: Hashable, Sendable {
    /// An invitation, with a code for setting a password. `inviter` is the actor's name as shown in the history.
    case invitation(role: Role, inviter: String, code: String, expires: Timestamp)
    /// A carrier tried to invite an address that already has an account elsewhere in the registry.
    case addressInUse(carrier: String)
    /// A password reset was requested.
    case passwordReset(code: String, expires: Timestamp)
    /// The password was changed, which ended all sessions.
    case passwordChanged
    /// The password of a number's subscriber account was replaced using a one-time code.
    case subscriberPasswordReset(number: TelephoneNumber)
    /// Login is locked until the given time because of too many wrong passwords.
    case wrongPasswords(until: Timestamp)
    /// A code that proves control of the recipient's email address or phone number.
    case accessCode(code: String, expires: Timestamp)
    /// A number's port-out PIN was set or cleared.
    case pinChanged(number: TelephoneNumber, isSet: Bool)
    /// One port-out PIN was set for many numbers of a carrier's customer.
    case customerPINSet(customer: String, count: Int)
    /// A customer's email address was replaced or removed.
    case customerContactChanged(customer: String, carrier: String)
    /// A carrier requested a block and is waiting for a decision.
    case blockRequested(carrier: String, areaCode: String, purpose: String)
    /// A block request was granted or refused. `outcome` describes the decision in a complete sentence.
    case blockRequestAnswered(areaCode: String, outcome: String)
    /// A subscriber's contact was changed or removed.
    case contactChanged(number: TelephoneNumber, isSet: Bool)
    case port(PortNotice.Kind, PortSubject)
    /// The reversal of a port was requested, stopped or completed.
    case portReversal(PortReversalNotice, PortSubject)
    /// Porting by PIN is locked until the given time because of too many wrong PINs.
    case wrongPINs(number: TelephoneNumber, until: Timestamp)
    case portLockChanged(number: TelephoneNumber, isLocked: Bool)
    /// The number was released and cannot be assigned again before `until`.
    case released(number: TelephoneNumber, until: Timestamp)
    /// A carrier's last call-signing certificate is about to expire.
    case certificateEnding(ocn: OCN, ends: Timestamp)
    /// A carrier merger ended. `moved` lists how many records of each kind it moved.
    case mergerCompleted(source: String, target: String, moved: String)
    /// A carrier merger was stopped after it had moved something.
    case mergerStopped(source: String, target: String)
    /// A test message that an administrator sends to check delivery.
    case test

    /// The event's name as used in message lists and message IDs.
    package var name: String {
        switch self {
        case .invitation: "invitation"
        case .addressInUse: "address-in-use"
        case .passwordReset: "password-reset"
        case .passwordChanged: "password-changed"
        case .subscriberPasswordReset: "subscriber-password-reset"
        case .wrongPasswords: "wrong-passwords"
        case .accessCode: "access-code"
        case .pinChanged: "pin-changed"
        case .customerPINSet: "customer-pin-set"
        case .customerContactChanged: "customer-contact-changed"
        case .blockRequested: "block-requested"
        case .blockRequestAnswered: "block-request-answered"
        case .contactChanged: "contact-changed"
        case .port(let kind, let subject): subject.name(of: kind)
        case .portReversal(let notice, _): "port-reversal-" + notice.kind.rawValue
        case .wrongPINs: "wrong-pins"
        case .portLockChanged: "port-lock-changed"
        case .released: "released"
        case .certificateEnding: "certificate-ending"
        case .mergerCompleted: "merger-completed"
        case .mergerStopped: "merger-stopped"
        case .test: "test"
        }
    }

    /// The event's one-time code, if it has one. A message that contains a code is secret.
    package var code: String? {
        switch self {
        case .invitation(_, _, let code, _), .passwordReset(let code, _), .accessCode(let code, _): code
        default: nil
        }
    }

    /// The time after which the message is useless, or `nil` if it never expires.
    package var expires: Timestamp? {
        switch self {
        case .invitation(_, _, _, let expires), .passwordReset(_, let expires), .accessCode(_, let expires): expires
        default: nil
        }
    }
}

extension NotificationEvent: CustomStringConvertible, CustomReflectable {
    /// The description contains only the event's name, so that a one-time code is never logged by accident.
    package var description: String { name }

    package var customMirror: Mirror { Mirror(self, children: []) }
}
