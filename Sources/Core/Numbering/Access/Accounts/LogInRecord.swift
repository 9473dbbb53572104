/// A record that a user logs in to with a password: either an account or a subscriber's number record.
package protocol LogInRecord: RegistryRecord {
    /// The password's slow salted hash. If the hash is `nil`, no password is set and every attempt fails.
    var password: [UInt8]? { get set }
    /// Consecutive failed password attempts.
    var passwordAttempts: AttemptCounter { get set }
    /// An unused one-time code that was sent to the user, or `nil` if there is none.
    var accessCode: OneTimeCode? { get set }
    /// A counter that each session copies at login. A session is valid only while its copy matches, so incrementing the
    /// counter logs the user out everywhere.
    var sessionGeneration: UInt32 { get set }

    /// The resource that represents this record in authorization checks.
    var resource: AuthorizationTable.Resource { get }
    /// Whether the user can log in at `now`, assuming a correct password and no lockout.
    func admitsLogIn(at now: Timestamp) -> Bool
    /// Whether the user may get a password through a password reset. A user who cannot reset a password needs an
    /// invitation or must sign up.
    var admitsReset: Bool { get }
    /// Returns the reason that the user cannot set a password through an invitation at `now`, or `nil` if the user can.
    func refusalOfInvitation(at now: Timestamp) -> Refusal?
    /// Records that the user entered a one-time code at `time` to set a password. This method is called before the
    /// password is replaced.
    mutating func noteCodeRedeemed(at time: Timestamp)
}

extension LogInRecord {
    package func refusalOfInvitation(at now: Timestamp) -> Refusal? { nil }

    /// Replaces the password, ends all of the user's sessions, and resets the count of failed attempts.
    mutating func replacePassword(by hash: [UInt8]) {
        password = hash
        passwordAttempts = .none
        sessionGeneration &+= 1
    }
}

extension NumberRecord: LogInRecord {
    package var resource: AuthorizationTable.Resource {
        AuthorizationTable.Resource(ocn: ocn, number: number, customer: customer)
    }

    /// Whether the number's subscriber can log in. An aging or unassigned number has no subscriber.
    package func admitsLogIn(at now: Timestamp) -> Bool {
        switch effectiveState(at: now) {
        case .assigned, .suspended, .intermediate: true
        case .available, .reserved, .aging, .administrative, .quarantined: false
        }
    }

    /// A password reset requires an existing password, because receiving a message at a number does not prove that the
    /// recipient is the number's subscriber.
    package var admitsReset: Bool { password != nil }

    /// A pending port depends on the current subscriber's consent, so a new subscriber cannot be invited until the port
    /// ends.
    package func refusalOfInvitation(at now: Timestamp) -> Refusal? {
        guard password != nil, let port = settled(at: now).port, port.isOpen else { return nil }
        return .portPending(since: port.requestedAt)
    }

    package mutating func noteCodeRedeemed(at time: Timestamp) {
        guard password != nil else { return noteFirstPassword() }
        // The carrier can invite anyone, so the person who accepts the invitation may not be the previous subscriber.
        if accessCode?.purpose == .invitation {
            undergo(.subscriberChange)
            noteFirstPassword()
        }
        portProtection.passwordResetAt = time
    }

    /// Prevents a new subscriber from inheriting the idempotency keys of earlier subscribers. The keys would otherwise
    /// be shared, because all of a number's subscribers are identified by the same telephone number.
    mutating func noteFirstPassword() {
        requests.disown(Requester(subscriber))
    }

    /// The `Caller` value for requests from the number's logged-in subscriber.
    package var subscriber: Caller {
        Caller(role: .subscriber, ocn: ocn, actor: number.description, number: number)
    }
}
