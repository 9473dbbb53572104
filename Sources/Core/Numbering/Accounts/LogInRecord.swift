/// A record whose holder logs in with a password: an account, or a number for its subscriber.
public protocol LogInRecord: RegistryRecord {
    /// The password's slow salted hash. If `nil`, no password is set and none matches.
    var password: [UInt8]? { get set }
    /// Consecutive failed password attempts.
    var passwordAttempts: AttemptCounter { get set }
    /// An unused code that was sent to the holder, or `nil` if there is none.
    var accessCode: OneTimeCode? { get set }
    /// Only sessions of this generation are valid, so incrementing it logs the user out everywhere.
    var sessionGeneration: UInt32 { get set }

    /// The record as a resource in the authorization table.
    var resource: AuthorisationTable.Resource { get }
    /// Whether the holder can log in at `now`, assuming a correct password and no lockout.
    func admitsLogIn(at now: Timestamp) -> Bool
    /// Whether a password reset may give the holder a password. If not, only an invitation or a sign-up can.
    var admitsReset: Bool { get }
    /// Why an invitation cannot give the holder a password at `now`; `nil` if it can.
    func refusalOfInvitation(at now: Timestamp) -> Refusal?
    /// Records that the holder showed a code to set a password at `time`. Called before the password is replaced.
    mutating func noteCodeRedeemed(at time: Timestamp)
}

extension LogInRecord {
    public func refusalOfInvitation(at now: Timestamp) -> Refusal? { nil }

    /// Replaces the password, locking out anyone who knew or was guessing the old one.
    mutating func replacePassword(by hash: [UInt8]) {
        password = hash
        passwordAttempts = .none
        sessionGeneration &+= 1
    }
}

extension NumberRecord: LogInRecord {
    public var resource: AuthorisationTable.Resource {
        AuthorisationTable.Resource(ocn: ocn, number: number, customer: customer)
    }

    /// An aging or unassigned number has no subscriber.
    public func admitsLogIn(at now: Timestamp) -> Bool {
        switch effectiveState(at: now) {
        case .assigned, .suspended, .intermediate: true
        case .available, .reserved, .aging, .administrative, .quarantined: false
        }
    }

    /// A reset requires an existing password, because receiving a message at a number does not prove being its
    /// subscriber.
    public var admitsReset: Bool { password != nil }

    /// An open port rests on the present subscriber's consent, so the subscriber cannot be replaced until it ends.
    public func refusalOfInvitation(at now: Timestamp) -> Refusal? {
        guard password != nil, let port = settled(at: now).port, port.isOpen else { return nil }
        return .portPending(since: port.requestedAt)
    }

    public mutating func noteCodeRedeemed(at time: Timestamp) {
        guard password != nil else { return noteFirstPassword() }
        // The carrier can invite anyone, so the person who accepts may not be the one who had the account.
        if accessCode?.purpose == .invitation {
            undergo(.subscriberChange)
            noteFirstPassword()
        }
        portProtection.passwordResetAt = time
    }

    /// A new subscriber has the same identity as earlier ones, the number, but must not inherit their idempotency keys.
    mutating func noteFirstPassword() {
        requests.disown(Requester(subscriber))
    }

    /// The caller that represents the number's logged-in subscriber.
    public var subscriber: Caller {
        Caller(role: .subscriber, ocn: ocn, actor: number.description, number: number)
    }
}
